#pragma once
#include <vector>

#include "core/protocols/kafka/consumer_client.h"
#include "core/protocols/kafka/producer_client.h"

namespace netsplit::kafka {

/// An operator's request: the process finishes what it has, closes its consumer, and starts again.
struct Redeploy {
  static constexpr std::string_view kName = "redeploy";
  Duration downtime = 2s;
  void options(Options& o);
  void describe(Describer& d) const { d.duration("for", downtime); }
  bool operator==(const Redeploy&) const = default;
};

struct ConsumerConfig {
  enum class Commit : std::uint8_t { after, before, never };
  ClientSettings client;
  ConsumerSettings consumer;
  ProducerSettings producer;
  Distribution processing = Distribution::constant(ms(1));
  Commit commit = Commit::after;
  std::string output;
  std::int64_t record_bytes = 100;
  Duration start{};
  bool in_transactions() const { return !output.empty() && producer.transactional(); }
  void options(Options& o);
  bool operator==(const ConsumerConfig&) const = default;
};

/// The usual loop of an application: poll, process each record, commit. With an output topic it writes a record there for each
/// that it reads, and with a transactional id it commits these and its offsets together, which is what Kafka means by exactly once.
struct Consumer {
  using Config = ConsumerConfig;
  enum class Stage : std::uint8_t {
    off,
    down,
    polling,
    committing_first,
    working,
    flushing,
    committing,
    closing,
    fenced
  };

  Config config;
  Stage stage = Stage::off;
  Time until{};  ///< of its time down, or of the record at hand
  std::optional<Redeploy> redeploy;
  ConsumerClient client;
  ProducerClient writer;
  Alarm alarm;
  std::vector<Polled> hand;        ///< what the last poll returned
  std::size_t next = 0;            ///< in the hand
  std::uint32_t done = 0;          ///< of those records
  std::int64_t failed_before = 0;  ///< the writer's count when the poll returned
  std::int64_t processed = 0;
  Happenings latest;

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  /// The first offset of that partition that it has not processed; kNone if it doesn't read it.
  Offset progress(PartitionId id) const;
  bool operator==(const Consumer&) const = default;

 private:
  bool is_up() const { return stage != Stage::off && stage != Stage::down && stage != Stage::fenced; }
  void finish(Turn& turn);
  bool step(Turn& turn);
  bool poll(Turn& turn);
  bool work(Turn& turn);
  bool flush(Turn& turn);
  void go_down(Stage to, Turn& turn);
};

}  // namespace netsplit::kafka
