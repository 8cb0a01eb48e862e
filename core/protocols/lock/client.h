#pragma once
#include <cstdint>

#include "core/base/options.h"
#include "core/protocols/lock/messages.h"
#include "core/sim/role.h"

namespace netsplit::lock {

/// What a client does about its lease while it has the lock.
struct Keeping {
  Duration renew{};
  bool believes = false;
  bool operator==(const Keeping&) const = default;
};

struct ClientConfig {
  NodeId lock = kNobody;
  NodeId store = kNobody;
  Distribution pause = Distribution::uniform(ms(100), ms(300));
  Duration thinking = ms(200);
  Duration saving = ms(50);
  Duration retry = ms(100);
  Duration start{};
  Duration stop = kLongest;
  Keeping keeping{};
  void options(Options& o);
  bool operator==(const ClientConfig&) const = default;
};

struct Renewals {
  std::uint64_t had = 0;
  std::uint64_t failed = 0;  ///< the lock was lost
  bool operator==(const Renewals&) const = default;
};

/// Adds a line to the page, again and again: takes the lock, reads, thinks, writes the whole page back, and releases the lock. It
/// looks at its lease before it prepares the write, and not once more when that is ready: one can't look at the clock and send at
/// the same moment. Work that takes longer than a lease needs one that is renewed meanwhile. Some programs stop when that fails, as
/// those are meant to that use etcd's sessions (`Done`) or ZooKeeper's (`Expired`). Others never look: the watchdog of Redisson
/// renews a lock for whoever has it, and says nothing to them when it no longer can.
struct Client {
  using Config = ClientConfig;
  enum class Stage : std::uint8_t { resting, asking, reading, thinking, saving, writing };

  Config config;
  Stage stage = Stage::resting;
  std::uint32_t attempt = 0;
  bool turned_down = false;  ///< this attempt, as somebody else has the lock
  Time asked_at{};           ///< for the first time in this attempt, on its own clock, which never jumps
  std::uint64_t token = 0;
  Time lease_until{};
  Text text;                   ///< as it has read it, and then with a line more
  std::uint64_t written = 0;   ///< lines that it was told are on the page
  std::uint64_t refused = 0;   ///< by a fence
  std::uint64_t given_up = 0;  ///< it noticed in time that its lease was over
  Renewals renewals{};

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  bool operator==(const Client&) const = default;

  bool has_lock() const { return stage >= Stage::reading; }

 private:
  void try_for_lock(Outbox& out);
  void ask(Outbox& out);
  void retransmit(Outbox& out);
  void work(Stage next, Outbox& out);
  void begin_work(Duration lease, Outbox& out);
  void renew(Outbox& out);
  void on_renewed(const Renewed& renewed, Outbox& out);
  void on_lost(const Lost& lost, Outbox& out);
  void watch_lease(Outbox& out);
  void look_at_lease(Outbox& out);
  void give_up(Outbox& out);
  void leave(Outbox& out);
  bool awaits(Stage s, std::uint64_t of) const { return stage == s && token == of; }
};

}  // namespace netsplit::lock
