#pragma once
#include <array>

#include "core/contracts/mutation.h"
#include "core/protocols/cross_shard/claims.h"

// Switches that break the code on purpose, in the order of their enum.
namespace netsplit::cross_shard {

inline constexpr std::array kGatewayMutations{
    MutationEntry{"unlock_without_record",
                  "Rolls back an old lock without first aborting its transaction in the record.", kAllOrNone.name},
    MutationEntry{"decide_by_put", "Writes \"committed\" into the record, whatever it says by then.",
                  kOneRecordedDecision.name},
    MutationEntry{"prepare_by_put", "Writes its lock into a row, whatever the row holds by then.", kOneSuccessor.name},
    MutationEntry{"reuse_record_early",
                  "Uses a record again while the transaction that committed in it still has locks.", kAllOrNone.name},
    MutationEntry{"skip_validation", "Commits without checking that the rows that it only read are unchanged.",
                  "Serializability"},
    MutationEntry{"skip_index_validation", "Checks the rows that a scan found, but not whether there are new ones.",
                  "Serializability"},
};

}  // namespace netsplit::cross_shard
