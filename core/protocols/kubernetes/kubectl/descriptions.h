#pragma once
#include <functional>
#include <vector>

#include "core/protocols/kubernetes/client/cache.h"
#include "core/protocols/kubernetes/kubectl/printers.h"
#include "core/protocols/kubernetes/objects/events.h"
#include "core/protocols/kubernetes/scheduler/attempt.h"

// `kubectl describe` (kubectl's pkg/describe), for the fields that objects have here. For a pod it also shows what kubectl cannot:
// each attempt of the scheduler, with the verdict on each node.
namespace netsplit::kubernetes {

/// Everything that queries can read.
struct ClusterView {
  const Cache* store = nullptr;
  std::vector<const Events*> events;
  std::vector<const Attempts*> attempts;
  Time now{};
  std::size_t most = SIZE_MAX;  ///< The most rows in a table.
};

/// Events that differ only in their time.
struct Series {
  const Event* last = nullptr;
  Time first{};
  std::int64_t count = 0;
  /// "10s", "10s (x5 over 2m)"
  std::string age(Time now) const;
};
/// The wanted events, grouped into series and sorted by when each was last seen.
std::vector<Series> series_of(const ClusterView& view, const std::function<bool(const Event&)>& wanted);

/// For a pod, `attempt` selects the scheduling attempt whose nodes are shown, counted from 1; 0 means the last.
void add_description(const Object& object, const ClusterView& view, std::size_t attempt, Printout& out);

}  // namespace netsplit::kubernetes
