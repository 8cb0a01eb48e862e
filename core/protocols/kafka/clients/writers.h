#pragma once
#include <span>
#include <vector>

#include "core/protocols/kafka/clients/publish_step.h"
#include "core/sim/role.h"

// The clients of a scenario that write to topics: producers, shops, consumers with an output or with dead letters, and request steps.
namespace netsplit::kafka {

/// The replication factor that Kafka's documentation recommends.
inline constexpr std::int64_t kUsualCopies = 3;

/// A client that writes, and the topic as its brokers create it.
struct TopicWriter {
  NodeId node = kNobody;
  ProducerSettings settings;
  NewTopic topic;
  NodeId broker = kNobody;  ///< one of its cluster
  std::int64_t brokers = 0;
  std::int64_t record_bytes = 0;
  PublishStep by_step = {};  ///< empty unless it is a request step
};
std::vector<TopicWriter> writers_in(std::span<const Role> roles);

/// The longest linger.ms that needs no explanation. `step` is null unless the producer is a request step's.
Duration ordinary_linger(const service::Step* step);

/// Whether the topic has several replicas, and takes no write with acks=all while one of them is missing.
inline bool needs_all_replicas(const NewTopic& topic) {
  return topic.replication_factor > 1 && topic.config.min_insync_replicas >= topic.replication_factor;
}

}  // namespace netsplit::kafka
