#include "web/views/history/lanes.h"

#include <algorithm>

#include "web/model/run/run_index.h"

namespace netsplit {
namespace {

bool is_failure(const Operation* op) { return op && (op->outcome == Outcome::fail || op->outcome == Outcome::unknown); }

std::uint64_t future_of(const Timeline& timeline) {
  Hasher h;
  h.add(timeline.commands().size());
  for (const Timeline::Branch& branch : timeline.branches()) h.add(branch.hash);
  return h.value();
}

}  // namespace

void Lanes::follow(const Timeline& timeline) {
  const Recorder& recorder = timeline.recorder();
  const auto& all = recorder.operations();
  const OpId end = recorder.first_operation() + static_cast<OpId>(all.size());
  if (const std::uint64_t future = future_of(timeline); future != future_ || end < seen_) {
    lanes_.clear();
    seen_ = 0;
    future_ = future;
  }
  for (seen_ = std::max(seen_, recorder.first_operation()); seen_ < end; ++seen_)
    take(recorder, all[seen_ - recorder.first_operation()]);
}

/// Puts the operation in its client's first free lane.
void Lanes::take(const Recorder& recorder, const Operation& op) {
  auto at = std::partition_point(lanes_.begin(), lanes_.end(),
                                 [&](const Lane& l) { return index_of(l.client) < index_of(op.client); });
  std::uint32_t number = 0;
  for (; at != lanes_.end() && at->client == op.client; ++at, ++number) {
    const Operation* last = at->operations.empty() ? nullptr : find_operation(recorder, at->operations.back());
    if (last && last->completed > op.invoked) continue;
    if (is_failure(last)) at->failures.push_back(last->id);
    at->operations.push_back(op.id);
    return;
  }
  lanes_.insert(at, {op.client, number, {op.id}});
}

std::vector<OperationGroup> groups_of(const Lane& lane, const Recorder& recorder, Time from, Time to, Duration least) {
  const std::vector<OpId>& all = lane.operations;
  // The operations of a lane do not overlap, so they are also sorted by their ends.
  const auto first_to_reach = [&](auto begin, Time at) {
    return std::partition_point(begin, all.end(), [&](OpId id) {
      const Operation* op = find_operation(recorder, id);
      return !op || op->completed < at;
    });
  };
  std::vector<OperationGroup> groups;
  for (auto at = first_to_reach(all.begin(), from); at != all.end();) {
    const Operation* first = find_operation(recorder, *at);
    if (!first || first->invoked > to) break;
    const auto next = first_to_reach(at + 1, first->invoked + least);
    const Operation* last = find_operation(recorder, *(next - 1));
    const auto failures = std::lower_bound(lane.failures.begin(), lane.failures.end(), last->id) -
                          std::lower_bound(lane.failures.begin(), lane.failures.end(), first->id);
    const OperationGroup group{first, last->completed, static_cast<std::size_t>(next - at),
                               static_cast<std::size_t>(failures) + (is_failure(last) ? 1 : 0)};
    OperationGroup* before = groups.empty() ? nullptr : &groups.back();
    if (before && before->count > 1 && group.count > 1 && first->invoked - before->end < least &&
        (before->failures > 0) == (group.failures > 0))
      *before = {before->first, group.end, before->count + group.count, before->failures + group.failures};
    else
      groups.push_back(group);
    at = next;
  }
  return groups;
}

}  // namespace netsplit
