#pragma once
#include <string>
#include <vector>

#include "core/base/options.h"
#include "core/protocols/kafka/groups/assignors.h"
#include "core/protocols/kafka/messages.h"

// Kafka's settings, with its names and the defaults of version 4.1, but for share_record_locks: 4.1 has 2000.
namespace netsplit::kafka {

/// A setting in whole milliseconds, as Kafka has them.
void milliseconds(Options& o, std::string_view name, Duration& value, std::int64_t least, std::string_view doc);
/// The parts of "a, b".
std::vector<std::string> split_list(std::string_view text);
/// With the node's number in place of "{node}", so that several nodes can share a configuration.
std::string for_node(std::string id, NodeId node);

struct ControllerConfig {
  std::vector<NodeId> members;
  Duration election_timeout = 1s;
  Duration fetch_timeout = 2s;
  Duration broker_session_timeout = 9s;
  bool auto_leader_rebalance = true;
  std::int64_t imbalance_check_seconds = 300;
  std::int64_t elr_version = 1;
  std::int64_t transaction_version = 2;
  void options(Options& o);
  bool operator==(const ControllerConfig&) const = default;
};

enum class Mutation : std::uint8_t {
  none,
  truncate_to_high_watermark,
  one_epoch_lookup,
  trust_same_leader,
  ack_before_replication,
  read_beyond_high_watermark,
  forget_sequences,
  read_beyond_last_stable,
  no_fencing,
  lend_locked_records,
  pass_open_records,
};

struct BrokerConfig {
  std::vector<NodeId> members;
  std::vector<NodeId> servers;  ///< the controllers
  std::vector<NewTopic> topics;
  NewTopic usual;    ///< for topics that don't say otherwise
  std::string rack;  ///< empty: none
  bool auto_create_topics = true;
  Duration heartbeat_interval = 2s;
  Duration replica_lag_time_max = 30s;
  Duration replica_fetch_wait = ms(500);
  Duration replica_fetch_backoff = 1s;
  std::int64_t replica_fetch_bytes = 1'048'576;
  Duration replica_socket_timeout = 30s;
  Duration retention_check_interval = 300s;
  Duration cleaner_backoff = 15s;
  Duration writeback = 30s;
  std::int64_t producer_byte_rate = 0;
  std::int64_t consumer_byte_rate = 0;
  std::int64_t quota_windows = 11;
  std::int64_t offsets_partitions = 50;
  std::int64_t offsets_replication_factor = 3;
  std::int64_t offsets_retention_minutes = 10'080;
  Duration offsets_check_interval = 600s;
  Duration initial_rebalance_delay = 3s;
  Duration consumer_session_timeout = 45s;
  Duration consumer_heartbeat_interval = 5s;
  bool share_groups = false;
  Duration share_lock_duration = 30s;
  std::int64_t share_delivery_limit = 5;
  std::int64_t share_record_locks = 200;
  bool share_from_earliest = false;
  std::int64_t transaction_partitions = 50;
  std::int64_t transaction_replication_factor = 3;
  std::int64_t transaction_min_isr = 2;
  Duration transaction_max_timeout = 900s;
  Duration transaction_cleanup_interval = 10s;
  bool verify_transactions = true;
  Mutation mutation = Mutation::none;
  /// What a topic of this name is created as; nothing if it isn't.
  std::optional<NewTopic> topic(std::string_view name) const;
  void options(Options& o);
  bool operator==(const BrokerConfig&) const = default;
};

/// Of producers and consumers alike.
struct ClientSettings {
  std::vector<NodeId> servers;
  Duration request_timeout = 30s;
  Duration retry_backoff = ms(100);
  Duration retry_backoff_max = 1s;
  Duration metadata_max_age = 300s;
  /// After so many failures in a row, without jitter.
  Duration backoff(std::int64_t failures) const;
  void options(Options& o);
  bool operator==(const ClientSettings&) const = default;
};

struct ProducerSettings {
  Acks acks = Acks::all;
  bool enable_idempotence = true;
  bool insists = false;  ///< enable.idempotence=true was written out
  std::int64_t max_in_flight = 5;
  std::int64_t retries = 2'147'483'647;
  Duration delivery_timeout = 120s;
  Duration linger = ms(5);
  std::int64_t batch_size = 16'384;
  std::int64_t buffer_memory = 33'554'432;
  bool ignore_keys = false;
  std::string transactional_id;
  Duration transaction_timeout = 60s;
  /// Settings that conflict with it turn it off, unless it was asked for (KIP-679).
  bool idempotent() const { return enable_idempotence && acks == Acks::all && retries > 0; }
  bool transactional() const { return !transactional_id.empty(); }
  void options(Options& o);
  bool operator==(const ProducerSettings&) const = default;
};

enum class GroupProtocol : std::uint8_t { classic, consumer };

struct ConsumerSettings {
  enum class Reset : std::uint8_t { latest, earliest, none };
  std::string topics = "orders";
  std::string group;
  std::string instance;
  GroupProtocol protocol = GroupProtocol::classic;
  std::string strategy = "RangeAssignor,CooperativeStickyAssignor";
  Assignor remote_assignor = Assignor::sticky;
  Duration session_timeout = 45s;
  Duration heartbeat_interval = 3s;
  Duration max_poll_interval = 300s;
  std::int64_t max_poll_records = 500;
  bool auto_commit = true;
  Duration auto_commit_interval = 5s;
  Reset reset = Reset::latest;
  bool read_committed = false;
  std::int64_t fetch_min_bytes = 1;
  Duration fetch_wait = ms(500);
  std::int64_t partition_fetch_bytes = 1'048'576;
  /// Of `strategy`; none if it names one that isn't known.
  std::vector<Assignor> assignors() const;
  void options(Options& o);
  bool operator==(const ConsumerSettings&) const = default;
};

}  // namespace netsplit::kafka
