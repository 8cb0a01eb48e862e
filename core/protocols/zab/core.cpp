// What all three standings share: connections, the disk, and the way to the holder.
#include "core/protocols/zab/core.h"

#include <algorithm>

namespace netsplit::zab {
namespace {

constexpr Label kOnDisk{"on disk"};
constexpr Label kTookSnapshot{"snapshot taken"};
constexpr Label kLeaderClosed{"leader closed the connection"};

template <class M, class... Others>
const Segment* segment_among(const Value& message) {
  if (const M* known = message.as<M>()) return &known->tcp;
  if constexpr (sizeof...(Others) > 0) return segment_among<Others...>(message);
  return nullptr;
}

const Segment* segment_of(const Value& message) {
  return segment_among<Propose, Ack, Commit, Ping, Forward, Sync, CEpoch, NewEpoch, AckEpoch, Diff, Trunc, Snap,
                       NewLeader, AckLeader, CommitLeader, Retransmit, Reset>(message);
}

}  // namespace

void Core::start(const Config& settings, NodeId id, const Disk& found, Time now, Effects& fx) {
  config = settings;
  std::sort(config.members.begin(), config.members.end());
  config.members.erase(std::unique(config.members.begin(), config.members.end()), config.members.end());
  if (!is_member(id)) return;
  self = id;
  disk = found;
  // Which of the later transactions are committed, only a leader can tell.
  committed = delivered = disk.snapshot.zxid;
  must_restore = true;
  // A count alone would begin again on an empty disk, and a peer would take the new connection for the one that it still has.
  disk.life = std::max(disk.life, static_cast<std::uint64_t>(now / ms(1))) + 1;
  save(Write::Of::nothing, fx);
  look_for_leader(fx);
  fx.arm(kBeat, config.tick / 2);
}

bool Core::is_member(NodeId id) const { return std::binary_search(config.members.begin(), config.members.end(), id); }

bool Core::receive(NodeId from, const Value& message, Effects& fx) {
  const Segment* tcp = segment_of(message);
  const auto* notification = message.as<Notification>();
  if (!tcp && !notification) return false;
  if (self == kNobody || from == self || !is_member(from)) return true;
  if (tcp)
    on_segment(from, *tcp, message, fx);
  else
    on_notification(from, *notification, fx);
  return true;
}

Connection* Core::connection_of(NodeId from, const Segment& tcp) {
  Learner* known = learner(from);
  Connection& link = known ? known->link : uplink;
  return link.carries(from, tcp) ? &link : nullptr;
}

void Core::on_segment(NodeId from, const Segment& tcp, const Value& message, Effects& fx) {
  Connection* link = connection_of(from, tcp);
  if (message.as<Reset>()) {
    if (!link) return;
    if (link != &uplink) return drop_learner(from);
    uplink = {};
    fx.note(kLeaderClosed, disk.current_epoch);
    return look_for_leader(fx);
  }
  if (!link) {
    if (tcp.to != 0 || standing == Standing::following)
      return fx.send(from, Value::of(Reset{{tcp.to, tcp.from, 0, 0}}));
    // A server that is still looking takes the connection, too: the other one may have finished the election first.
    if (const Learner* known = learner(from); known && known->link.remote > tcp.from) return;
    drop_learner(from);
    learners.push_back({.link = {.peer = from, .local = new_port(), .remote = tcp.from}});
    link = &learners.back().link;
  }
  if (!link->admit(tcp, message, fx)) return;
  for (Value next = message; next;) {
    if (link == &uplink)
      from_leader(next, fx);
    else
      from_follower(*learner(from), next, fx);
    link = connection_of(from, tcp);  // The message may have ended it.
    next = link ? link->take_next() : Value{};
  }
}

void Core::timeout(Timer timer, Effects& fx) {
  if (timer.is(kOnDisk)) return on_saved(timer.key, fx);
  if (timer.is(kFinalize)) {
    waited = favourite != kNobody;
    return end_election(fx);
  }
  if (!timer.is(kBeat)) return;
  fx.arm(kBeat, config.tick / 2);
  ++beats;
  if (standing == Standing::following) return follower_beat(fx);
  if (standing == Standing::looking && beats % 2 == 0) notify_all(fx);
  leader_beat(fx);
}

void Core::save(Write::Of what, Effects& fx) {
  writes.push_back({++writes_begun, what, disk.history.last()});
  flush(fx);
}

/// Group commit: all that is saved during a write shares the next one, so that an image is made for each write, not for each proposal.
void Core::flush(Effects& fx) {
  if (!writes.empty() && !std::exchange(disk_busy, true)) fx.sync(disk, {kOnDisk, writes_begun});
}

/// An election doesn't end while the disk is busy, so a write that a leader or follower hears of is its own.
void Core::on_saved(std::uint32_t number, Effects& fx) {
  while (!writes.empty() && writes[0].number <= number) {
    const Write write = writes[0];
    writes.drop_front(1);
    if (standing == Standing::following) follower_saved(write, fx);
    if (standing == Standing::leading) leader_saved(write, fx);
  }
  disk_busy = false;
  flush(fx);
  end_election(fx);
}

void Core::submit(const Value& command, Effects& fx) {
  if (standing == Standing::leading) return propose(command, fx);
  uplink.send(Forward{.command = command}, fx);
}

void Core::sync(Effects& fx) {
  if (standing == Standing::following) return uplink.send(Sync{}, fx);
  pending_syncs.push_back({self, disk.history.last()});
  commit(fx);
}

const Txn* Core::deliver() {
  if (delivered >= committed) return nullptr;
  const Txn* txn = disk.history.next(delivered);
  if (!txn || txn->zxid > committed) return nullptr;
  delivered = txn->zxid;
  return txn;
}

bool Core::wants_snapshot() const {
  const std::size_t since = disk.history.count_to(delivered) - disk.history.count_to(disk.snapshot.zxid);
  return serves() && since >= static_cast<std::size_t>(config.snapshot_threshold);
}

/// It reaches the disk with the next write. Until then the image before it has all that it stands for.
void Core::take_snapshot(Value state, Effects& fx) {
  disk.snapshot = {delivered, std::move(state)};
  const std::size_t covered = disk.history.count_to(delivered);
  disk.history.drop_front(covered - std::min(covered, static_cast<std::size_t>(config.snapshot_keep)));
  fx.note(kTookSnapshot, delivered.counter);
}

}  // namespace netsplit::zab
