#include "core/protocols/kubernetes/scheduler/queue.h"

#include "core/base/describer.h"
#include "core/protocols/kubernetes/objects/pod.h"

namespace netsplit::kubernetes::scheduling {

Queue::Entry* Queue::find(Uid uid) {
  const auto at = entries.find(uid);
  return at == entries.end() ? nullptr : &at->second;
}

void Queue::move(Entry& entry, Stage stage, Time due) {
  const Uid uid = entry.pod->uid;
  const std::array<std::int64_t, 3> rank{-pod_spec(*entry.pod).priority, entry.since.count(), uid};
  active.erase(rank);
  dues.erase({entry.due, uid});
  if (entry.stage == Stage::unschedulable) {
    const auto alike = unschedulable.find(entry.refused);
    alike->second.erase(uid);
    if (alike->second.empty()) unschedulable.erase(alike);
  }
  entry.stage = stage;
  entry.due = due;
  if (stage == Stage::active) active.insert(rank);
  if (stage == Stage::backing_off || stage == Stage::unschedulable) dues.emplace(due, uid);
  if (stage == Stage::unschedulable) unschedulable[entry.refused].insert(uid);
}

void Queue::wake(Entry& entry) {
  if (entry.stage == Stage::unschedulable) move(entry, Stage::backing_off, entry.backed_off);
}

void Queue::wake_all(Unfit concerned) {
  std::vector<Uid> woken;
  for (const auto& [refused, pods] : unschedulable)
    if (refused & concerned) woken.insert(woken.end(), pods.begin(), pods.end());
  for (const Uid uid : woken) wake(*find(uid));
}

Time Queue::advance(Time now) {
  while (!dues.empty() && dues.begin()->first <= now) move(*find(dues.begin()->second), Stage::active);
  return dues.empty() ? kForever : dues.begin()->first;
}

std::int64_t Queue::count_unschedulable() const {
  std::size_t count = 0;
  for (const auto& [refused, pods] : unschedulable) count += pods.size();
  return as_number(count);
}

}  // namespace netsplit::kubernetes::scheduling
