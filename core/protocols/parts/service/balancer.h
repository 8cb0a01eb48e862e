#pragma once
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "core/base/append_log.h"
#include "core/contracts/hash_ring.h"
#include "core/protocols/parts/service/policy.h"
#include "core/protocols/parts/service/priorities.h"
#include "core/sim/outbox.h"

namespace netsplit::service {

/// Places of servers by hash, where it is no ring: a table in which each server has as many entries as any other, give or take
/// one (Eisenbud and others, "Maglev", NSDI 2016, section 3.4). That is at most 1 % of a share as long as the table has a
/// hundred entries for each server, here up to 20 of them; the paper's has 65537 entries.
inline constexpr std::size_t kMaglevEntries = 2039;  ///< a prime
AppendLog<std::uint16_t> maglev_table(std::span<const NodeId> servers);

/// Picks one of several servers for each call, and remembers how they do. A part of whoever calls them.
struct Balancer {
  /// What its health checks say, where somebody makes some.
  struct Health {
    std::uint32_t asked = 0;     ///< number of the last one
    std::uint32_t answered = 0;  ///< and of the last that was answered
    std::uint32_t good = 0;      ///< in a row
    std::uint32_t bad = 0;       ///< in a row
    bool operator==(const Health&) const = default;
  };
  struct Server {
    NodeId node = kNobody;
    std::uint32_t weight = 1;
    std::uint32_t outstanding = 0;  ///< calls under way
    std::uint32_t failures = 0;     ///< in a row
    std::uint32_t ejections = 0;
    Time ejected_until{};
    Time since = -kLongest;  ///< when it came, or came back
    bool healthy = true;     ///< as health checks say
    bool draining = false;   ///< gets nothing new
    std::int64_t turn = 0;   ///< weighted: whose it is next
    Health health;
    std::uint64_t answered = 0;
    std::uint64_t failed = 0;
    std::uint64_t cancelled = 0;  ///< given up while they were under way
    std::uint32_t level = 0;      ///< of priority
    bool operator==(const Server&) const = default;
  };

  std::vector<Server> servers;
  std::uint32_t next = 0;  ///< round robin
  AppendLog<RingPoint> ring;
  AppendLog<std::uint16_t> maglev;
  std::uint64_t panics = 0;                  ///< picks made when too few were fit: anybody is better than nobody then
  Time seen{};                               ///< when it was used last
  std::vector<std::uint32_t> next_in_level;  ///< each priority level has its own round robin

  /// Knows of so many servers that there are; who they are it has to be told by `meet` before the first pick.
  void start(std::size_t count, Outbox& out);
  void meet(const BalancePolicy& policy, std::span<const NodeId> nodes);
  /// Others from now on. Who was there already keeps what is known of it.
  void replace(const BalancePolicy& policy, std::span<const NodeId> nodes, Outbox& out);
  /// Whether there is a server that it would call. With priorities, some may be there and none of them good enough.
  bool can_pick(const BalancePolicy& policy, Time now) const;
  /// The index of a server, other than `not_this` where there is another (in the level that is drawn). REQUIRES: can_pick.
  std::size_t pick(const BalancePolicy& policy, std::uint64_t key, Outbox& out, NodeId not_this = kNobody);
  void called(NodeId node) {
    if (Server* known = find(node)) ++known->outstanding;
  }
  void ended(const BalancePolicy& policy, NodeId node, bool failed, Time now);
  /// A call was given up while it was under way: that says neither that the server is well nor that it isn't.
  void cancelled(NodeId node);
  bool fit(const Server& s, Time now) const { return s.healthy && !s.draining && s.ejected_until <= now; }
  Server* find(NodeId node);
  /// With their shares of the calls. A draining server counts in none. REQUIRES: the policy has priorities.
  std::vector<PriorityLevel> levels(const BalancePolicy& policy, Time now) const;
  /// How unlike the servers' shares of the calls are: the standard deviation, in thousandths of the mean. To be read only.
  std::uint64_t spread_ppt() const;
  bool operator==(const Balancer&) const = default;
  void describe(Describer& d) const;
  void describe_levels(const BalancePolicy& policy, Describer& d) const;

 private:
  void build(const BalancePolicy& policy);
  std::size_t pick_by_priority(const BalancePolicy& policy, std::uint64_t key, Outbox& out, NodeId not_this);
  template <class Usable>
  std::size_t pick_gently(const BalancePolicy& policy, std::uint64_t key, Outbox& out, const Usable& good);
  template <class Usable>
  std::size_t pick_from(const BalancePolicy& policy, std::uint64_t key, Outbox& out, const Usable& usable);
};

}  // namespace netsplit::service
