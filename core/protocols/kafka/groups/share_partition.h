#pragma once
#include <map>
#include <string>
#include <vector>

#include "core/protocols/kafka/groups/share_messages.h"
#include "core/protocols/kafka/settings.h"
#include "core/protocols/kafka/storage/log.h"

// A partition as a queue (KIP-932; Kafka: SharePartition). Its leader lends records to the members of a share group, each under a
// lock that runs out. A record that is released, or whose lock has run out, is lent again, until it has been delivered too often.
// Simplified: the group's coordinator keeps the state, in __consumer_offsets; a write that fails is repeated, not rolled back.
namespace netsplit::kafka {

struct SharePartition {
  enum class Stage : std::uint8_t { reading, read, beginning, active };
  struct Slot {
    RecordState state = RecordState::available;
    std::uint8_t deliveries = 0;
    MemberId holder = 0;
    Time locked_until{};
    bool is_done() const { return state == RecordState::acknowledged || state == RecordState::archived; }
    bool operator==(const Slot&) const = default;
  };

  Epoch leader_epoch = kNone;
  Stage stage = Stage::reading;
  Offset start = kNone;        ///< all before is acknowledged or archived
  std::vector<Slot> slots;     ///< from `start` on, up to the last record that was delivered
  bool has_available = false;  ///< among the slots, perhaps
  Time next_expiry = kForever;
  std::uint64_t version = 0;  ///< counts the changes that have to outlive this leader
  std::uint64_t written = 0;
  bool asking = false;
  Time ask_after{};
  std::int64_t archived = 0;  ///< records that were rejected or delivered too often, under this leader

  Offset end() const { return start + std::ssize(slots); }
  void load(const ShareState& state);
  ShareState state(const std::string& group, PartitionId id) const;
  /// Whole batches, as in Kafka, so the last one may exceed both max_records and the limit of locks.
  void acquire(PartitionId id, const ShareFetch& m, const Log& log, const BrokerConfig& config,
               ShareFetchResponse& into, Turn& turn);
  /// False, and nothing changes, unless that member holds all these records.
  bool acknowledge(const ShareAcknowledge& m, const BrokerConfig& config, Turn& turn);
  /// Ends the locks that have run out, and passes what is done or has expired.
  void advance(const Log& log, const BrokerConfig& config, Turn& turn);
  bool operator==(const SharePartition&) const = default;

 private:
  void settle(Slot& slot, Acknowledgement how, const BrokerConfig& config, Turn& turn);
};

/// All that a broker has for share groups.
struct Shares {
  using Key = std::pair<std::string, PartitionId>;
  struct Waiting {
    Caller caller;
    Value request;
    Time deadline{};
    Epoch leader_epoch = kNone;  ///< an acknowledgement waits until this version of this epoch is written
    std::uint64_t version = 0;
    bool operator==(const Waiting&) const = default;
  };
  std::map<Key, SharePartition> partitions;
  std::vector<Waiting> waiting;  ///< who has waited longest is served first
  bool operator==(const Shares&) const = default;
};

/// Emitted by a broker when it locks a record for a member of a share group, or the member acknowledges the record.
struct ShareLockChanged {
  static constexpr std::string_view kName = "share lock changed";
  Shares::Key key;
  Epoch leader_epoch = kNone;
  Offset offset = 0;
  Records record;
  NodeId holder = kNobody;  ///< kNobody if the lock was released.
  Time at{};
  void describe(Describer& d) const {
    d.number("offset", offset);
    d.node("holder", holder);
  }
  bool operator==(const ShareLockChanged&) const = default;
};

/// Nothing where the log has a marker, or a gap that compaction or retention has left.
std::optional<Records> record_at(const Log& log, Offset offset);

}  // namespace netsplit::kafka
