#pragma once
#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/append_log.h"
#include "core/protocols/parts/raft/types.h"

// The disk of many Raft groups. An image is taken after each write of any group, so it is a log that images share.
namespace netsplit::raft {

using GroupId = std::uint32_t;

struct GroupWrite {
  GroupId group = 0;
  Disk disk;
  bool operator==(const GroupWrite&) const = default;
};
/// The last write of each group counts.
using GroupWrites = AppendLog<GroupWrite>;

/// Finds each group's last write. REQUIRES: it has seen every write of the log that it is given.
struct WriteIndex {
  std::vector<std::uint32_t> last;  ///< by group: one more than the position of its last write, or 0
  std::uint32_t groups = 0;         ///< that have a write

  /// Null if the group has no write.
  const Disk* find(const GroupWrites& writes, GroupId group) const;
  /// Compacts the log when most of its writes are outdated.
  void append(GroupWrites& writes, GroupId group, const Disk& disk);
  bool operator==(const WriteIndex&) const = default;
};

/// The Disk of a role that stores nothing but its groups.
struct GroupsDisk {
  static constexpr std::string_view kName = "raft.groups_disk";
  GroupWrites writes;
  void describe(Describer& d) const;
  bool operator==(const GroupsDisk&) const = default;
};

}  // namespace netsplit::raft
