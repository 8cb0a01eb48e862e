#pragma once
#include <array>

#include "core/contracts/mutation.h"
#include "core/protocols/kafka/claims.h"
#include "core/protocols/kafka/groups/share_claims.h"

// Switches that break the code on purpose, in the order of their enum. The first three are rules that Kafka once had.
namespace netsplit::kafka {

inline constexpr std::array kBrokerMutations{
    MutationEntry{"truncate_to_high_watermark",
                  "A follower of a new leader cuts its log back to its own high watermark, as before KIP-101.",
                  kNoRecordLost.name},
    MutationEntry{"one_epoch_lookup", "A follower asks only once where its last epoch ends, as before KIP-279.",
                  kReplicasMatch.name},
    MutationEntry{"trust_same_leader",
                  "A follower doesn't compare logs when a new epoch has the leader that it knew (KAFKA-7164).",
                  kReplicasMatch.name},
    MutationEntry{"ack_before_replication", "Answers acks=all without waiting for the followers.", kNoRecordLost.name},
    MutationEntry{"read_beyond_high_watermark", "Gives consumers records that aren't committed.",
                  kReadRecordsStay.name},
    MutationEntry{"forget_sequences", "A new leader knows no producer's sequence numbers.", kWrittenOnce.name},
    MutationEntry{"read_beyond_last_stable", "Gives read_committed consumers records of open transactions.",
                  kNoAbortedRead.name},
    MutationEntry{"no_fencing", "Lets an old producer go on beside a new one with its transactional.id.",
                  kWrittenOnce.name},
    MutationEntry{"lend_locked_records", "Gives a member of a share group records that another one holds.",
                  kOneHolder.name},
    MutationEntry{"pass_open_records",
                  "Takes an acknowledgement in a share group for all earlier records too, like a committed offset.",
                  kNoRecordPassedOver.name},
};

}  // namespace netsplit::kafka
