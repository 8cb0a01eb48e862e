#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/protocols/kafka/messages.h"
#include "core/protocols/kafka/storage/log.h"

// What a broker has in memory for a partition, and the leader's rules for the ISR and the high watermark (Kafka: Partition).
namespace netsplit::kafka {

struct Replica {
  struct Follower {
    NodeId id = kNobody;
    BrokerEpoch broker_epoch = kNone;
    Offset end = kNone;
    Time caught_up = -kLongest;  ///< when the leader's log was no longer than what it has now
    Time fetched{};
    Offset leader_end = kNone;  ///< at that fetch
    bool is_caught_up(Offset log_end, Time now, Duration lag) const { return end == log_end || now - caught_up <= lag; }
    bool operator==(const Follower&) const = default;
  };
  /// Records from this offset on wait for that write of the disk.
  struct Unflushed {
    std::uint32_t write = 0;
    Offset from = 0;
    bool operator==(const Unflushed&) const = default;
  };

  PartitionState state{.leader_epoch = kNone, .partition_epoch = kNone};
  bool hosted = false;
  bool leads = false;
  std::int64_t since_flush = 0;  ///< records
  std::vector<Unflushed> unflushed;

  // As the leader.
  Offset epoch_start = 0;
  std::vector<Follower> followers;
  std::vector<NodeId> proposed;           ///< the ISR that the controller is asked for; empty: none
  std::map<std::string, Offset> readers;  ///< where each group fetched last; for watchers only

  // As a follower.
  Time fetch_after{};
  bool compares = true;  ///< its fetches name their last epoch, as they always do unless a mutation says otherwise
  bool matched = false;  ///< the leader has accepted one in this epoch

  /// The state has changed, and names this broker. `anew`: in another leader epoch.
  void lead(NodeId self, bool anew, Log& log, Time now);
  /// The log's end, but for what waits for the disk.
  Offset written(const Log& log) const {
    return unflushed.empty() ? log.end : std::min(log.end, unflushed.front().from);
  }
  /// True if it proposes to take that follower into the ISR.
  bool on_fetch(NodeId follower, BrokerEpoch epoch, Offset offset, const Log& log, const Image& image, Time now);
  /// True if it proposes an ISR without the followers that lag.
  bool shrink_isr(const Log& log, Time now, Duration lag);
  /// True if it has moved.
  bool advance_high_watermark(Log& log, const Image& image, Time now, Duration lag) const;
  /// Why a request that believes in this leader epoch is refused; none if it isn't.
  Error refuses(Epoch leader_epoch) const;
  bool operator==(const Replica&) const = default;
};

}  // namespace netsplit::kafka
