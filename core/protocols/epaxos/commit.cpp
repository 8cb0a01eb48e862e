// The fast and the slow path (EPaxos*, figure 3).
#include <algorithm>
#include <bit>
#include <utility>

#include "core/protocols/epaxos/core.h"

namespace netsplit::epaxos {

std::optional<Id> Core::next_instance() const {
  const Row& own = log.row(self);
  if (own.last() - own.executed() >= config.max_pending) return std::nullopt;
  return Id{self, own.last() + 1};
}

void Core::submit(const Value& command, Effects& fx) {
  const Number by_all = *std::min_element(executed_by.begin(), executed_by.end());
  uninformed = all() & ~bit_of(self);
  pre_accept({*next_instance(), 0, {command, seen.conflicts_of(command)}, by_all}, fx);
  settle(fx);
}

void Core::pre_accept(const PreAccept& m, Effects& fx) {
  attempts[m.id] = {
      .stage = Attempt::Stage::pre_accepting, .ballot = m.ballot, .proposed = m.proposed, .reported = m.proposed.deps};
  send(all(), Value::of(m), fx);
}

/// Of two conflicting commands, each replica reports the one that it saw first as a dependency of the other. Any two quorums
/// share a replica, so at least one of the two ends up depending on the other.
void Core::on_pre_accept(NodeId from, const PreAccept& m, Effects& fx) {
  log.row(m.id.replica).forget(m.executed_by_all);
  // Its own Commit has overtaken it. Without any answer for its last instance, the coordinator would have to send a reminder.
  if (m.ballot == 0 && m.id.number == log.row(m.id.replica).last() && log.is_decided(m.id))
    return tell_outcome(from, m.id, fx);
  if (!join(from, m.id, m.ballot, fx) || log.at(m.id).phase == Phase::accepted) return;
  if (log.at(m.id).phase == Phase::initial) {
    Instance& instance = log.write(m.id);
    instance.phase = Phase::pre_accepted;
    instance.proposed = instance.current = m.proposed;
    // After a Validate it knows the command itself. The earlier ones of the same replica are among those proposed.
    for (const Id other : seen.conflicts_of(m.proposed.command).highest)
      if (other != m.id) instance.current.deps.add(other);
    seen.add(m.id, m.proposed.command);
  }
  fx.persist();
  const Number executed = log.row(m.id.replica).executed();
  send(bit_of(from), Value::of(PreAcceptOk{m.id, m.ballot, log.at(m.id).current.deps, executed}), fx);
}

void Core::on_pre_accept_ok(NodeId from, const PreAcceptOk& m, Effects& fx) {
  knows_of(from, m.id);
  Number& executed = executed_by[log.rank_of(from)];
  if (m.id.replica == self) executed = std::max(executed, m.executed);
  Attempt* attempt = attempt_at(m.id, m.ballot, Attempt::Stage::pre_accepting);
  if (!attempt || (attempt->answered & bit_of(from)) != 0) return;
  attempt->answered |= bit_of(from);
  if (config.mutation != Mutation::ignore_replies) attempt->reported.add(m.deps);
  const auto answers = static_cast<std::size_t>(std::popcount(attempt->answered));
  if (answers < slow_quorum()) return;
  if (m.ballot > 0 || attempt->reported != attempt->proposed.deps) return take_slow_path(m.id, fx);
  if (answers < fast_quorum()) {
    if (answers == slow_quorum()) fx.arm({kFastWait, m.id.number}, config.fast_wait, config.fast_wait);
    return;
  }
  if (answers > slow_quorum()) fx.cancel({kFastWait, m.id.number});
  // Recovery takes the initial coordinator's word that it has not committed. So this commit must survive a crash.
  if (config.mutation != Mutation::commit_before_sync) fx.persist();
  ++fast_commits;
  send(all(), Value::of(Commit{m.id, attempt->proposed}), fx);
}

void Core::take_slow_path(Id id, Effects& fx) {
  const Attempt& attempt = attempts.at(id);
  if (attempt.ballot == 0) fx.note(kTookSlowPath, id.number);
  accept(id, {attempt.proposed.command, attempt.reported}, fx);
}

void Core::accept(Id id, Decision decision, Effects& fx) {
  Attempt& attempt = attempts.at(id);
  attempt = {.stage = Attempt::Stage::accepting, .ballot = attempt.ballot};
  send(all(), Value::of(Accept{id, attempt.ballot, std::move(decision)}), fx);
}

void Core::on_accept(NodeId from, const Accept& m, Effects& fx) {
  if (!join(from, m.id, m.ballot, fx)) return;
  Instance& instance = log.write(m.id);
  if (!instance.proposed.command) seen.add(m.id, m.decision.command);
  instance.phase = Phase::accepted;
  instance.voted_in = m.ballot;
  instance.current = m.decision;
  fx.persist();
  send(bit_of(from), Value::of(AcceptOk{m.id, m.ballot}), fx);
}

void Core::on_accept_ok(NodeId from, const AcceptOk& m, Effects& fx) {
  Attempt* attempt = attempt_at(m.id, m.ballot, Attempt::Stage::accepting);
  if (!attempt) return;
  attempt->answered |= bit_of(from);
  if (static_cast<std::size_t>(std::popcount(attempt->answered)) < slow_quorum()) return;
  ++(m.ballot == 0 ? slow_commits : recoveries);
  if (m.ballot > 0) fx.note(kRecovered, m.id.number);
  send(all(), Value::of(Commit{m.id, log.at(m.id).current}), fx);
}

/// A commit is true in whichever ballot it is heard, and can be learned again: it needs no write of its own.
void Core::on_commit(NodeId from, const Commit& m, Effects& fx) {
  knows_of(from, m.id);
  if (!hear_of(m.id) || log.is_decided(m.id)) return;
  Row& row = log.row(m.id.replica);
  // A member that is down must not make the others keep instances for ever.
  if (row.executed() > config.max_kept) row.forget(row.executed() - static_cast<Number>(config.max_kept));
  const Value& known = log.at(m.id).proposed.command;
  if (!known) seen.add(m.id, m.decision.command);
  if (!m.decision.command) log.voided.add(m.id, known);
  log.write(m.id) = {.phase = Phase::committed, .current = m.decision};
  row.advance();
  for (const Id dep : m.decision.deps.highest) log.learn_of(dep);
  attempts.erase(m.id);
  widely_unchanged.erase(m.id);
  fx.committed(m.id, row.at(m.id.number));
  if (config.mutation == Mutation::execute_at_commit) return executor.execute(m.id, log, fx);
  executor.add(m.id, m.decision.command);
}

}  // namespace netsplit::epaxos
