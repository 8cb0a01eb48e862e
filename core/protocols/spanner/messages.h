#pragma once
#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/value.h"
#include "core/protocols/spanner/rows.h"

// What drivers and leaders say to one another. A driver is the server that plays the client library for a transaction.
namespace netsplit::spanner {

/// What a message to a group begins with. A replica that cannot deal with it passes it on to its leader.
struct Route {
  GroupId group = 0;
  NodeId origin = kNobody;
  TxnId txn = 0;
  bool operator==(const Route&) const = default;
};
/// Null for a message that is not for a group.
const Route* route_of(const Value& message);

/// Names a transaction's stay in a lock table, so that it notices when it has lost its locks. 0: it has none there yet.
using Session = std::uint64_t;

struct Read {
  static constexpr std::string_view kName = "spanner.read";
  /// Movedir reads with `copy` (the next rows, without locks) and `rest` (under a lock, what changed after `since`).
  enum class Kind : std::uint8_t { locking, snapshot, copy, rest };
  Route route;
  Kind kind = Kind::locking;
  std::uint32_t step = 0;
  Span span;
  std::uint32_t moves = 0;  ///< of the directory, as far as the driver knows
  Time at{};                ///< the timestamp of a snapshot; else when the transaction was first tried
  Session session = 0;
  std::uint64_t since = 0;  ///< an index in the group's log
  void describe(Describer& d) const;
  bool operator==(const Read&) const = default;
};

/// From the driver to every group that the transaction has touched (section 4.2.1).
struct Commit {
  static constexpr std::string_view kName = "spanner.commit";
  Route route;
  Time age{};
  Session session = 0;
  GroupId coordinator = 0;
  std::vector<GroupId> participants = {};  ///< for the coordinator: all the others
  Time deadline{};  ///< no later timestamp prepares or commits it, so groups need not remember it for longer
  Changes changes = {};
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const;
  bool operator==(const Commit&) const = default;
};

/// From a participant to the coordinator: it has prepared, or it asks for an abort, which may come too late.
struct Vote {
  static constexpr std::string_view kName = "spanner.vote";
  Route route;
  GroupId participant = 0;
  NodeId driver = kNobody;
  Time deadline{};
  std::optional<Time> prepared = {};
  void describe(Describer& d) const;
  bool operator==(const Vote&) const = default;
};

struct Decision {
  static constexpr std::string_view kName = "spanner.decision";
  Route route;
  GroupId coordinator = 0;
  std::optional<Time> committed = {};
  void describe(Describer& d) const;
  bool operator==(const Decision&) const = default;
};

/// A participant has logged the commit.
struct Done {
  static constexpr std::string_view kName = "spanner.done";
  Route route;
  GroupId participant = 0;
  void describe(Describer& d) const;
  bool operator==(const Done&) const = default;
};

struct KeepAlive {
  static constexpr std::string_view kName = "spanner.keep_alive";
  Route route;
  bool alive = false;  ///< if not, its locks can go
  void describe(Describer& d) const;
  bool operator==(const KeepAlive&) const = default;
};

/// Rows for the group to which their directory will move.
struct Load {
  static constexpr std::string_view kName = "spanner.load";
  Route route;
  std::uint32_t step = 0;
  DirectoryId directory = 0;
  std::vector<History> rows;
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const { return 32 + bytes_of(rows); }
  bool operator==(const Load&) const = default;
};

/// From a group to a driver.
struct Answer {
  static constexpr std::string_view kName = "spanner.answer";
  enum class Kind : std::uint8_t { rows, moved, too_old, locks_lost, still_there, loaded, committed, aborted, unknown };
  Kind kind = Kind::rows;
  GroupId group = 0;
  TxnId txn = 0;
  std::uint32_t step = 0;
  DirectoryId directory = 0;
  Place place = {};
  bool leads = true;
  Session session = 0;
  Time at{};                ///< the commit timestamp
  std::uint64_t index = 0;  ///< how much of the log the rows reflect
  std::vector<database::Row> rows = {};
  std::vector<History> histories = {};
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const;
  bool operator==(const Answer&) const = default;
};

/// A leader that was deposed will not use its lease again.
struct LeaseReleased {
  static constexpr std::string_view kName = "spanner.lease_released";
  GroupId group = 0;
  std::uint64_t lease = 0;
  Time s_max{};
  void describe(Describer& d) const;
  bool operator==(const LeaseReleased&) const = default;
};

/// To all members: don't make me a leader.
struct Draining {
  static constexpr std::string_view kName = "spanner.draining";
  void describe(Describer&) const {}
  bool operator==(const Draining&) const = default;
};

}  // namespace netsplit::spanner
