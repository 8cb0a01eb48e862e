#pragma once
#include <array>

#include "core/contracts/mutation.h"
#include "core/protocols/datadog/claims.h"

// Switches that break the code on purpose, in the order of their enum.
namespace netsplit::datadog {

inline constexpr std::array kAgentMutations{
    MutationEntry{"repeat_idle_count", "Reports an idle count with its last value instead of 0, as if it were a gauge.",
                  kNoOvercount.name},
    MutationEntry{"sketch_of_means", "Sends the mean of a bucket in place of its values.", kSketchAccuracy.name},
};

inline constexpr std::array kBackendMutations{
    MutationEntry{"add_resent_points", "Adds the points of a payload that it has stored before.", kNoOvercount.name},
};

}  // namespace netsplit::datadog
