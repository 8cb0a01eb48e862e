#pragma once
#include <array>

#include "core/contracts/mutation.h"
#include "core/protocols/aurora/claims.h"

// Switches that break the code on purpose, in the order of their enums.
namespace netsplit::aurora {

inline constexpr std::array kInstanceMutations{
    MutationEntry{"commit_before_vdl", "Acknowledges a commit as soon as it has an LSN.", kCommitsSurvive.name},
    MutationEntry{"small_write_quorum", "Waits for one segment fewer than a write quorum.", kVdlHasQuorum.name},
    MutationEntry{"recover_from_one", "Recovers from the first segment that answers, without a read quorum.",
                  kCommitsSurvive.name},
    MutationEntry{"apply_before_vdl", "As a replica, applies records as soon as they come.", kReplicaDurable.name},
};

inline constexpr std::array kStorageMutations{
    MutationEntry{"acknowledge_unsynced", "Acknowledges records before they are on its disk.", kVdlHasQuorum.name},
    MutationEntry{"ignore_volume_epoch", "Answers the writer of an old epoch as if it were the current one.",
                  kWriterFenced.name},
};

}  // namespace netsplit::aurora
