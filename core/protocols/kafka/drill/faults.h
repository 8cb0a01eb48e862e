#pragma once
#include <string_view>
#include <vector>

#include "core/protocols/drill.h"
#include "core/protocols/kafka/clients/consumer.h"
#include "core/protocols/kafka/clients/writers.h"

namespace netsplit::kafka {

/// The cluster of the first writer, and its clients. Valid as long as the roles are.
struct DrilledCluster {
  std::vector<TopicWriter> writers;
  const BrokerConfig* brokers = nullptr;  ///< null if nobody writes, as the next
  const ControllerConfig* controllers = nullptr;
  std::vector<NodeId> readers;  ///< the first consumer of each group
};
DrilledCluster drilled_cluster(const World& world);
/// The zones of the brokers, each once.
std::vector<std::string> zones_of_brokers(const DrilledCluster& cluster, const World& world);

// Kinds of faults that are judged in their own way.
inline constexpr std::string_view kLostAnswers = "lose a leader's answers";
inline constexpr std::string_view kAloneAndKilled = "kill a leader that is alone";
inline constexpr std::string_view kAloneWithoutPower = "cut the power of a leader that is alone";
inline constexpr std::string_view kLostZone = "lose a zone";
inline constexpr std::string_view kLostController = "lose a controller";
inline constexpr std::string_view kRecordBurst = "send a burst of records";
inline constexpr std::string_view kLostConsumer = "crash or stall a consumer";

/// A drill waits no longer for a follower to leave the ISR, or for a poll to end.
inline constexpr Duration kLongestDrillWait = std::chrono::minutes{20};

/// Whether the user has said how long a record takes.
bool has_stated_processing(const DrillSubject& subject);
void list_drill_faults(const DrillSubject& subject, std::vector<DrillFault>& faults);

}  // namespace netsplit::kafka
