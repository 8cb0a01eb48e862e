#pragma once
#include <string>
#include <vector>

#include "core/base/options.h"
#include "core/protocols/kafka/storage/replica.h"
#include "core/protocols/kafka/transaction_messages.h"

// The parts of a broker's state that have no rules of their own.
namespace netsplit::kafka {

/// An operator's request: the process ends, and the machine stays up. Unlike in a crash, the page cache lives on, and whoever has a
/// connection learns at once that it is gone.
struct StopBroker {
  static constexpr std::string_view kName = "stop broker";
  bool kill = false;
  Duration downtime = 5s;
  void options(Options& o);
  void describe(Describer& d) const { d.text("signal", kill ? "kill" : "term"); }
  bool operator==(const StopBroker&) const = default;
};

struct BrokerDisk {
  static constexpr std::string_view kName = "log segments";
  std::vector<Log> logs;            ///< by partition
  BrokerEpoch clean_epoch = kNone;  ///< in which it last shut down with everything on disk
  std::uint64_t cluster = 0;
  Derived<Value> names;  ///< an Image, by which descriptions name the logs, as their directories do
  void describe(Describer& d) const;
  bool operator==(const BrokerDisk&) const = default;
};

/// Writes of the disk, counted.
struct Flushes {
  std::uint32_t asked = 0;
  std::uint32_t done = 0;
  Time due = kForever;  ///< the next one
  bool operator==(const Flushes&) const = default;
};

struct ControllerLink {
  std::uint64_t incarnation = 0;
  BrokerEpoch epoch = kNone;     ///< once the metadata has its registration
  std::uint32_t controller = 0;  ///< which one it tries
  std::uint32_t refusals = 0;    ///< in a row
  Time quiet_until{};
  Time next_heartbeat{};
  bool has_proposals = false;
  std::vector<std::string> wanted;  ///< topics that don't exist yet
  Time create_after{};
  Time waits_for_all{};  ///< until then topics are created only with all brokers there
  bool operator==(const ControllerLink&) const = default;
};

/// Requests that wait, in what Kafka calls the purgatory.
struct DelayedProduce {
  Caller caller;
  ProduceResponse response;
  std::vector<Offset> ends;  ///< for each part, what it waits for; kNone: it is settled
  bool to_all = true;        ///< for the high watermark, and not for the leader's own disk
  Time deadline{};
  bool operator==(const DelayedProduce&) const = default;
};
struct DelayedFetch {
  Caller caller;
  Value request;
  Time deadline{};
  bool operator==(const DelayedFetch&) const = default;
};
struct DelayedReply {
  Caller caller;
  Value response;
  PartitionId home = 0;
  Offset end = 0;
  Time deadline{};
  bool operator==(const DelayedReply&) const = default;
};
/// A write that would begin a transaction in these partitions, while the coordinator is asked about it.
struct Unverified {
  Caller caller;
  Value request;
  std::uint32_t serial = 0;
  ProducerId producer = kNone;
  std::vector<std::pair<PartitionId, Offset>>
      markers;  ///< the producer's latest in each: another one makes the answer stale
  bool operator==(const Unverified&) const = default;
};

/// When each periodic task is due.
struct Chores {
  Time isr{};
  Time retention{};
  Time cleaner{};
  Time offsets{};
  Time transactions{};
  bool operator==(const Chores&) const = default;
};

/// Records, since the process began.
struct BrokerCounts {
  std::int64_t appended = 0;
  std::int64_t duplicates = 0;
  std::int64_t truncated = 0;
  std::int64_t expired = 0;
  std::int64_t compacted = 0;
  bool operator==(const BrokerCounts&) const = default;
};

}  // namespace netsplit::kafka
