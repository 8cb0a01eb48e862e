#pragma once
#include <array>

#include "core/contracts/mutation.h"
#include "core/protocols/spanner/claims.h"

// Switches that break the code on purpose, in the order of their enum.
namespace netsplit::spanner {

inline constexpr std::array kServerMutations{
    MutationEntry{"no_lease_wait", "A new leader does not wait for the end of the old leader's lease.",
                  kDisjointLeases.name},
    MutationEntry{"ignore_prepared", "Reads at a timestamp do not wait for prepared transactions.", kSafeTime.name},
    MutationEntry{"participant_gives_up", "A prepared participant aborts when the decision is late.", kOneOutcome.name},
    MutationEntry{"no_start_rule", "A commit timestamp may be earlier than TT.now().latest.",
                  kExternalConsistency.name},
    MutationEntry{"ignore_lost_locks", "A transaction commits although it has lost its read locks.", "Serializability"},
};

}  // namespace netsplit::spanner
