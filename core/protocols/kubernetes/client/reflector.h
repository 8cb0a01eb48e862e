#pragma once
#include <map>
#include <vector>

#include "core/base/options.h"
#include "core/protocols/kubernetes/messages.h"
#include "core/protocols/parts/deadlines.h"

// The asking end of a watch: list, then watch from there, and list again after 410 (client-go's reflector.go).
// Simplified: one watch carries all kinds in the order of their revisions. There is no retransmission: a gap ends the watch.
namespace netsplit::kubernetes {

struct ConnectionConfig {
  std::vector<NodeId> servers;
  Duration timeout = 10s;
  bool health_check = true;
  bool consistent_first_list = false;
  void options(Options& o);
  bool operator==(const ConnectionConfig&) const = default;
};

/// Which of several servers a client talks to. It stays with one until that fails it.
struct Connection {
  ConnectionConfig config;
  NodeId server = kNobody;
  Time heard{};

  /// REQUIRES: there are servers.
  void open(const ConnectionConfig& c, Outbox& out);
  /// That server has refused, or was silent for too long.
  void failed(NodeId which, bool silent, const Outbox& out);
  bool operator==(const Connection&) const = default;
};

struct Reflector {
  enum class Phase : std::uint8_t { off, backing_off, listing, opening, watching, pinging, gap };
  Filter filter;
  User user = User::controller;
  std::uint8_t lane = 0;
  Phase phase = Phase::off;
  bool must_list = true;
  std::uint64_t id = 0;  ///< of the list or watch under way
  NodeId server = kNobody;
  std::uint64_t server_incarnation = 0;
  Revision revision = 0;
  std::uint64_t next = 0;                ///< the number of the events that it waits for
  std::map<std::uint64_t, Value> early;  ///< that have overtaken them
  Time deadline = kForever;              ///< of this phase
  Time watch_ends{};
  std::int64_t failures = 0;
  Time failed_at{};
  std::int64_t lists = 0;
  DeadlineTimer deadline_timer;
  std::vector<Value> updates;  ///< each a Listed or a WatchEvents, in order: for its owner to take and `absorb`

  /// Goes by `filter`, `user` and `lane`.
  void start(Connection& connection, Outbox& out);
  /// False when it is no answer to a list or watch of this one.
  bool receive(const Value& message, Connection& connection, Outbox& out);
  bool timeout(Timer timer, Connection& connection, Outbox& out);
  /// Asks anew if the connection has moved, or its server has answered as another process than the one that was watched.
  void follow(Connection& connection, std::uint64_t incarnation, Outbox& out);
  bool operator==(const Reflector&) const = default;

  // For reflector.cpp.
  void ask(const Connection& connection, Outbox& out);
  void enter(Phase next_phase, Duration lasts, Outbox& out);
  void back_off(Outbox& out);
  void on_events(const Value& message, const Connection& connection, Outbox& out);
};

/// Applies one of a reflector's updates, and adds what that changes to `changes`.
void absorb(Cache& cache, const Value& update, std::vector<Change>& changes);

}  // namespace netsplit::kubernetes
