#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "core/protocols/cockroach/interfaces.h"
#include "core/protocols/cockroach/mvcc/lazy_data.h"
#include "core/protocols/parts/raft/core.h"

// What the replicas of a range agree on, and the entries of its Raft log (Taft et al., SIGMOD 2020, 2.1.3, 2.2 and 4.1).
// Simplified: a split or a merge is no transaction over range descriptors. A split is one entry. A merge is two: the right range
// freezes for good, and the left one takes its state in.
namespace netsplit::cockroach {

/// Every log begins behind a snapshot, so that a replica that has nothing is sent one.
inline constexpr raft::Index kFirstIndex = 10;

struct Lease {
  NodeId holder = kNobody;
  Time life{};  ///< when its holder started: after a restart it no longer knows what it has served
  std::uint64_t sequence = 0;
  Timestamp start = kEarliest;
  Timestamp expiration = kEarliest;
  bool operator==(const Lease&) const = default;
};

/// Where a range is, as somebody once knew it.
struct Descriptor {
  RangeId id = 0;
  Span span;
  std::uint32_t generation = 0;  ///< of a key's range, it rises with each split and merge
  raft::Index changed = 0;       ///< the entry that made it so
  NodeId leaseholder = kNobody;
  std::vector<NodeId> voters;
  std::vector<NodeId> non_voters;

  bool has(NodeId node) const;
  /// REQUIRES: they have a key in common.
  bool newer_than(const Descriptor& o) const;
  bool operator==(const Descriptor&) const = default;
};

/// Emitted when a replica has applied a split or a merge.
struct RangeReshaped {
  static constexpr std::string_view kName = "cockroach.range_reshaped";
  bool split = false;
  raft::Index index = 0;  ///< in the log of the left range
  Descriptor left;        ///< as it is afterwards
  Descriptor right;       ///< the range that was split off or absorbed
  void describe(Describer& d) const { d.number("range", left.id); }
  bool operator==(const RangeReshaped&) const = default;
};

struct RangeState {
  static constexpr std::string_view kName = "cockroach.range";
  Descriptor where;
  RangeId right = 0;  ///< its neighbour: a key alone would not tell it from an earlier one that has been merged
  raft::Membership membership;
  std::string home;  ///< the region that it belongs in, or none
  Lease lease;
  std::uint64_t number = 0;  ///< of the last command under this lease (the lease applied index)
  Timestamp closed = kEarliest;
  Timestamp low_water = kEarliest;  ///< above all that was read or closed under earlier leases
  bool frozen = false;              ///< it waits to be merged
  LazyData data;
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const;
  bool operator==(const RangeState&) const = default;
};

/// The Raft leader asks for a lease that has expired.
struct RequestLease {
  static constexpr std::string_view kName = "cockroach.request_lease";
  Lease lease;
  void describe(Describer& d) const;
  bool operator==(const RequestLease&) const = default;
};

/// What a leaseholder proposes. It has no effect under another lease, or out of its turn.
struct RangeCommand {
  static constexpr std::string_view kName = "cockroach.command";
  std::uint64_t sequence = 0;
  std::uint64_t number = 0;
  Timestamp closed;
  Value what;                  ///< a RangeChange, or a batch of writes
  std::uint64_t checksum = 0;  ///< of the rest: it is hashed with each message that carries it
  static RangeCommand of(std::uint64_t sequence, std::uint64_t number, Timestamp closed, Value what);
  void hash_into(Hasher& h) const { h.add(checksum); }
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return 32 + what.bytes(); }
  bool operator==(const RangeCommand&) const = default;
};

struct RangeChange {
  static constexpr std::string_view kName = "cockroach.change";
  /// From `transfer` on, the lease ends with it.
  enum class Kind : std::uint8_t { extend, non_voters, home, transfer, split, freeze, merge };
  Kind kind = Kind::extend;
  Lease lease = {};  ///< the next one; of a split, the right range's
  Timestamp low_water = kEarliest;
  std::string text = {};  ///< the key of a split; a region
  RangeId right = 0;      ///< split
  std::vector<NodeId> nodes = {};
  Value frozen = {};  ///< merge: the right RangeState
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return 64 + frozen.bytes(); }
  bool operator==(const RangeChange&) const = default;
};

/// What an entry did.
struct Applied {
  const RangeCommand* command = nullptr;  ///< if it was one that counts
  const RangeChange* change = nullptr;
  Timestamp lowest_write = kLatest;
  Value split_off;  ///< the new RangeState
};
Applied apply_entry(RangeState& range, raft::Index index, const Value& entry, Mutation mutation);

/// "[k0010, k0020)"
std::string span_text(const Span& span);

}  // namespace netsplit::cockroach
