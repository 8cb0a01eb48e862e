#pragma once
#include "core/protocols/kafka/properties/inputs.h"

namespace netsplit::kafka {

inline constexpr AssumptionKind kKafkaAssumptions[] = {
    {"kafka.version", "Other settings are the scenario's, or else the defaults of Kafka {} and of Java clients {}.",
     &check_version},
    {"brokers", "No file says how many brokers there are, so they are the scenario's.", &check_count_to<kMostServers>},
    {"zones", "The brokers have no zones. To try the loss of one, state how many there are.",
     &check_count_to<kMostServers>},
    {"process.time", "A consumer needs as long for a record as the scenario says.", &check_process_time},
    {"copies",
     "No file sets default.replication.factor, so each topic has one copy, and a power cut loses records whatever the "
     "clients set. If your topics have more, set it in a server.properties.",
     &check_count_to<kMostServers>, ReportLevel::warning},
    {"spring-profile", "The active Spring profile is {}.", &check_not_empty},
    {"scenario-load",
     "The nodes, the load and the faults are the scenario's. Other faults may break a claim that holds here."},
    {"even-zones", "Brokers and controllers are spread evenly over the zones."},
    {"rack-is-zone", "Each broker's broker.rack is its zone in the scenario. Those without a zone share a rack."},
    {"unique-ids", "Each node adds its number to {}, which must be unique."},
    {"last-file-counts", "The files differ in {}, and the last one counts.", nullptr, ReportLevel::warning},
    {"null-is-unset", "The value null means that a setting is not set, as in Kafka's logs."},
    {"variable-default", "The variable in {} has its default."},
    {"alike-topics", "The topic {} stands for those with the same copies and guarantees."},
    {"zookeeper-works", "Controllers stand in for ZooKeeper, whose own faults are not modelled."},
    {"librdkafka",
     "The client is librdkafka, with its defaults: no idempotence, and one record for each poll. Its settings for "
     "addresses, security, monitoring and speed are left out."},
    {"spring-defaults",
     "Only spring.kafka is read, and not what the application's code sets. A listener commits after its work, unless "
     "enable-auto-commit is true."},
    {"restarts-in-turn", "The PodDisruptionBudget is left out: brokers are restarted one at a time."},
    // The drill's.
    {"safe-brokers",
     "No file describes the brokers, so there are three, and the topic orders has three copies and "
     "min.insync.replicas=2.",
     nullptr, ReportLevel::warning},
    {"no-other-topics",
     "Only the topics named here are tried, and none that would be created later with the defaults."},
    {"failover-is-ordinary",
     "With Kafka's default timeouts, a failover stops a client for up to 47 s, and a dead consumer stops its "
     "partitions for up to 62 s. That counts as ordinary, as does any pause while a leader is alone."},
    {"one-failure",
     "Only one broker or zone fails at a time. When all in-sync replicas fail, records can be lost with any settings, "
     "above all with unclean.leader.election.enable=true."},
    {"lone-leader-survives",
     "Before Kafka 4.1 (KIP-966), a leader that is alone and then loses power loses acknowledged records even with "
     "min.insync.replicas=2. That is not counted as a finding."},
    {"at-least-once", "A consumer may process a record again after a fault, since delivery is at least once."},
    {"consumers-keep-up",
     "The load is the drill's own, so it does not judge whether the consumers keep up with yours."},
};

/// The rows that a line of a file can state, too, as in netsplit.brokers=5.
inline constexpr std::span<const AssumptionKind> kStatedInFiles = std::span(kKafkaAssumptions).first(4);

}  // namespace netsplit::kafka
