#pragma once
#include <array>

#include "core/contracts/mutation.h"

// Switches that break the code on purpose, in the order of their enum.
namespace netsplit::cockroach {

inline constexpr std::array kNodeMutations{
    // Of ranges.
    MutationEntry{"take_live_lease", "Takes a range's lease before it has expired.", "One Leaseholder"},
    MutationEntry{"serve_after_transfer", "Goes on serving while it hands its lease over.", "One Leaseholder"},
    MutationEntry{"split_keeps_keys", "A range that splits keeps the keys that it gives away.", "Keys Covered Once"},
    MutationEntry{"forget_closed", "Lets writes land at timestamps that it has closed.", "Closed Means Closed"},
    // Of transactions.
    MutationEntry{"ignore_reads", "Writes without asking the timestamp cache.", "No Write Under A Read"},
    MutationEntry{"skip_refresh", "Moves a transaction's timestamp without checking what it has read.",
                  "Serializability"},
    MutationEntry{"abort_staging", "Aborts an expired STAGING transaction without looking for its writes.",
                  "Commit Is Final"},
    MutationEntry{"revive_aborted", "Lets a coordinator write its record again after others have aborted it.",
                  "Commit Is Final"},
    MutationEntry{"commit_unproven", "Commits without checking that its pipelined writes were replicated.",
                  "All Intents Or None"},
};

}  // namespace netsplit::cockroach
