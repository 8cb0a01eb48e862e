#pragma once
#include <array>
#include <cstdint>
#include <string_view>
#include <vector>

#include "core/base/describer.h"
#include "core/base/options.h"

namespace netsplit::primary_replica {

/// When a primary says that a write is done.
enum class Replication : std::uint8_t {
  asynchronous,      ///< when it is on its own disk
  semi_synchronous,  ///< when replicas have it too; but after a while without them it goes on alone
  synchronous,       ///< when replicas have it too, however long that takes
};
/// What a server does with writes that are not part of the new primary's log.
enum class Rejoin : std::uint8_t {
  rewind,   ///< takes them back (pg_rewind)
  discard,  ///< throws all its data away and copies the primary's
  manual,   ///< keeps them, and stays out until somebody decides
};
/// What a primary does after a restart with writes on its disk that no replica has confirmed.
enum class AfterRestart : std::uint8_t {
  wait,  ///< answers nobody until replicas have them, where it waits for replicas
  show,  ///< shows them at once, as PostgreSQL and MySQL do: a read may see what a failover takes back
};
/// Switches that break the algorithm on purpose; mutations.h says what catches them.
enum class Mutation : std::uint8_t {
  none,
  ack_before_sync,
  ack_before_confirmed,
  forget_epoch,
  ignore_lease,
  compare_positions,
};

struct Config {
  std::vector<NodeId> members;
  Replication replication = Replication::asynchronous;
  std::int64_t confirmations = 1;
  Duration semi_sync_timeout = ms(10'000);
  Duration heartbeat = ms(100);
  Duration patience = ms(1000);
  bool reads = true;
  Duration apply_delay{};
  Rejoin rejoin = Rejoin::rewind;
  Duration lease{};
  bool slots = true;
  std::int64_t keep = 1'000;
  std::int64_t slot_limit = 0;
  std::int64_t room = 0;
  std::int64_t max_sessions = 10'000;
  AfterRestart after_restart{};
  Mutation mutation = Mutation::none;
  void options(Options& o);
  bool operator==(const Config&) const = default;
};

/// What an operator may ask of a server.
struct RejoinNow {
  static constexpr std::string_view kName = "rejoin";
  void options(Options&) {}
  void describe(Describer&) const {}
  bool operator==(const RejoinNow&) const = default;
};
struct DropSlot {
  static constexpr std::string_view kName = "drop slot";
  NodeId replica = kNobody;
  void options(Options& o) { o.node("replica", replica, "The replica for which the log is no longer kept."); }
  void describe(Describer& d) const { d.node("replica", replica); }
  bool operator==(const DropSlot&) const = default;
};

}  // namespace netsplit::primary_replica
