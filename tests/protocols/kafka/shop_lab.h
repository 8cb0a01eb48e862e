#pragma once
#include <fmt/format.h>

#include "core/protocols/kafka/clients/consumer.h"
#include "tests/protocols/kafka/lab.h"
#include "tests/protocols/service/lab.h"

namespace netsplit::kafka::shop_lab {

using lab::after;
using lab::breaks;
using lab::broken;

/// One controller, one broker with these settings, and the other nodes.
inline World begin(const std::string& nodes, const std::string& faults = {}, std::uint64_t seed = 1,
                   const std::string& broker = R"("num.partitions": 1)") {
  return service::begin(
      fmt::format(R"({{"name": "k", "role": "kafka.controller"}},
      {{"name": "b", "role": "kafka.broker", "config": {{"offsets.topic.num.partitions": 1, "offsets.topic.replication.factor": 1,
       "transaction.state.log.num.partitions": 1, "transaction.state.log.replication.factor": 1,
       "transaction.state.log.min.isr": 1, "group.initial.rebalance.delay.ms": 0, {}}}}}, {})",
                  broker, nodes),
      R"("defaults": {"disk": {"sync": "5ms"}}, "network": {"default": {"latency": {"uniform": ["1ms", "5ms"]}}},
                           "faults": [)" +
          faults + "]",
      seed);
}
template <class R = Consumer>
const R& node(const World& world, std::string_view name) {
  return lab::role<R>(world, name);
}
inline std::string consumer(const std::string& name, const std::string& config) {
  return fmt::format(
      R"(, {{"name": "{0}", "role": "kafka.consumer", "config": {{"group.id": "{0}", "auto.offset.reset": "earliest",
      "session.timeout.ms": 6000, "heartbeat.interval.ms": 1000, {1}}}}})",
      name, config);
}
inline std::string tell(const char* at, const char* whom, const char* request) {
  return fmt::format(R"({{"at": "{}", "do": "tell", "node": "{}", "request": {{{}}}}})", at, whom, request);
}
inline std::string crash(std::int64_t at_ms, const char* whom) {
  return fmt::format(R"({{"at": "{}ms", "do": "crash", "node": "{}", "for": "1s"}})", at_ms, whom);
}

}  // namespace netsplit::kafka::shop_lab
