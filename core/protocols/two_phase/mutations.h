#pragma once
#include <array>

#include "core/contracts/mutation.h"
#include "core/protocols/two_phase/atomicity.h"

// Switches that break the code on purpose, in the order of their enums, and the claims that see it: proof that the claims can see, and
// material for lessons. What a switch does is in the role that has it.
namespace netsplit::two_phase {

inline constexpr std::array kCoordinatorMutations{
    MutationEntry{"forget_decision_sync", "Announces its decision without writing it to disk first.",
                  kStableDecision.name},
    MutationEntry{"miss_one", "Commits when all participants but one are prepared.", kUnanimousCommit.name},
};

inline constexpr std::array kParticipantMutations{
    MutationEntry{"forget_prepare_sync", "Says that it is prepared without writing that to disk first.",
                  kAtomicCommitment.name},
    MutationEntry{"change_of_mind", "May still abort on its own after it has said that it is prepared.",
                  kAtomicCommitment.name},
};

inline constexpr std::array kModelMutations{
    MutationEntry{"act_before_forward", "In ACP_NB, acts on a decision before it has forwarded it.",
                  kAtomicCommitment.name},
};

}  // namespace netsplit::two_phase
