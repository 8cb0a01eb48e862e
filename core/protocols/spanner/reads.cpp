#include <algorithm>
#include <limits>

#include "core/protocols/spanner/replica.h"

// Reads under locks (section 4.2.1), reads at a timestamp (4.1.3 and 4.2.4), and a group's side of Movedir (2.2).
namespace netsplit::spanner {
namespace {

constexpr std::size_t kRowsInChunk = 64;

Office::Turn turn_of(const Read& m) { return {{m.at, m.route.txn}, m.span.directory}; }

}  // namespace

/// False if only the leader can answer.
bool Replica::read_as_follower(const Read& m, Site& s) {
  if (m.kind != Read::Kind::snapshot) return false;
  const Place place = tablet.place_of(m.span.directory, s.layout);
  if (place.group != group) {
    if (place.moves > m.moves) answer(m, Answer::Kind::moved, 0, s);
    return place.moves > m.moves;
  }
  if (m.at > tablet.last) return false;
  if (s.config.mutation != Mutation::ignore_prepared && tablet.in_doubt(m.span, m.at)) return false;
  ++s.known.follower_reads;
  answer(m, Answer::Kind::rows, 0, s);
  return true;
}

void Replica::on_read(const Read& m, const Value& message, Site& s) {
  const Place place = tablet.place_of(m.span.directory, s.layout);
  if (place.group != group) {
    if (place.moves > m.moves) return answer(m, Answer::Kind::moved, 0, s);
    return wait(turn_of(m), message, std::nullopt, s);  // The directory is about to arrive.
  }
  if (m.kind == Read::Kind::snapshot) return read_snapshot(m, message, s);
  if (m.kind == Read::Kind::copy) return answer(m, Answer::Kind::rows, 0, s);
  const TxnId txn = m.route.txn;
  if (has_lost(txn, m.session, s)) return answer(m, Answer::Kind::locks_lost, 0, s);
  Holder& h = holder(txn, m.route.origin, s);
  if (h.coordinator) return;
  h.age = m.at;
  h.heard = s.out.elapsed();
  if (!acquire(turn_of(m), {m.span}, message, s)) return;
  s.emit({TimestampEvent::Kind::used_lease, group, txn, {}, office.lease});
  ++s.known.leader_reads;
  answer(m, Answer::Kind::rows, h.session, s);
}

/// The leader need not wait for a later write: it promises that none will get this timestamp or an earlier one.
void Replica::read_snapshot(const Read& m, const Value& message, Site& s) {
  if (m.at >= tablet.lease_end) return wait(turn_of(m), message, std::nullopt, s);
  office.s_max = std::max(office.s_max, m.at);
  s.emit({TimestampEvent::Kind::used_lease, group, m.route.txn, m.at, office.lease});
  std::vector<TxnId> writers;
  office.locks.find_conflicts(m.span, writers);
  for (const TxnId writer : writers) {
    const Holder& h = office.holders.at(writer);
    if (s.config.mutation == Mutation::ignore_prepared && h.stage == Holder::Stage::prepared) continue;
    if (h.at != Time{} && h.at <= m.at) return wait(turn_of(m), message, writer, s);
  }
  ++s.known.leader_reads;
  answer(m, Answer::Kind::rows, 0, s);
}

void Replica::answer(const Read& m, Answer::Kind kind, Session session, Site& s) {
  Answer a{kind, group, m.route.txn, m.step, m.span.directory, tablet.place_of(m.span.directory, s.layout)};
  a.leads = office.phase == Office::Phase::serving;
  a.session = session;
  a.index = s.groups.find(group)->applied;
  if (kind != Answer::Kind::rows) return s.out.send(m.route.origin, std::move(a));
  if (m.kind == Read::Kind::locking) {
    tablet.read(m.span, kForever, a.rows);
  } else if (m.kind != Read::Kind::snapshot) {
    const std::size_t most = m.kind == Read::Kind::copy ? kRowsInChunk : std::numeric_limits<std::size_t>::max();
    a.histories = tablet.copy(m.span, m.since, most);
  } else if (m.at < tablet.last - s.config.version_retention_period) {
    a.kind = Answer::Kind::too_old;
  } else {
    const Time seen = tablet.read(m.span, m.at, a.rows);
    if (!m.span.range) s.emit({TimestampEvent::Kind::read_at, group, m.route.txn, m.at, 0, m.span.key, seen});
  }
  s.out.send(m.route.origin, std::move(a));
}

void Replica::on_load(const Load& m, const Value& message, Site& s) {
  // A group that has yet to log that the directory has left would then drop these rows, too.
  if (tablet.place_of(m.directory, s.layout).group == group) return;
  if (const auto at = stamp({}, s)) log({.kind = Record::Kind::load, .at = *at, .request = message}, s);
}

}  // namespace netsplit::spanner
