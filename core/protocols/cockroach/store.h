#pragma once
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/base/append_log.h"
#include "core/base/cow.h"
#include "core/protocols/cockroach/mvcc/evaluator.h"
#include "core/protocols/cockroach/range.h"

// A node's replicas, in memory and on its disk. Nearly every event finds one and writes it, so both take constant time.
namespace netsplit::cockroach {

/// What the holder of a lease keeps in memory.
struct Tenure {
  std::uint64_t sequence = 0;
  Timestamp expiration;
  Timestamp closed;
  std::optional<Evaluator> evaluator;  ///< none once the end of the lease is proposed
  std::set<Caller> callers;            ///< not answered yet
  std::uint64_t number = 0;            ///< of its last command
  std::vector<Value> pending;          ///< commands that are not applied yet
  std::size_t in_log = 0;              ///< so many of them were given to Raft in `term`
  raft::Term term = 0;
  std::uint64_t extension = 0;      ///< the number of the last command that extends it
  std::vector<std::string> sample;  ///< keys of recent requests
  std::uint64_t requests = 0;       ///< since `counted_from`
  Time counted_from{};
  Duration hot_for{};
  bool operator==(const Tenure&) const = default;
};

struct Range {
  raft::Core core;
  RangeState state;  ///< its id is 0 until a snapshot or a split has brought it
  Timestamp closed = kEarliest;
  std::optional<Tenure> tenure;
  bool operator==(const Range&) const = default;
};

/// The replicas that are open. Copies share those that neither has touched.
class RangeTable {
 public:
  /// Null unless it is open. Valid until it is closed.
  Range* find(RangeId id) { return has(id) ? &by_id_[id].write() : nullptr; }
  const Range* find(RangeId id) const { return has(id) ? &*by_id_[id] : nullptr; }
  /// At the beginning of an event: what it needs of a replica comes from the memory at once, and not piece by piece.
  void prefetch(RangeId id) const;
  /// In rising order.
  const std::vector<RangeId>& ids() const { return ids_; }
  /// REQUIRES: it is not open.
  Range& open(RangeId id);
  void close(RangeId id);

  void hash_into(Hasher& h) const;
  std::size_t footprint() const;
  bool operator==(const RangeTable&) const = default;

 private:
  bool has(RangeId id) const { return id < by_id_.size() && !by_id_[id].empty(); }
  std::vector<Cow<Range>> by_id_;
  std::vector<RangeId> ids_;
};

/// An image of the disk: what was written of each range, of which the last counts.
struct StoreDisk {
  static constexpr std::string_view kName = "cockroach.store";
  struct Write {
    RangeId range = 0;
    raft::Disk disk;
    bool operator==(const Write&) const = default;
  };
  AppendLog<Write> writes;
  std::uint32_t ids_reserved = 0;  ///< 0 on a new disk
  void describe(Describer& d) const { d.number("range ids reserved", ids_reserved); }
  bool operator==(const StoreDisk&) const = default;
};

/// The next image, with an index. Nothing of a range is ever taken out but by a later write of it.
struct DiskWriter {
  StoreDisk image;
  std::vector<std::uint32_t> last;  ///< by range: one more than the place of its last write, or 0
  std::uint32_t ranges = 0;

  void start(const StoreDisk& found);
  /// Null if nothing of it was ever written. Valid until the next `put`.
  const raft::Disk* find(RangeId id) const;
  void put(RangeId id, const raft::Disk& disk);
  bool operator==(const DiskWriter&) const = default;
};

}  // namespace netsplit::cockroach
