#include "core/timeline/scoreboard.h"

#include <algorithm>
#include <utility>

namespace netsplit {

Scoreboard::Scoreboard(const Scenario& scenario, const SideBySide& comparison)
    : hosts_(scenario.spec.hosts),
      side_by_node_(scenario.spec.hosts.size(), comparison.sides.size()),
      readers_begin_(comparison.at) {
  const std::vector<HostSpec>& hosts = scenario.spec.hosts;
  std::vector<bool> clients(hosts.size(), true);
  for (const SideBySide::Side& told : comparison.sides) {
    const Contender& contender = told.contender;
    Side side;
    side.score.title = told.title;
    side.transaction = !contender.transaction_client.empty();
    if (is_database(contender)) side.tally.emplace();
    for (std::size_t node = 0; node < hosts.size(); ++node) {
      const HostSpec& host = hosts[node];
      if (comparison.side_of(host) != told.name) continue;
      side_by_node_[node] = sides_.size();
      const auto serves = [&](const Companion& c) { return c.role == host.role_name && !c.for_clients; };
      const bool server = host.role_name == contender.role;
      clients[node] = !server && std::none_of(contender.companions.begin(), contender.companions.end(), serves);
      if (host.name == told.writer()) side.writer = node_id(node);
      if (server && contender.cost) side.score.formula = contender.cost(scenario.spec.roles[node], comparison.servers);
    }
    sides_.push_back(std::move(side));
  }
  costs_ = WriteCosts(std::move(clients));
}

Scoreboard::Side* Scoreboard::side_of(NodeId node) {
  const std::size_t side = index_of(node) < side_by_node_.size() ? side_by_node_[index_of(node)] : sides_.size();
  return side < sides_.size() ? &sides_[side] : nullptr;
}

/// Whoever waits already is without service from now on.
void Scoreboard::begin_fault(Time at) {
  fault_ = at;
  for (Side& side : sides_) {
    if (!side.asked) continue;
    side.asked = at;
    side.gaps.asks(at);
  }
}

void Scoreboard::record(RecordId id, const Record& r) {
  seen_ = id + 1;
  if (!sides_.front().tally) costs_.take(id, r);
  const bool fault = r.kind == RecordKind::crashed || r.kind == RecordKind::paused || r.kind == RecordKind::removed ||
                     r.kind == RecordKind::command;
  if (fault && !fault_) begin_fault(r.time);
  if (r.kind == RecordKind::completed) last_ = r;
  Side* side = side_of(r.node);
  if (!side) return;
  if (r.kind == RecordKind::violated && !side->score.broken) side->score.broken = r.label;
  const bool leaves = r.kind == RecordKind::crashed || r.kind == RecordKind::removed;
  if (leaves && side->tally) side->tally->leaves(r.node, r.time);
  if (leaves && r.node == side->writer && std::exchange(side->asked, std::nullopt)) side->gaps.leaves(r.time);
}

void Scoreboard::invoked(OpId op, RecordId id, NodeId client, Time at, const Value& operation) {
  Side* side = side_of(client);
  if (!side) return;
  side->store->invoked(op, id, client, at, operation);
  if (side->tally) return side->tally->invoked(op, client, at, operation);
  if (client != side->writer) return;
  side->asked = at;
  if (fault_) side->gaps.asks(at);
}

void Scoreboard::completed(OpId op, RecordId id, Time at, Outcome outcome, const Value& result) {
  Side* side = side_of(last_.node);
  if (!side) return;
  side->store->completed(op, id, at, outcome, result);
  if (side->tally) return side->tally->completed(op, at, outcome, result, fault_);
  if (last_.node != side->writer || !side->asked) return;
  // To abort is a decision, too.
  const bool decided = outcome == Outcome::ok || (side->transaction && outcome == Outcome::fail);
  if (fault_) side->gaps.ends(*side->asked, at, decided);
  side->asked.reset();
  if (!decided) return;
  ++side->score.decisions;
  costs_.decided(id, last_);
}

bool Scoreboard::follow(const Timeline& timeline) {
  const Recorder& recorder = timeline.recorder();
  const RecordId end = timeline.world().records();
  if (end < seen_ || seen_ < recorder.detailed_from()) return false;
  recorder.for_each(seen_, end, [&](RecordId id, const Record& r) {
    record(id, r);
    const bool asks = r.kind == RecordKind::invoked;
    if ((!asks && r.kind != RecordKind::completed) || r.value < recorder.first_operation()) return true;
    const Operation& op = recorder.operations()[r.value - recorder.first_operation()];
    if (asks)
      invoked(op.id, id, op.client, r.time, op.operation);
    else
      completed(op.id, id, r.time, op.outcome, op.result);
    return true;
  });
  return true;
}

bool Scoreboard::judge(std::uint64_t steps) {
  bool more = false;
  for (Side& side : sides_)
    more = (side.tally ? side.tally->judge(side.store->transactions(), hosts_, steps)
                       : side.store->advance(steps, true)) ||
           more;
  return more;
}

std::vector<Score> Scoreboard::scores(Time now) const {
  std::vector<Score> all;
  for (const Side& side : sides_) {
    Score& score = all.emplace_back(side.score);
    score.counted =
        costs_.median(side.writer, std::min(side.transaction ? kForever : readers_begin_, fault_.value_or(kForever)));
    if (fault_) score.without_service = side.gaps.longest(now).length();
    if (!side.store->empty()) score.verdict = side.store->answer();
    if (!score.broken && side.store->broken()) score.broken = &checkers::kLinearizability;
    if (side.tally) side.tally->fill_in(score, now, fault_);
    if (score.broken) score.verdict = checkers::Answer::broken;
  }
  return all;
}

}  // namespace netsplit
