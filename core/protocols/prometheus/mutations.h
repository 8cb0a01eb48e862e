#pragma once
#include <array>

#include "core/contracts/mutation.h"
#include "core/protocols/prometheus/claims.h"

// Switches that break the code on purpose, in the order of their enum.
namespace netsplit::prometheus {

inline constexpr std::array kServerMutations{
    MutationEntry{"ignore_for", "Fires an alert as soon as its condition holds.", kPendingBeforeFiring.name},
    MutationEntry{"no_stale_markers", "Leaves a target's last samples in place after a failed scrape.",
                  kNoStaleSeries.name},
};

}  // namespace netsplit::prometheus
