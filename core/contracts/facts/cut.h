#pragma once
#include <cstdint>
#include <string>

namespace netsplit::facts {

/// Of an emitted event: its node has recorded its state here. The points of one cut divide a run into before and after.
struct CutPoint {
  std::uint64_t cut = 0;  ///< The same at all of its points.
  std::string name;       ///< Of the cut: "snapshot 2"
  std::string state;      ///< "has 100"
};

}  // namespace netsplit::facts
