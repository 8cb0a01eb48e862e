// The writer: it numbers redo records, sends them in boxcars, and answers commits as the VDL passes them.
#include <algorithm>
#include <functional>
#include <utility>

#include "core/protocols/aurora/instance.h"

namespace netsplit::aurora {
namespace {

constexpr Label kBoxcarLeaves{"boxcar leaves"};

/// A replica that gets no further for so long no longer holds back the lowest read point.
constexpr Duration kReplicaPatience = 10s;

}  // namespace

void Instance::log_commits(Outbox& out) {
  if (stage != Stage::writer) return;
  Writing& w = writing;
  for (sql::Commit& commit : engine.take_commits()) w.throttled.push_back(std::move(commit));
  const Lsn base = w.volume->base();
  const Lsn limit = std::max(w.vdl, base) + static_cast<Lsn>(config.lsn_allocation_limit);
  for (; !w.throttled.empty(); w.throttled.pop_front()) {
    sql::Commit& commit = w.throttled.front();
    Lsn lsn = std::max(w.tail.end(), base);
    // A mini-transaction that is larger than the limit goes alone.
    if (lsn + commit.writes.size() > limit && w.tail.end() > w.vdl) break;
    for (database::Row& row : commit.writes) {
      Redo record{++lsn, w.tail.end(), &row == &commit.writes.back()};
      record.row.write() = std::move(row);
      w.tail.log.push_back(std::move(record));
    }
    w.committing.emplace_back(lsn, commit.txn);
    if (config.mutation != InstanceMutation::commit_before_vdl) continue;
    w.acknowledged = lsn;
    engine.durable(commit.txn, out);
  }
  send_boxcars(config.boxcar_wait == Duration::zero(), out);
}

void Instance::send_boxcars(bool also_partial, Outbox& out) {
  Writing& w = writing;
  const auto full = static_cast<std::size_t>(config.boxcar_records);
  while (w.sent < w.tail.end()) {
    const Records records = w.tail.between(w.sent, w.tail.end(), full);
    if (records.size() < full && !also_partial) {
      if (!std::exchange(w.boxcar_waits, true)) out.arm({kBoxcarLeaves}, config.boxcar_wait);
      return;
    }
    w.sent = records.back().lsn;
    traffic.count(records, membership.copies.size(), out.elapsed());
    stream(records, out);
    // No segment may follow the new epochs before a read quorum has promised them. `resend` makes up for it.
    if (w.fencing) continue;
    const Value boxcar = Value::of(Boxcar{w.volume, records, w.vdl, w.tail.floor});
    for (const Copy& copy : membership.copies) out.send(copy.node, boxcar);
  }
}

bool Instance::boxcar_timeout(Timer timer, Outbox& out) {
  if (!timer.is(kBoxcarLeaves)) return false;
  writing.boxcar_waits = false;
  if (stage == Stage::writer) send_boxcars(true, out);
  return true;
}

/// To every segment, what it lacks above the VDL. What is below, it gets from its peers.
void Instance::resend(Lsn through, Outbox& out) const {
  const Writing& w = writing;
  // The VDL that a recovery has found is no read point before a write quorum has it.
  const Lsn min_read_point = stage == Stage::truncating ? 0 : w.tail.floor;
  for (const Copy& copy : membership.copies) {
    const auto known = w.scl.find(copy.node);
    const Lsn after = std::max(w.vdl, known == w.scl.end() ? 0 : known->second);
    out.send(copy.node, Boxcar{w.volume, w.tail.between(after, through, kMostResent), w.vdl, min_read_point});
  }
}

void Instance::on_stored(NodeId from, const Stored& m, Outbox& out) {
  Writing& w = writing;
  if (!appointed() || w.fencing || m.epochs != w.volume->epochs()) return;
  if (!find_copy(membership.copies, from, m.identity)) return;
  w.scl[from] = std::max(w.scl[from], m.scl);
  const std::size_t quorum =
      std::max<std::size_t>(1, config.to_write() - (config.mutation == InstanceMutation::small_write_quorum));
  if (w.scl.size() < quorum) return;
  std::vector<Lsn> points;
  points.reserve(w.scl.size());
  for (const auto& each : w.scl) points.push_back(each.second);
  std::sort(points.begin(), points.end(), std::greater<>());
  const Lsn complete = std::min(points[quorum - 1], w.tail.end());
  if (complete < w.vdl) return;
  if (!w.volume->membership.earlier.empty()) {
    membership.earlier.clear();
    w.volume.write().membership = membership;
  }
  if (stage == Stage::truncating) {
    stage = Stage::loading;
    out.send(complete_to(w.vdl).front(), ReadPages{w.vdl});
  }
  if (complete <= w.vcl) return;
  w.vcl = complete;
  const Lsn durable = w.tail.last_cpl(complete);
  if (durable <= w.vdl) return;
  w.vdl = durable;
  for (; !w.committing.empty() && w.committing.front().first <= w.vdl; w.committing.pop_front()) {
    w.acknowledged = std::max(w.acknowledged, w.committing.front().first);
    engine.durable(w.committing.front().second, out);
  }
  stream({}, out);
  log_commits(out);
}

void Instance::stream(const Records& records, Outbox& out) const {
  if (writing.followers.empty()) return;
  const Value message = Value::of(Stream{writing.volume->epoch, records, writing.vdl, out.now()});
  for (const auto& follower : writing.followers) out.send(follower.first, message);
}

void Instance::on_follow(NodeId from, const Follow& m, Outbox& out) {
  if (stage != Stage::writer) return;
  Writing& w = writing;
  const bool goes_on = m.epoch == w.volume->epoch && m.applied >= w.tail.floor;
  const Lsn point = goes_on ? std::min(m.applied, w.vdl) : w.vdl;
  auto& follower = w.followers.try_emplace(from, Writing::Follower{point, out.elapsed()}).first->second;
  if (!goes_on) return out.send(from, Attach{w.volume->epoch, follower.needs, complete_to(follower.needs)});
  if (point > follower.needs || point == w.vdl) follower = {point, out.elapsed()};
  out.send(from, Stream{w.volume->epoch, w.tail.between(m.received, w.overdue, kMostResent), w.vdl, out.now()});
}

void Instance::writer_tick(Outbox& out) {
  Writing& w = writing;
  w.overdue = std::exchange(w.sent_at_tick, w.sent);
  std::erase_if(w.followers, [&](const auto& each) { return out.elapsed() - each.second.moved > kReplicaPatience; });
  Lsn min_read_point = w.vdl;
  for (const auto& follower : w.followers) min_read_point = std::min(min_read_point, follower.second.needs);
  w.tail.drop_to(min_read_point);
  if (w.fencing) return ask_for_promises(out);
  // The only segment that had the last records may be gone. Then another read quorum finds a lower VDL.
  if (stage == Stage::truncating && out.elapsed() - recovery_began > patience) return begin_recovery(out);
  resend(w.overdue, out);
  if (stage != Stage::loading) return;
  const std::vector<NodeId> sources = complete_to(w.vdl);
  out.send(sources[ticks % sources.size()], ReadPages{w.vdl});
}

}  // namespace netsplit::aurora
