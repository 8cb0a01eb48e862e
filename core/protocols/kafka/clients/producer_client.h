#pragma once
#include <map>
#include <optional>
#include <vector>

#include "core/protocols/kafka/cluster.h"
#include "core/protocols/kafka/transaction_messages.h"

// Kafka's producer library, which an application holds by value (Kafka: RecordAccumulator, Sender, TransactionManager). Records
// gather in a batch for each partition, and a request takes one batch of each partition that its broker leads. An idempotent
// producer numbers its batches, so that the leader knows a retry and refuses a gap (KIP-98).
namespace netsplit::kafka {

/// A batch from its first record to its acknowledgement, as an operation of the history.
struct Send {
  static constexpr std::string_view kName = "send";
  std::string partition;
  void describe(Describer& d) const { d.text("partition", partition); }
  bool operator==(const Send&) const = default;
};

struct ProducerClient {
  /// Without transactions it is `ready` from when it has an id.
  enum class Stage : std::uint8_t { needs_id, ready, open, ending, fenced };
  struct Pending {
    enum class State : std::uint8_t { waiting, in_flight, done };
    State state = State::waiting;
    std::uint64_t serial = 0;
    Batch filling;
    Value sealed;  ///< from its first attempt on
    OpId op = 0;
    Time created{};
    Time retry_at{};
    std::int64_t attempts = 0;
    bool maybe_written = false;
    const Batch& batch() const {
      const Batch* sent = sealed.as<Batch>();
      return sent ? *sent : filling;
    }
    bool operator==(const Pending&) const = default;
  };
  struct Queue {
    std::vector<Pending> batches;
    Epoch epoch = kNone;
    std::int32_t next_sequence = 0;
    bool established = false;  ///< the leader has a batch of this epoch, and so would notice a gap
    bool renumber = false;     ///< it has noticed one that no retry will fill
    bool operator==(const Queue&) const = default;
  };
  /// What the application's callback would be told.
  struct Result {
    PartitionId partition = 0;
    Value batch;
    bool ok = false;
    bool operator==(const Result&) const = default;
  };
  struct Sticky {
    std::uint32_t partition = 0;
    std::int64_t bytes = 0;
    bool operator==(const Sticky&) const = default;
  };

  ClientSettings common;
  ProducerSettings settings;
  Cluster cluster;
  Stage stage = Stage::needs_id;
  Transactor by;
  std::map<PartitionId, Queue> queues;
  std::map<PartitionId, Sticky> sticky;  ///< by a topic's first partition
  std::map<NodeId, Time> throttled;
  std::uint64_t serial = 0;
  std::int64_t buffered = 0;      ///< bytes
  bool flushing = false;          ///< set by the application: batches don't linger
  std::vector<Result> results;    ///< of this turn
  std::int64_t acknowledged = 0;  ///< records
  std::int64_t failed = 0;
  std::int64_t retried = 0;
  Error last_error = Error::none;
  std::int64_t failed_transactions = 0;  ///< since the last commit, without those that the application chose to abort

  // The transaction at hand.
  std::uint64_t transaction = 0;
  bool commits = false;  ///< while it ends: nothing has failed, and the application wants it
  bool doomed = false;
  bool used = false;  ///< the coordinator may know of it
  Partitions added;
  std::optional<OffsetCommit> offsets;
  std::vector<RecordEvent> written;
  Time ask_after{};
  std::optional<bool> outcome;  ///< of the last one, for the application to take: whether it surely committed

  // producer_client.cpp
  void start(const ClientSettings& client, const ProducerSettings& producer, Turn& turn);
  /// Whether send() would return at once. If not, it is seen to.
  bool can_send(std::string_view topic);
  /// `partition`: its number in the topic; kNone leaves it to the partitioner. Returns the partition of the last record.
  /// REQUIRES: can_send(topic).
  PartitionId send(std::string_view topic, Records records, std::int64_t bytes_each, std::int64_t partition,
                   Turn& turn);
  /// Fails all batches that have no outcome yet, because the process ends.
  void abort_all(Turn& turn);
  /// Nothing is without an outcome.
  bool is_idle() const { return buffered == 0; }
  /// At the beginning of each turn, with its message; with nothing when the deadline timer has fired. False if it isn't understood.
  bool receive(const Value& message, Turn& turn);
  /// At the end of each turn.
  void advance(Turn& turn);
  void describe(Describer& d) const;

  // producer_transactions.cpp
  /// REQUIRES: it is transactional, and `ready`.
  void begin_transaction();
  /// Sends what is left first. `positions` of a consumer commit with it. REQUIRES: it is `open`.
  void end_transaction(bool commit, std::optional<OffsetCommit> positions, Turn& turn);

  bool operator==(const ProducerClient&) const = default;

 private:
  void add(PartitionId id, Records records, std::int64_t bytes_each, Turn& turn);
  Pending* sendable(PartitionId id, Queue& queue, Turn& turn);
  void seal(Queue& queue, Pending& pending);
  bool drain(Turn& turn);
  void on_produced(const Ended& ended, Turn& turn);
  void on_part(PartitionId id, Pending& pending, Error error, Offset base, Turn& turn);
  void settle(PartitionId id, Pending& pending, Error error, Offset base, Turn& turn);
  void doom(Turn& turn);
  void advance_transaction(Turn& turn);
  void on_coordinator(const Ended& ended, Turn& turn);
  void conclude(bool committed, bool needs_epoch, Turn& turn);
};

}  // namespace netsplit::kafka
