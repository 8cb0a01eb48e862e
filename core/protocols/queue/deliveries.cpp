#include "core/protocols/queue/deliveries.h"

#include <algorithm>
#include <array>

#include "core/contracts/payment.h"
#include "core/protocols/queue/broker.h"

namespace netsplit::queue {
namespace {

using Kind = MessageEvent::Kind;

std::string name(NodeId id) { return "#" + std::to_string(index_of(id)); }

}  // namespace

std::vector<Monitor> DeliveryMonitor::monitors(std::span<const NodeId>) { return {Monitor::of(DeliveryMonitor{})}; }

std::span<const Label* const> DeliveryMonitor::claims() {
  static constexpr std::array<const Label*, 3> kClaims{&kNoMessageLost, &kDeliveredAtMostOnce, &kInOrderWithinAGroup};
  return kClaims;
}

void DeliveryMonitor::observe(NodeId changed, const Role& role, Emitted events, Time now,
                              std::vector<Finding>& findings) {
  for (const Value& emitted : events)
    match(
        emitted, [&](const MessageEvent& event) { take(changed, event, findings, now); },
        [&](const MemoryLost&) {
          started(changed, findings);
          if (const auto* broker = role.as<Broker>()) recovered(changed, *broker, findings);
        },
        [&](const payment::Performed& performed) {
          // A mail without a customer is one that a message has asked for.
          if (performed.operation.kind == payment::OperationKind::mail && performed.operation.customer == kNobody)
            finished(changed, performed.operation.subject, now, findings);
        });
}

std::uint32_t DeliveryMonitor::life_of(NodeId node) const {
  return index_of(node) < lives.size() ? lives[index_of(node)] : 0;
}

DeliveryMonitor::Open& DeliveryMonitor::opened(MessageId id, std::uint32_t group) {
  auto place =
      std::lower_bound(open.begin(), open.end(), id, [](const Open& o, MessageId wanted) { return o.id < wanted; });
  if (place == open.end() || place->id != id) {
    place = open.insert(place, Open{});
    place->id = id;
    place->group = group;
  }
  return *place;
}

void DeliveryMonitor::take(NodeId node, const MessageEvent& event, std::vector<Finding>& findings, Time now) {
  if (event.kind == Kind::processed) return finished(node, event.message, now, findings);
  if (done.contains(event.message)) return;
  Open& message = opened(event.message, event.group);
  switch (event.kind) {
    case Kind::confirmed:
      message.told = true;
      message.queue = event.peer;
      break;
    case Kind::deleted: message.gone = true; break;
    case Kind::received:
      message.holder = node;
      message.life = life_of(node);
      message.handed = false;
      break;
    case Kind::abandoned:
      if (message.holder == node) message.holder = kNobody;
      break;
    case Kind::delegated: message.handed = true; break;
    case Kind::processed: break;
  }
  judge(message, findings);
}

void DeliveryMonitor::judge(const Open& message, std::vector<Finding>& findings) const {
  if (!message.told || !message.gone || message.handed) return;
  if (message.holder != kNobody && life_of(message.holder) == message.life) return;
  const std::string who =
      message.holder == kNobody ? "nobody has it any more" : name(message.holder) + ", which had it, has restarted";
  findings.push_back(
      {&kNoMessageLost, "message " + name_of(message.id) + " is gone from the queue, but was never processed: " + who});
}

void DeliveryMonitor::started(NodeId node, std::vector<Finding>& findings) {
  if (lives.size() <= index_of(node)) lives.resize(index_of(node) + 1);
  ++lives[index_of(node)];
  for (const Open& message : open)
    if (message.holder == node) judge(message, findings);
}

/// What a queue has found in its journal is all that it has.
void DeliveryMonitor::recovered(NodeId node, const Broker& broker, std::vector<Finding>& findings) {
  const std::vector<MessageId> held = broker.holds();
  for (Open& message : open) {
    if (message.queue != node || message.gone) continue;
    if (std::binary_search(held.begin(), held.end(), message.id)) continue;
    message.gone = true;
    judge(message, findings);
  }
}

void DeliveryMonitor::finished(NodeId node, MessageId id, Time now, std::vector<Finding>& findings) {
  if (done.contains(id)) {
    findings.push_back({&kDeliveredAtMostOnce, "message " + name_of(id) + " takes effect again, at " + name(node)});
    return;
  }
  done.add(id, now);
  const auto place =
      std::lower_bound(open.begin(), open.end(), id, [](const Open& o, MessageId wanted) { return o.id < wanted; });
  if (place == open.end() || place->id != id) return;
  const std::uint32_t group = place->group;
  open.erase(place);
  if (group == 0) return;
  const NodeId producer = producer_of(id);
  auto line = std::find_if(lines.begin(), lines.end(),
                           [&](const Line& l) { return l.producer == producer && l.group == group; });
  if (line == lines.end()) line = lines.insert(line, Line{producer, group, 0});
  if (id > line->last) {
    line->last = id;
    return;
  }
  findings.push_back({&kInOrderWithinAGroup, "in group " + std::to_string(group) + ", message " + name_of(id) +
                                                 " takes effect at " + name(node) + " after message " +
                                                 name_of(line->last) + ", which was published later"});
}

AllMessagesDone::AllMessagesDone(std::span<const NodeId> queues) {
  for (const NodeId id : queues) queues_.push_back({.id = id});
}

bool AllMessagesDone::observe(NodeId changed, const Role& role) {
  const auto* broker = role.as<Broker>();
  for (Seen& seen : queues_) {
    if (!broker || seen.id != changed) continue;
    seen.left = broker->kept + broker->disk.dead.size();
    seen.used = seen.used || seen.left > 0;
  }
  return std::all_of(queues_.begin(), queues_.end(), [](const Seen& s) { return s.used && s.left == 0; });
}

std::string AllMessagesDone::missing() const {
  std::string all;
  for (const Seen& seen : queues_)
    if (!seen.used || seen.left > 0)
      all += (all.empty() ? "" : ", ") + name(seen.id) +
             (seen.left > 0 ? " still had " + std::to_string(seen.left) + (seen.left == 1 ? " message" : " messages")
                            : " never had a message");
  return all;
}

}  // namespace netsplit::queue
