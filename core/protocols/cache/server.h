#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "core/base/derived.h"
#include "core/protocols/cache/entry_table.h"
#include "core/protocols/cache/messages.h"
#include "core/sim/role.h"

// An in-memory cache like Redis without persistence, or Memcached: GET, SET with a time to live, DEL and FLUSHALL.
// Simplified: the capacity counts entries and not bytes, LRU is exact and not sampled, and there are no replicas.
namespace netsplit::cache {

enum class Eviction : std::uint8_t { lru, random, noeviction };
enum class Mutation : std::uint8_t { none, renew_on_hit, ignore_delete };

inline constexpr std::int64_t kMostWarmKeys = 100'000;

/// The entries that one reading step would have stored.
struct WarmSet {
  std::vector<NodeId> servers;
  std::string key_prefix;
  Duration ttl{};
  std::uint32_t bytes = 0;
  Provenance::Kind kind = Provenance::Kind::unversioned;
  bool operator==(const WarmSet&) const = default;
};

struct ServerConfig {
  std::int64_t capacity = 100'000;
  Eviction eviction = Eviction::lru;
  Duration work = us(25);
  std::int64_t warm_keys = 0;
  Duration max_staleness = 5s;
  Mutation mutation = Mutation::none;
  // Set by complete_servers (setup.h).
  std::vector<WarmSet> warm_sets;  ///< The first start uses them up, so a restart finds none.
  bool fronts_store = false;       ///< Some step caches what it reads from a store, so its entries can be stale.
  void options(Options& o);
  bool operator==(const ServerConfig&) const = default;
};

struct Server {
  using Config = ServerConfig;
  enum class Emptied : std::uint8_t { never, at_start, by_flush };
  static constexpr std::int64_t kAllHits = 1'000'000;

  Config config;
  EntryTable entries;
  bool started = false;
  Emptied emptied = Emptied::never;
  Time emptied_at{};                  ///< On its monotonic clock.
  std::int64_t recent_hit_ratio = 0;  ///< Of kAllHits; a moving average over some hundred lookups.
  std::uint64_t hits = 0;
  std::uint64_t misses = 0;
  std::uint64_t evictions = 0;
  std::uint64_t expirations = 0;
  std::uint64_t refused = 0;
  Derived<std::uint64_t> deletions;

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer, Outbox&) {}
  void describe(Describer& d) const;
  bool is_full() const { return entries.size() >= static_cast<std::size_t>(config.capacity); }
  void reconfigured(const Config& old, Outbox& out);
  bool operator==(const Server&) const = default;

 private:
  void warm_up(const WarmSet& warm, Outbox& out);
  void empty(Emptied why, Outbox& out);
  void begin_command(Outbox& out);
  void on_get(NodeId from, const Get& get, Outbox& out);
  void on_delete(NodeId from, const Delete& del, Outbox& out);
  void evict(Outbox& out);
  bool store(const Set& set, Outbox& out);
};

}  // namespace netsplit::cache
