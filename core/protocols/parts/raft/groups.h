#pragma once
#include <algorithm>
#include <cassert>
#include <cstdint>
#include <type_traits>
#include <utility>
#include <vector>

#include "core/base/cow.h"
#include "core/protocols/parts/raft/core.h"
#include "core/protocols/parts/raft/group_writes.h"

// Many Raft groups on one node, with one disk for all ("multi-Raft"). Nearly every event finds a group and writes to its disk, so
// both take constant time.
// Simplified: heartbeats are not coalesced, and an idle group does not go quiet.
namespace netsplit::raft {

/// A node's replicas by group, and their disk. Copies share the replicas that neither has changed.
/// `Replica` is a Core, or has one as its `core`. `Image` is the role's Disk, and has GroupWrites as its `writes`.
template <class Replica, class Image>
class Groups {
 public:
  Image image;  ///< what the next sync writes

  /// Takes over the image that the role found at its start. REQUIRES: nothing has been written.
  void start(Image found) {
    image = std::move(found);
    const GroupWrites writes = std::exchange(image.writes, {});
    for (const GroupWrite& one : writes) write(one.group, one.disk);
  }
  /// Null if nothing of that group was ever written. Valid until the next `write`.
  const Disk* written(GroupId group) const { return index_.find(image.writes, group); }
  /// Greater than every group that was written.
  std::size_t written_end() const { return index_.last.size(); }
  /// Changes `image`. It is durable with the next sync.
  void write(GroupId group, const Disk& disk) { index_.append(image.writes, group, disk); }

  /// Null unless the group is open. Valid until it is closed.
  Replica* find(GroupId group) { return is_open(group) ? &by_id_[group].write() : nullptr; }
  const Replica* find(GroupId group) const { return is_open(group) ? &*by_id_[group] : nullptr; }
  /// The open groups, in rising order.
  const std::vector<GroupId>& ids() const { return ids_; }
  /// Starts a group's core from what was written of it. REQUIRES: it is not open.
  Replica& open(GroupId group, const Config& config, NodeId self, Effects& fx) {
    assert(!is_open(group));
    if (group >= by_id_.size()) by_id_.resize(group + 1);
    ids_.insert(std::lower_bound(ids_.begin(), ids_.end(), group), group);
    by_id_[group] = Cow<Replica>(Replica{});
    Replica& replica = by_id_[group].write();
    const Disk* found = written(group);
    core_of(replica).start(config, self, found ? *found : Disk{}, fx);
    return replica;
  }
  /// What the group has written stays on the disk, so that no vote is ever forgotten.
  void close(GroupId group) {
    if (std::erase(ids_, group) > 0) by_id_[group] = {};
  }

  void hash_into(Hasher& h) const {
    netsplit::hash_into(h, image);
    netsplit::hash_into(h, ids_);
    for (const GroupId group : ids_) netsplit::hash_into(h, *by_id_[group]);
  }
  std::size_t footprint() const {
    std::size_t bytes = footprint_of(image) + footprint_of(index_) + by_id_.size() * sizeof(Cow<Replica>);
    for (const GroupId group : ids_) bytes += footprint_of(*by_id_[group]);
    return bytes;
  }
  bool operator==(const Groups&) const = default;

 private:
  bool is_open(GroupId group) const { return group < by_id_.size() && !by_id_[group].empty(); }
  static Core& core_of(Replica& replica) {
    if constexpr (std::is_same_v<Replica, Core>)
      return replica;
    else
      return replica.core;
  }

  WriteIndex index_;
  std::vector<Cow<Replica>> by_id_;
  std::vector<GroupId> ids_;
};

/// The effects of one group's core. Timers get the group as their key. Notes are dropped, because those of a thousand groups would
/// hide all others. The role supplies `send`, which wraps a message so that the receiver can tell its group.
template <class AllGroups>
class GroupEffects : public Effects {
 public:
  GroupEffects(AllGroups& groups, GroupId group, Outbox& out) : groups_(groups), group_(group), out_(out) {}
  Time elapsed() const final { return out_.elapsed(); }
  void arm(Timer timer, Duration lo, Duration hi) final { out_.arm({*timer.label, group_}, lo, hi); }
  void cancel(Timer timer) final { out_.cancel({*timer.label, group_}); }
  void sync(const Disk& disk, Timer done) final {
    groups_.write(group_, disk);
    out_.sync(groups_.image, {*done.label, group_});
  }
  void note(const Label&, std::uint64_t) final {}

 protected:
  AllGroups& groups_;
  GroupId group_;
  Outbox& out_;
};

/// A Raft message with its group, for roles that have nothing else to add.
struct OfGroup {
  static constexpr std::string_view kName = "raft.of_group";
  GroupId group = 0;
  Value message;
  void describe(Describer& d) const {
    d.number("group", group);
    d.nested(message.name(), message);
  }
  std::uint32_t wire_bytes() const { return 8 + message.bytes(); }
  bool operator==(const OfGroup&) const = default;
};

}  // namespace netsplit::raft
