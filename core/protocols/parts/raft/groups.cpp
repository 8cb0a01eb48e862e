#include "core/protocols/parts/raft/groups.h"

#include <cassert>
#include <utility>

namespace netsplit::raft {
namespace {

constexpr GroupId kGroupsInChunk = 16;

}  // namespace

void OfGroup::describe(Describer& d) const {
  d.number("group", group);
  d.nested(message.name(), message);
}

const Disk* GroupsDisk::find(GroupId group) const {
  if (group / kGroupsInChunk >= chunks.size()) return nullptr;
  const auto& disks = *chunks[group / kGroupsInChunk].disks;
  const auto found = disks.find(group);
  return found == disks.end() ? nullptr : &found->second;
}

std::vector<GroupId> GroupsDisk::groups() const {
  std::vector<GroupId> all;
  for (const Chunk& chunk : chunks)
    for (const auto& [group, disk] : *chunk.disks) all.push_back(group);
  return all;
}

void GroupsDisk::put(GroupId group, const Disk& disk) {
  if (group / kGroupsInChunk >= chunks.size()) chunks.resize(group / kGroupsInChunk + 1);
  chunks[group / kGroupsInChunk].disks.write()[group] = disk;
}

void GroupsDisk::erase(GroupId group) {
  if (find(group)) chunks[group / kGroupsInChunk].disks.write().erase(group);
}

void GroupsDisk::describe(Describer& d) const { d.number("groups", as_number(groups().size())); }

Core& Groups::open(GroupId group, const Config& config, Outbox& out) {
  assert(!find(group));
  const Disk* found = disk.find(group);
  ToGroup fx(*this, group, out);
  Core& core = cores[group];
  core.start(config, out.self(), found ? *found : Disk{}, fx);
  return core;
}

void Groups::erase(GroupId group) {
  cores.erase(group);
  disk.erase(group);
}

Core* Groups::find(GroupId group) {
  const auto found = cores.find(group);
  return found == cores.end() ? nullptr : &found->second;
}

const Core* Groups::find(GroupId group) const {
  const auto found = cores.find(group);
  return found == cores.end() ? nullptr : &found->second;
}

Core* Groups::receive(NodeId from, const OfGroup& message, Outbox& out) {
  Core* core = find(message.group);
  ToGroup fx(*this, message.group, out);
  return core && core->receive(from, message.message, fx) ? core : nullptr;
}

Core* Groups::timeout(Timer timer, Outbox& out) {
  Core* core = find(timer.key);
  ToGroup fx(*this, timer.key, out);
  return core && core->timeout(timer, fx) ? core : nullptr;
}

void Groups::campaign(GroupId group, Outbox& out) {
  Core* core = find(group);
  assert(core);
  if (core->is_leader() || !core->membership().contains(out.self())) return;
  ToGroup fx(*this, group, out);
  core->become_candidate(true, fx);
  core->persist(fx);
}

void Groups::sync_own(Value own, Timer done, Outbox& out) {
  disk.own = std::move(own);
  out.sync(disk, done);
}

void ToGroup::sync(const Disk& disk, Timer done) {
  groups_.disk.put(group_, disk);
  out_.sync(groups_.disk, {*done.label, group_});
}

}  // namespace netsplit::raft
