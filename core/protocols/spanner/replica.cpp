#include "core/protocols/spanner/replica.h"

#include <algorithm>

// Leases and timestamps (sections 4.1.1 and 4.1.2, appendix A), commit wait (4.2.1) and MinNextTS (4.2.4).
namespace netsplit::spanner {
namespace {

using Phase = Office::Phase;

constexpr std::size_t kMostParked = 4096;
constexpr raft::Index kRecordsBetweenSnapshots = 500;
constexpr raft::Index kSuccessorMayLag = 256;

/// Epsilon grows meanwhile, so it takes a little longer than the difference.
void arm_until_after(Time t, Timer timer, const Site& s) {
  const Duration left = std::min(t - s.now.earliest, s.config.lease);
  s.out.arm(timer, left + left * s.config.true_time.drift_ppm / 1'000'000 + us(1));
}

Duration renewal_interval(const ServerConfig& config) {
  return std::min(config.min_next_ts_interval, config.lease * 4 / 5);
}

}  // namespace

void Replica::receive(const Value& message, Site& s) {
  if (serves(s.now)) return serve(message, s);
  if (const auto* m = message.as<Read>(); m && read_as_follower(*m, s)) return;
  const NodeId leader = s.groups.find(group)->leader;
  if (leader != kNobody && leader != s.out.self())
    s.out.send(leader, message);
  else if (parked.size() < kMostParked)
    parked.push_back(message);
}

void Replica::timeout(Timer timer, Site& s) {
  if (timer.is(kCommitWait)) awaited = 0;
  if (!timer.is(kMinNextTs) || office.phase != Phase::serving) return;
  if (s.out.elapsed() >= office.renew_at) renew(s);
  s.out.arm(timer, std::max(office.renew_at - s.out.elapsed(), us(1)));
}

void Replica::tick(Site& s) {
  awaited = 0;
  told_of_release = kNobody;
  // Whoever still wants an answer sends again.
  if (office.phase == Phase::awaiting) parked.clear();
  if (office.phase != Phase::serving) return;
  const raft::Core& core = *s.groups.find(group);
  if (!serves(s.now)) {
    if (core.applied == core.disk.log.last_index()) renew(s);
    return;
  }
  chase_transactions(s);
  consider_abdication(s);
}

void Replica::settle(Site& s) {
  raft::Core& core = *s.groups.find(group);
  if (office.phase != Phase::none && (!core.is_leader() || core.disk.term != office.term)) leave_office();
  catch_up(core, s);
  watch_office(core, s);
  const bool follows = core.leader != kNobody && !core.is_leader();
  if (core.leader != kNobody) s.known.leaders[group] = core.leader;
  if (follows && released.lease != 0 && released.lease >= tablet.lease && told_of_release != core.leader) {
    told_of_release = core.leader;
    s.out.send(core.leader, released);
  }
  if (!parked.empty() && (follows || serves(s.now)))
    for (const Value& message : std::exchange(parked, {})) receive(message, s);
  if (serves(s.now)) wake(s);
}

/// No replica applies a commit before its timestamp has surely passed. The record was replicated meanwhile.
void Replica::catch_up(raft::Core& core, Site& s) {
  if (core.needs_restore()) {
    if (const auto* saved = core.snapshot()->state.as<Tablet>()) tablet = *saved;
    core.applied = core.snapshot()->last_index;
  }
  ToGroup fx(s.groups, group, s.out);
  while (core.can_apply()) {
    const Value command = core.disk.log.at(core.applied + 1).command;
    const auto* record = command.as<Record>();
    const bool commits = record && record->kind == Record::Kind::decide && record->committed;
    if (commits && s.config.commit_wait && !s.now.after(record->at)) {
      // A follower is in no hurry: it looks again when something comes.
      if (core.is_leader() && std::exchange(awaited, core.applied + 1) != core.applied + 1)
        arm_until_after(record->at, {kCommitWait, group}, s);
      break;
    }
    ++core.applied;
    if (!record) continue;
    apply(*record, core.applied, s);
    if (record->kind == Record::Kind::lease && core.is_leader()) core.broadcast(true, fx);
  }
  const raft::Index fresh = core.applied - (core.snapshot() ? core.snapshot()->last_index : 0);
  if (fresh >= kRecordsBetweenSnapshots && fresh >= tablet.rows() + tablet.ended.size() / 2)
    core.compact(Value::of(tablet), fx);
}

void Replica::apply(const Record& r, raft::Index index, Site& s) {
  const auto prepared = r.kind == Record::Kind::resolve ? tablet.prepared.find(r.txn) : tablet.prepared.end();
  const bool resolves = prepared != tablet.prepared.end();
  if (resolves || (r.kind == Record::Kind::decide && r.at <= r.deadline)) {
    s.emit({TimestampEvent::Kind::ended, group, r.txn, r.committed.value_or(Time{}), index});
    if (r.committed)
      for (const Write& write : (resolves ? prepared->second : r).request.as<Commit>()->changes.writes)
        s.emit({TimestampEvent::Kind::wrote, group, r.txn, *r.committed, index, write.row.key});
  }
  tablet.apply(r, index, group, s.config.version_retention_period);
  if (r.lease != office.lease) return;
  if (office.phase == Phase::claiming) take_office(s);
  office.stirred = true;
  on_applied(r, s);
}

void Replica::watch_office(raft::Core& core, Site& s) {
  if (office.phase == Phase::abdicating) return abdicate(core, s);
  // Only a leader that has applied its whole log knows of every lease that was ever granted.
  if (!core.is_leader() || core.transfer_to != kNobody || core.applied < core.disk.log.last_index()) return;
  if (office.phase == Phase::none || office.phase == Phase::awaiting) {
    office.term = core.disk.term;
    claim_lease(s);
  }
}

void Replica::claim_lease(Site& s) {
  Time end = released.lease == tablet.lease ? released.s_max : tablet.lease_end;
  if (s.config.mutation == Mutation::no_lease_wait) end = tablet.last;
  if (tablet.lease != 0 && !s.now.after(end)) {
    if (office.phase == Phase::none && end > s.now.latest + s.config.heartbeat()) s.out.note(kAwaitsLease, group);
    office.phase = Phase::awaiting;
    return arm_until_after(end, {kLeaseWait, group}, s);
  }
  if (tablet.lease != 0) s.out.note(kTookLease, group);
  office.phase = Phase::claiming;
  office.lease = fresh_name();
  office.s_max = std::max(end, tablet.last);
  log({.at = office.s_max}, s);
}

void Replica::take_office(Site& s) {
  office.phase = Phase::serving;
  recover_transactions(s);
  // Groups that begin together don't renew together.
  const auto most = static_cast<std::uint64_t>(renewal_interval(s.config).count());
  const Duration first{static_cast<std::int64_t>(1 + s.out.pick(most))};
  office.renew_at = s.out.elapsed() + first;
  s.out.arm({kMinNextTs, group}, first);
}

void Replica::leave_office() {
  if (office.lease != 0) released = {group, office.lease, office.s_max};
  for (auto& [turn, waiting] : office.waiting) parked.push_back(std::move(waiting.message));
  office = {};
}

void Replica::consider_abdication(Site& s) {
  const bool drains = s.drains(s.out.self());
  if (!drains && s.layout.prefers(group, s.out.self())) return;
  const raft::Core& core = *s.groups.find(group);
  for (const NodeId id : s.layout.replicas_of(group)) {
    const raft::Peer* peer = core.peer(id);
    if (!peer || s.drains(id) || (!drains && !s.layout.prefers(group, id))) continue;
    if (peer->flow != raft::Peer::Flow::replicate || s.overdue(peer->heard)) continue;
    if (peer->match + kSuccessorMayLag < core.commit) continue;
    office.phase = Phase::abdicating;
    office.successor = id;
    return;
  }
}

void Replica::abdicate(raft::Core& core, Site& s) {
  if (core.applied < core.disk.log.last_index()) return;
  if (!s.now.after(office.s_max)) return arm_until_after(office.s_max, {kLeaseWait, group}, s);
  log({.kind = Record::Kind::abdicate, .at = office.s_max}, s);
  ToGroup fx(s.groups, group, s.out);
  core.transfer_leadership(office.successor, fx);
  s.out.note(kAbdicated, group);
  leave_office();
}

/// A lease that has run out can be extended as well: the record commits only if nobody else has led meanwhile.
void Replica::renew(Site& s) {
  stamp({}, s);
  log({.at = office.s_max}, s);
}

std::optional<Time> Replica::stamp(Time at_least, Site& s) {
  const Time at = std::max({at_least, office.s_max + Duration{1}, s.now.earliest});
  if (!serves(s.now) || at >= tablet.lease_end) return std::nullopt;
  s.emit({TimestampEvent::Kind::assigned, group, 0, at, office.lease});
  return office.s_max = at;
}

void Replica::log(Record record, Site& s) {
  record.lease = office.lease;
  record.lease_end = record.kind == Record::Kind::abdicate ? office.s_max : s.now.earliest + s.config.lease;
  record.told = std::exchange(office.told, {});
  office.renew_at = s.out.elapsed() + renewal_interval(s.config);
  ToGroup fx(s.groups, group, s.out);
  s.groups.find(group)->propose(Value::of(std::move(record)), fx);
}

}  // namespace netsplit::spanner
