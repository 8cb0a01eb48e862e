#pragma once
#include <array>

#include "core/contracts/cure.h"

// What people set when Kafka has lost, repeated or skipped a record. A topic that has a value of its own keeps it.
namespace netsplit::kafka {

inline constexpr std::array kCures{
    CureEntry{"kafka.producer", "acks=all", "a record waits for the followers", {{{"acks", "all"}}}},
    CureEntry{"kafka.producer",
              "an idempotent producer",
              "at most five requests are in flight",
              {{{"enable.idempotence", "true"}}}},
    CureEntry{"kafka.broker",
              "three copies, two of them in sync",
              "three times the disk, and no writes while two brokers are away",
              {{{"default.replication.factor", "+3"}, {"min.insync.replicas", "+2"}}}},
    CureEntry{"kafka.broker",
              "no unclean elections",
              "a partition waits until a replica that was in sync is back",
              {{{"unclean.leader.election.enable", "false"}}}},
    CureEntry{"kafka.broker",
              "a flush after each record",
              "each batch waits for the disk",
              {{{"log.flush.interval.messages", "1"}}}},
    CureEntry{"kafka.consumer",
              "auto.offset.reset=earliest",
              "a group without offsets processes the whole log again",
              {{{"auto.offset.reset", "earliest"}}}},
    CureEntry{"kafka.consumer",
              "a commit after the records of each poll",
              "each poll waits for the coordinator",
              {{{"enable.auto.commit", "false"}, {"commit", "after"}}}},
    CureEntry{"kafka.consumer",
              "isolation.level=read_committed",
              "an open transaction holds up the consumers",
              {{{"isolation.level", "read_committed"}}}},
};

}  // namespace netsplit::kafka
