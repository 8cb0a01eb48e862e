#pragma once
#include <cstdint>
#include <set>
#include <string>

#include "core/protocols/aurora/volume.h"

// Why Aurora sends only the log (Verbitski et al., SIGMOD 2017, figure 2 and table 1). The other engine is counted, not run: it
// writes its redo log and its binlog once for each boxcar, and each page that changed in a second twice, because of the
// double-write buffer. Each row has a page of its own, as in a large table. As in the paper, the mirrors' writes are left out.
namespace netsplit::aurora {

/// What the writer has sent to storage, and what MySQL on a mirrored disk would have written for the same commits.
struct Traffic {
  std::uint64_t commits = 0;
  std::uint64_t ios = 0;
  std::uint64_t bytes = 0;
  std::uint64_t mirrored_ios = 0;
  std::uint64_t mirrored_bytes = 0;
  std::set<std::string> dirty;  ///< since the last checkpoint
  Time checkpoint{};
  void count(const Records& boxcar, std::size_t copies, Time now);
  void describe(Describer& d) const;
  bool operator==(const Traffic&) const = default;
};

}  // namespace netsplit::aurora
