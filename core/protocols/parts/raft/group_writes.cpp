#include "core/protocols/parts/raft/group_writes.h"

#include <set>
#include <utility>

namespace netsplit::raft {

const Disk* WriteIndex::find(const GroupWrites& writes, GroupId group) const {
  return group < last.size() && last[group] != 0 ? &writes[last[group] - 1].disk : nullptr;
}

void WriteIndex::append(GroupWrites& writes, GroupId group, const Disk& disk) {
  if (group >= last.size()) last.resize(group + 1);
  groups += last[group] == 0 ? 1 : 0;
  writes.push_back({group, disk});
  last[group] = static_cast<std::uint32_t>(writes.size());
  if (writes.size() <= 4 * std::size_t{groups} + 16) return;
  const GroupWrites all = std::exchange(writes, {});
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (last[all[i].group] != i + 1) continue;
    writes.push_back(all[i]);
    last[all[i].group] = static_cast<std::uint32_t>(writes.size());
  }
}

void GroupsDisk::describe(Describer& d) const {
  std::set<GroupId> groups;
  for (const GroupWrite& write : writes) groups.insert(write.group);
  d.number("groups", as_number(groups.size()));
}

}  // namespace netsplit::raft
