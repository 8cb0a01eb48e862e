#pragma once
#include <sys/types.h>

#include <set>

namespace netsplit::cli {

/// Sees to it that no process outlives a test. Signals that would end Netsplit ask it to stop instead, so destructors run.
/// On Linux, Netsplit adopts the descendants that have left their node's process group, and kills them when this object ends.
class OrphanReaper {
 public:
  OrphanReaper();
  ~OrphanReaper();
  OrphanReaper(const OrphanReaper&) = delete;
  OrphanReaper& operator=(const OrphanReaper&) = delete;

 private:
  std::set<pid_t> inherited_;  ///< Children from before the test, such as the `tee` of a shell's `> >(tee log)`.
};

}  // namespace netsplit::cli
