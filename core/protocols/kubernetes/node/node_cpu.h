#pragma once
#include <deque>
#include <map>
#include <vector>

#include "core/protocols/kubernetes/objects/pod.h"
#include "core/protocols/parts/deadlines.h"

// The cores of a node, as Linux shares them among containers: in proportion to their CPU requests (cpu.weight), and no more than
// its limit for each in every 100 ms (cpu.max). Within a container, work is done in the order in which it came.
// Simplified: only the work of requests takes cores, not what a container uses when idle.
namespace netsplit::kubernetes {

struct NodeCpu {
  struct Task {
    std::uint32_t process = 0;
    Timer done;
    Duration left{};
    Duration slice{};  ///< that is running, or has just run
    bool operator==(const Task&) const = default;
  };
  struct Group {
    std::int64_t weight = 0;
    Duration quota{};  ///< 0: no limit
    Time period{};     ///< in which it has `used` so much
    Duration used{};
    std::int64_t virtual_time = 0;  ///< the least goes next
    std::deque<Task> waiting;
    bool operator==(const Group&) const = default;
  };

  std::int64_t millicores = 0;
  std::map<std::uint32_t, Group> groups;  ///< by process
  std::multimap<Time, Task> running;      ///< by the end of the slice
  std::int64_t virtual_time = 0;
  DeadlineTimer deadline_timer;

  void add(std::uint32_t process, const Container& container, Duration work, Timer done, Outbox& out);
  /// What it has on a core still runs to the end of its slice.
  void remove(std::uint32_t process) { groups.erase(process); }
  /// Adds the tasks whose slices have ended to `ran`. False when the timer is somebody else's.
  bool timeout(Timer timer, std::vector<Task>& ran, Outbox& out);
  bool operator==(const NodeCpu&) const = default;

  // For node_cpu.cpp.
  void dispatch(Outbox& out);
};

}  // namespace netsplit::kubernetes
