// All that the rest of the program knows of this family.
#include <array>

#include "core/protocols/family.h"
#include "core/protocols/kafka/broker.h"
#include "core/protocols/kafka/consumer.h"
#include "core/protocols/kafka/controller.h"
#include "core/protocols/kafka/monitor.h"
#include "core/protocols/kafka/mutations.h"
#include "core/protocols/kafka/problems.h"
#include "core/protocols/kafka/producer.h"
#include "core/protocols/kafka/watchers.h"

namespace netsplit::kafka {
namespace {

constexpr std::array kBrokerRequests{
    RequestEntry{"stop", "End the broker's process for a while. The machine stays up.", &make_request<StopBroker>},
};
constexpr std::array kControllerRequests{
    RequestEntry{"reassign", "Move a partition to other brokers.", &make_request<Reassign>},
    RequestEntry{"elect_leaders", "Hold elections for all partitions.", &make_request<ElectLeaders>},
};
constexpr std::array kProducerRequests{
    RequestEntry{"send", "Send further records.", &make_request<SendRecords>},
};
constexpr std::array kConsumerRequests{
    RequestEntry{"redeploy", "Close the consumer in good order, and start it again.", &make_request<Redeploy>},
};
constexpr std::array kConsumerAims{aim_entry<NoLag>()};

constexpr std::array kRoles{
    RoleEntry{.name = "kafka.broker",
              .doc = "Keeps replicas of partitions, and coordinates groups and transactions.",
              .glyph = "queue",
              .contract = "log",
              .draft = &make_draft<Broker>,
              .requests = kBrokerRequests,
              .mutations = kBrokerMutations,
              .monitors = &RecordMonitor::monitors,
              .asks = "kraft",
              .problem = &problem_of},
    RoleEntry{.name = "kafka.controller",
              .doc = "A voter of the KRaft quorum, which decides which broker leads which partition.",
              .glyph = "server",
              .contract = "kraft",
              .draft = &make_draft<Controller>,
              .requests = kControllerRequests,
              .monitors = &QuorumMonitor::monitors,
              .problem = &problem_of},
    RoleEntry{.name = "kafka.producer",
              .doc = "Sends numbered records to a topic.",
              .glyph = "client",
              .draft = &make_draft<Producer>,
              .requests = kProducerRequests,
              .asks = "log",
              .problem = &problem_of},
    RoleEntry{.name = "kafka.consumer",
              .doc = "Polls topics, alone or in a group, processes their records, and commits its offsets.",
              .glyph = "client",
              .draft = &make_draft<Consumer>,
              .requests = kConsumerRequests,
              .aims = kConsumerAims,
              .asks = "log",
              .problem = &problem_of},
};

constexpr std::array kTerms{
    term_of(kNoRecordLost),
    term_of(kWrittenOnce),
    term_of(kInOrderWithinAKey),
    term_of(kNoAbortedRead),
    term_of(kReadRecordsStay),
    term_of(kNoRecordSkipped),
    term_of(kProcessedOnce),
    term_of(kNoHangingTransaction),
    term_of(kReplicasMatch),
    term_of(kOneMetadataLog),
    term_of(kNoLag),
};

}  // namespace

const Family& family() {
  static constexpr Family kFamily{
      .title = "Kafka",
      .about = "whether a message can be lost, seen twice or read out of order, with your settings",
      .roles = kRoles,
      .terms = kTerms};
  return kFamily;
}

}  // namespace netsplit::kafka
