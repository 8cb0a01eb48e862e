#pragma once
#include <cstdint>
#include <map>
#include <vector>

#include "core/base/cow.h"
#include "core/protocols/parts/raft/core.h"

// Many Raft groups on one node, with one disk for all ("multi-Raft"). A role with `using Disk = raft::GroupsDisk` holds a Groups.
// Simplified: heartbeats are not coalesced, and an idle group does not go quiet.
namespace netsplit::raft {

using GroupId = std::uint32_t;

/// A message of Raft, and the group that it is for.
struct OfGroup {
  static constexpr std::string_view kName = "raft.of_group";
  GroupId group = 0;
  Value message;
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return 8 + message.bytes(); }
  bool operator==(const OfGroup&) const = default;
};

/// An image is taken after each write of any group, so images share the chunks that did not change.
struct GroupsDisk {
  static constexpr std::string_view kName = "raft.groups_disk";
  struct Chunk {
    Cow<std::map<GroupId, Disk>> disks{std::map<GroupId, Disk>{}};
    void hash_into(Hasher& h) const { netsplit::hash_into(h, *disks); }
    bool operator==(const Chunk&) const = default;
  };
  std::vector<Chunk> chunks;
  Value own;  ///< whatever else the holder keeps

  /// Null if nothing of that group was ever written.
  const Disk* find(GroupId group) const;
  std::vector<GroupId> groups() const;
  void put(GroupId group, const Disk& disk);
  void erase(GroupId group);
  void describe(Describer& d) const;
  bool operator==(const GroupsDisk&) const = default;
};

struct Groups {
  GroupsDisk disk;  ///< as last handed to `sync`; after a start, what was found
  std::map<GroupId, Core> cores;

  /// Starts a group's core with what `disk` has of it. REQUIRES: it is not open.
  Core& open(GroupId group, const Config& config, Outbox& out);
  /// Stops it and takes it out of `disk`, which is durable with the next sync. Whoever opens it again has forgotten its votes.
  void erase(GroupId group);
  /// Null unless it is open.
  Core* find(GroupId group);
  const Core* find(GroupId group) const;
  /// The core that has taken it, whose holder has to catch up; null if the group is not open.
  Core* receive(NodeId from, const OfGroup& message, Outbox& out);
  /// The same for a timer, whose key is the group; null for another's.
  Core* timeout(Timer timer, Outbox& out);
  /// An election at once, as for a new group, or where the holder knows that the leader is gone. REQUIRES: it is open.
  void campaign(GroupId group, Outbox& out);
  /// Makes `own` durable, then the holder's `timeout(done)` comes.
  void sync_own(Value own, Timer done, Outbox& out);
  bool operator==(const Groups&) const = default;
};

/// For calls of one group's core. Its notes are dropped: a thousand groups would drown the story.
class ToGroup final : public Effects {
 public:
  ToGroup(Groups& groups, GroupId group, Outbox& out) : groups_(groups), group_(group), out_(out) {}
  Time elapsed() const override { return out_.elapsed(); }
  void send(NodeId to, Value message) override { out_.send(to, OfGroup{group_, std::move(message)}); }
  void arm(Timer timer, Duration lo, Duration hi) override { out_.arm({*timer.label, group_}, lo, hi); }
  void cancel(Timer timer) override { out_.cancel({*timer.label, group_}); }
  void sync(const Disk& disk, Timer done) override;
  void note(const Label&, std::uint64_t) override {}

 private:
  Groups& groups_;
  GroupId group_;
  Outbox& out_;
};

}  // namespace netsplit::raft
