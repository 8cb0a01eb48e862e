#pragma once
#include <array>

#include "core/contracts/mutation.h"
#include "core/protocols/kubernetes/claims.h"

// Switches that break the code on purpose, in the order of their enums.
namespace netsplit::kubernetes {

inline constexpr std::array kApiServerMutations{
    MutationEntry{"ignore_resource_version", "Takes an update whatever its sender has read.", kNoLostUpdate.name},
    MutationEntry{"evict_without_counting", "Allows an eviction by the budget's status, and doesn't subtract it there.",
                  kBudgetKept.name},
    MutationEntry{"skip_compacted", "Resumes a watch that is older than its history, without 410 Gone.",
                  kCachesTellTheTruth.name},
};

inline constexpr std::array kControllerMutations{
    MutationEntry{"no_expectations", "Counts pods again before its cache has the ones that it has just made.",
                  kNoSurplusPods.name},
    MutationEntry{"replace_unreachable", "Deletes a StatefulSet's pod by force when its grace period is over.",
                  kOnePodForEachIdentity.name},
    MutationEntry{"count_unready", "Takes old pods down in a rollout as soon as new ones exist, ready or not.",
                  kRolloutKeepsAvailable.name},
};

}  // namespace netsplit::kubernetes
