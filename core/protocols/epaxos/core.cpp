#include "core/protocols/epaxos/core.h"

#include <algorithm>
#include <bit>
#include <utility>

namespace netsplit::epaxos {

void Core::start(const Config& with, NodeId id, Log durable, Effects& fx) {
  config = with;
  self = id;
  log = std::move(durable);
  log.members = config.members;
  std::sort(log.members.begin(), log.members.end());
  log.members.erase(std::unique(log.members.begin(), log.members.end()), log.members.end());
  log.rows.resize(log.members.size());
  watches.resize(log.members.size());
  executed_by.resize(log.members.size());
  seen = log.executed;
  seen.add(log.voided);
  for (const NodeId replica : log.members)
    for (Id at{replica, log.row(replica).executed() + 1}; at.number <= log.row(replica).last(); ++at.number) {
      const Instance& instance = log.at(at);
      seen.add(at, instance.proposed.command ? instance.proposed.command : instance.current.command);
      if (instance.phase == Phase::committed) executor.add(at, instance.current.command);
    }
  // An empty disk doesn't prove that nothing has happened.
  if (fx.elapsed() != Time{} || !last_instances().highest.empty()) unheard = all() & ~bit_of(self);
  if (log.row(self).last() > 0) uninformed = unheard;
  settle(fx);
}

std::size_t Core::fast_quorum() const {
  return std::max(least_fast_quorum_of(log.members.size()), static_cast<std::size_t>(config.fast_quorum));
}

bool Core::receive(NodeId from, const Value& message, Effects& fx) {
  if (const auto* asked = message.as<StartRecovery>()) {
    // An instance that its replica has not begun must not be taken from it.
    if (log.has(asked->of) && asked->number <= log.row(asked->of).last())
      recover({asked->of, static_cast<Number>(asked->number)}, fx);
  } else if (from == self || !log.has(from) || !handle(from, message, fx)) {
    return false;
  }
  settle(fx);
  return true;
}

bool Core::handle(NodeId from, const Value& message, Effects& fx) {
  return match(
      message, [&](const PreAccept& m) { on_pre_accept(from, m, fx); },
      [&](const PreAcceptOk& m) { on_pre_accept_ok(from, m, fx); }, [&](const Commit& m) { on_commit(from, m, fx); },
      [&](const Accept& m) { on_accept(from, m, fx); }, [&](const AcceptOk& m) { on_accept_ok(from, m, fx); },
      [&](const Recover& m) { on_recover(from, m, fx); }, [&](const RecoverOk& m) { on_recover_ok(from, m, fx); },
      [&](const Validate& m) { on_validate(from, m, fx); }, [&](const ValidateOk& m) { on_validate_ok(from, m, fx); },
      [&](const Waiting& m) { on_waiting(m); }, [&](const Remind& m) { on_remind(from, m, fx); },
      [&](const RemindOk& m) { on_remind_ok(from, m); });
}

void Core::timeout(Timer timer, Effects& fx) {
  if (timer.is(kOverdue)) on_overdue(timer.key, fx);
  const Id own{self, timer.key};
  if (timer.is(kFastWait) && attempt_at(own, 0, Attempt::Stage::pre_accepting)) take_slow_path(own, fx);
  settle(fx);
}

/// What a replica sends to itself it handles at once, as in the paper. So attempts and instances may have changed afterwards.
void Core::send(Members to, const Value& message, Effects& fx) {
  for (Members others = to & ~bit_of(self); others != 0; others &= others - 1)
    fx.send(log.members[static_cast<std::size_t>(std::countr_zero(others))], message);
  if ((to & bit_of(self)) != 0) handle(self, message, fx);
}

/// False when this instance is too far beyond what has been executed here. A replica that can't catch up any more would keep all
/// that follows for ever, so it takes no part. What is to be executed next depends on nothing beyond kMostPending.
bool Core::hear_of(Id id) {
  const Number reach = log.row(id.replica).executed() + static_cast<Number>(config.max_kept + kMostPending);
  log.learn_of({id.replica, std::min(id.number, reach)});
  return id.number <= reach;
}

/// False when the replica takes no part in this ballot: it has joined a higher one, or knows the outcome and tells that instead.
bool Core::join(NodeId from, Id id, Ballot ballot, Effects& fx) {
  if (!hear_of(id)) return false;
  if (log.is_decided(id)) {
    // A message of ballot 0 has mostly been overtaken by its own Commit.
    if (ballot > 0) tell_outcome(from, id, fx);
    return false;
  }
  if (ballot < log.at(id).ballot) return false;
  log.write(id).ballot = ballot;
  if (const auto own = attempts.find(id); own != attempts.end() && own->second.ballot < ballot) attempts.erase(own);
  return true;
}

void Core::tell_outcome(NodeId to, Id id, Effects& fx) {
  if (!log.is_forgotten(id)) send(bit_of(to), Value::of(Commit{id, log.at(id).current}), fx);
}

Attempt* Core::attempt_at(Id id, Ballot ballot, Attempt::Stage stage) {
  const auto at = attempts.find(id);
  return at != attempts.end() && at->second.ballot == ballot && at->second.stage == stage ? &at->second : nullptr;
}

/// At the end of each event: what the paper's replicas do in the background.
void Core::settle(Effects& fx) {
  for (auto at = waiting.begin(); at != waiting.end();) at = end_waiting(*at, fx) ? waiting.erase(at) : std::next(at);
  for (std::size_t rank = 0; rank < watches.size(); ++rank) watch(rank, fx);
  executor.run(log, fx);
}

}  // namespace netsplit::epaxos
