#pragma once
#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/value.h"

// The words of Kafka: records, the batches in which they travel and lie in logs, and errors by the names of its protocol.
namespace netsplit::kafka {

using Offset = std::int64_t;
using Epoch = std::int32_t;
using BrokerEpoch = std::int64_t;
using ProducerId = std::int64_t;
using PartitionId = std::uint32_t;  ///< counted through all topics, in the order of their creation
using Partitions = std::vector<PartitionId>;
inline constexpr std::int32_t kNone = -1;  ///< no offset, epoch or producer
inline constexpr std::uint32_t kNoKey = 0xffffffff;
inline constexpr std::string_view kOffsetsTopic = "__consumer_offsets";
inline constexpr std::string_view kTransactionsTopic = "__transaction_state";

enum class Error : std::uint8_t {
  none,
  network_exception,
  request_timed_out,
  not_leader_or_follower,
  fenced_leader_epoch,
  unknown_leader_epoch,
  offset_out_of_range,
  offset_not_available,
  not_enough_replicas,
  not_enough_replicas_after_append,
  out_of_order_sequence_number,
  invalid_producer_epoch,
  producer_fenced,
  invalid_txn_state,
  concurrent_transactions,
  transaction_coordinator_fenced,
  coordinator_not_available,
  not_coordinator,
  rebalance_in_progress,
  illegal_generation,
  unknown_member_id,
  fenced_instance_id,
  unreleased_instance_id,
  fenced_member_epoch,
  stale_member_epoch,
  inconsistent_group_protocol,
  unstable_offset_commit,
  not_controller,
  duplicate_broker_registration,
  stale_broker_epoch,
  invalid_record_state,
};
/// "NOT_ENOUGH_REPLICAS".
std::string_view name_of(Error error);
/// The coordinator is somebody else, or can't be reached: the same request may be made again.
constexpr bool coordinator_moved(Error e) {
  return e == Error::network_exception || e == Error::not_coordinator || e == Error::coordinator_not_available;
}

/// Records in a row that differ only in their numbers, so that a busy producer costs memory by the batch. Origin, life and number
/// name a record; what a processor makes of it has the same name in its output topic.
struct Records {
  enum class Kind : std::uint8_t { value, tombstone, poison };
  std::uint32_t number = 0;  ///< of the first
  std::uint32_t count = 1;
  std::uint32_t key = kNoKey;
  std::uint32_t delta = 0;  ///< from the first offset of their batch
  std::uint32_t life = 0;   ///< of their origin, which counts anew after a restart
  NodeId origin = kNobody;
  std::uint8_t format = 1;  ///< the version of the event's schema
  Kind kind = Kind::value;
  std::uint32_t cents = 0;  ///< of an order, whose customer is the origin; 0 for any other record

  std::uint64_t source() const { return std::uint64_t{static_cast<std::uint16_t>(origin)} << 32 | life; }
  /// `n` of them, after the first `skip`.
  Records part(std::uint32_t skip, std::uint32_t n) const {
    return {number + skip, n, key, delta + skip, life, origin, format, kind, cents};
  }
  bool operator==(const Records&) const = default;
};
/// "k3".
std::string key_name(std::uint32_t key);

/// A record batch (documentation, "Message format"). All replicas share one.
struct Batch {
  static constexpr std::string_view kName = "record batch";
  static constexpr std::uint32_t kHeaderBytes = 61;
  enum class Kind : std::uint8_t { records, commit, abort, state };
  Kind kind = Kind::records;
  Epoch producer_epoch = kNone;
  ProducerId producer = kNone;
  std::int32_t sequence = kNone;
  Epoch coordinator_epoch = kNone;  ///< of a marker
  std::uint32_t count = 0;          ///< offsets that it takes, also after compaction
  std::uint32_t bytes = kHeaderBytes;
  Time timestamp{};
  std::uint64_t transaction = 0;  ///< 0: of none. Only watchers tell one from another by it
  std::vector<Records> records;
  Value state;  ///< what a coordinator writes down

  bool is_marker() const { return kind == Kind::commit || kind == Kind::abort; }
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return bytes; }
  bool operator==(const Batch&) const = default;
};

/// A batch at its place in a log.
struct Stored {
  Offset base = 0;
  Epoch leader_epoch = 0;
  std::uint32_t count = 0;
  Value value;
  Offset end() const { return base + count; }
  const Batch& batch() const { return *value.as<Batch>(); }
  bool operator==(const Stored&) const = default;
};

struct EpochEnd {
  Epoch epoch = kNone;
  Offset end = kNone;
  bool operator==(const EpochEnd&) const = default;
};

/// What a producer wrote from `first` up to the marker at `last` does not count.
struct Aborted {
  ProducerId producer = kNone;
  Offset first = 0;
  Offset last = 0;
  Offset stable = 0;  ///< no transaction that ends later has begun before this
  bool covers(const Stored& s) const { return s.batch().producer == producer && first <= s.base && s.base < last; }
  bool operator==(const Aborted&) const = default;
};

template <class T>
bool has(const std::vector<T>& all, const T& one) {
  return std::find(all.begin(), all.end(), one) != all.end();
}

}  // namespace netsplit::kafka
