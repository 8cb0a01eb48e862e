#include <algorithm>
#include <memory>
#include <utility>

#include "core/sim/observation/missed_steps.h"
#include "core/sim/world.h"

// What the owners of nodes let happen: messages at their borders, changes in their windows, versions one node at a time.
namespace netsplit {

/// A border's rules, before the receiver sees the message. True when one of them forbids it.
bool World::turned_away(const Event& packet) {
  const NodeId from = packet.peer;
  const NodeId to = packet.node;
  if (!domains_.has_border(from, to)) return false;
  const std::uint16_t version = host(from).version_to(host(to));
  const Domains::Crossing message{from, to, version, packet.message.bytes(), !adversary_.seated};
  const auto [reason, who] = domains_.cross(message, node(to).contacts, clock_time());
  if (reason == DropReason::none) {
    if (!node(to).contacts.knows(from)) touch(to).contacts.is_called_by(from);
    return false;
  }
  record(RecordKind::dropped, packet.message.label(), packet.cause, from, to, who, reason);
  return true;
}

std::size_t World::nodes_of(DomainId owner) const {
  std::size_t there = 0;
  for (std::size_t i = 0; i < nodes_.size(); ++i)
    there += domains_.owner(node_id(i)) == owner && is_there(node_id(i)) ? 1 : 0;
  return there;
}

bool World::exceeds_quota(const Command& change) const {
  const auto* create = std::get_if<command::Create>(&change);
  const DomainId owner = create ? domains_.owner(create->node) : kNoDomain;
  if (owner == kNoDomain || is_there(create->node)) return false;
  const std::uint64_t most = domains_.domain(owner).most_nodes;
  return most != 0 && nodes_of(owner) >= most;
}

/// Why somebody may not do this now. Whoever acts for no domain may change what is nobody's.
DropReason World::objection(DomainId by, const Command& change) const {
  if (!domains_.may(by, change)) return DropReason::not_owner;
  const Time now = clock_time();
  if (by != kNoDomain && domains_.domain(by).opens(now) != now) return DropReason::window_closed;
  return exceeds_quota(change) ? DropReason::too_many_nodes : DropReason::none;
}

/// A role acts for the owner of its machine, and keeps the owner's rules. It is told at once what comes of it.
bool World::is_refused(NodeId by, Node& n, const Command& change, RecordId cause) {
  if (!domains_.any()) return false;
  const DomainId who = domains_.owner(by);
  const DropReason reason = objection(who, change);
  if (reason == DropReason::none) return false;
  const NodeId node = node_of(change);
  const RecordId refusal = record(RecordKind::command, label_of(change), cause, node, kNobody, who, reason);
  send(by, n, by, Value::of(Refused{node, reason}), refusal);
  return true;
}

/// A line of the script is due. What a domain does, it does with its own, and when its change window is open. False when
/// the line has to wait: it comes again.
bool World::follow_script(Event& event) {
  const ScriptedCommand& line = (*script_)[event.key];
  const auto answer = [&](DropReason reason) {
    return record(RecordKind::command, label_of(line.command), kNoRecord, node_of(line.command), kNobody, line.by,
                  reason);
  };
  if (line.by != kNoDomain && domains_.any()) {
    // Who holds a post is found among the domain's own nodes.
    if (line.command.posts.empty() && !domains_.may(line.by, line.command)) {
      answer(DropReason::not_owner);
      return true;
    }
    const Domain& domain = domains_.domain(line.by);
    const bool in_a_row = line.pace > Duration::zero();
    const bool open = domain.opens(now_) == now_;
    const Time when = domains_.earliest(line.by, now_, in_a_row);
    if (when == kForever || (!open && !domain.waits)) {
      answer(DropReason::window_closed);
      return true;
    }
    if (when > now_) {
      if (!open && event.cause == kNoRecord) event.cause = answer(DropReason::waits_for_window);  // said once
      event.time = when;
      queue_.push(std::move(event));
      return false;
    }
    if (exceeds_quota(line.command)) {
      answer(DropReason::too_many_nodes);
      return true;
    }
    if (in_a_row) domains_.changed(line.by, now_ + line.pace);
  }
  if (line_misses(*script_, event.key, *this)) missed_steps_.write().push_back(missed_step(line.command, *this));
  const RecordId first_record = next_record_;
  const std::size_t earlier_strikes = strikes_.size();
  apply(line.command);
  // Whom a post stands for is known only now. Without a record nothing has changed, so it is not too late to ask.
  if (strikes_.size() > earlier_strikes && next_record_ == first_record && missed_steps().size() < kMostMissedSteps)
    if (const std::vector<Command> struck = aimed(as_it_struck(line.command, now_, strikes_));
        !struck.empty() && would_miss(struck.front(), *this))
      missed_steps_.write().push_back(missed_step(struck.front(), *this));
  return true;
}

void World::apply_one(const command::Roll& c) {
  if (!exists(c.node)) return;
  auto hosts = std::make_shared<std::vector<HostSpec>>(*hosts_);
  HostSpec& host = (*hosts)[index_of(c.node)];
  host.speaks = c.speaks;
  host.understands_from = std::min(c.understands_from, c.speaks);
  hosts_ = std::move(hosts);
  rolled_ = speaks_versions_ = true;
  record(RecordKind::command, label_of(c), kNoRecord, c.node, kNobody, c.speaks);
}

}  // namespace netsplit
