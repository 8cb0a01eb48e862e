#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "core/scenario/scenario.h"

namespace netsplit::search {

/// A claim of the scenario that the search for broken claims does not look at.
struct UnjudgedClaim {
  enum class Needs : std::uint8_t {
    moment,    ///< An objective. There is no time in a search.
    liveness,  ///< Something that is to happen eventually.
    whole_run,
  };
  std::string claim;
  Needs needs = Needs::whole_run;
};
std::vector<UnjudgedClaim> unjudged_by_search(const Scenario& scenario);

}  // namespace netsplit::search
