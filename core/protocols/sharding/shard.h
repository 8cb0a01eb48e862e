#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/options.h"
#include "core/contracts/update_log.h"
#include "core/protocols/sharding/messages.h"
#include "core/sim/role.h"

// One of the stores that a key space is shared out among. Each part of it has one owner at a time. A part changes hands while it is
// in use, as in Redis Cluster, MongoDB and Slicer (Adya and others, "Slicer: auto-sharding for datacenter applications", OSDI 2016):
// its keys are copied bit by bit, those that are written meanwhile again, and for the last of them the owner answers nobody. First its
// own disk says that it gives the part away, then it says so to the new owner; and since a client may ask again, which requests were
// done moves as well.
// Simplified: a shard is one machine, not a group of replicas, so that what it has is away while it is down; the last request of each
// session is remembered for good.
namespace netsplit::sharding {

struct ShardConfig {
  enum class Mutation : std::uint8_t { none, trust_router, drop_late_writes, forget_requests, give_before_sync };
  Duration report = ms(1000);
  Duration retry = ms(200);
  Duration key_cost{};
  Mutation mutation = Mutation::none;
  void options(Options& o);
  bool operator==(const ShardConfig&) const = default;
};

/// A part of the key space with all that is in it.
struct Holding {
  Range range;
  Epoch epoch = 1;
  kv::Map data;
  kv::Map done;  ///< by session: the request that it had done last, and its answer
  NodeId given_to = kNobody;
  bool operator==(const Holding&) const = default;
};

struct Shard {
  /// Emitted when it answers a request for a key that it has given away.
  struct AnsweredForNewOwner {
    static constexpr std::string_view kName = "sharding.answered_for_new_owner";
    std::string key;
    void describe(Describer& d) const { d.text("key", key); }
    bool operator==(const AnsweredForNewOwner&) const = default;
  };

  using Config = ShardConfig;
  /// A part that is on its way here.
  struct Arriving {
    Range range;
    Epoch epoch = 0;
    Time attempt{};
    std::uint32_t next = 0;  ///< the number of the copy that is missing
    kv::Map data;
    bool operator==(const Arriving&) const = default;
  };
  struct Disk {
    static constexpr std::string_view kName = "shard's disk";
    NodeId balancer = kNobody;  ///< of the store that it belongs to
    bool hashed = false;
    std::vector<Holding> parts;  ///< by their places
    std::vector<Arriving> arriving;
    std::vector<std::pair<std::string, Epoch>> taken;  ///< where parts began that came here, and their latest epochs
    std::uint64_t changes = 0;
    std::uint64_t turns = 0;  ///< of those, changes of what belongs to whom
    void describe(Describer& d) const { d.number("parts", as_number(parts.size())); }
    bool operator==(const Disk&) const = default;
  };
  /// A part that is on its way to another shard.
  struct Leaving {
    Range range;
    NodeId to = kNobody;
    std::int64_t batch = 0;
    Duration pause{};
    std::size_t bucket = 0;         ///< the keys of all buckets before this one were copied
    std::set<std::string> changed;  ///< and these were written afterwards
    Copy copy;                      ///< under way
    std::uint64_t after = 0;        ///< it may go out when the disk has this change
    bool operator==(const Leaving&) const = default;
  };
  struct Load {
    std::uint64_t asked = 0;
    std::vector<std::string> recent;  ///< some of the places that were asked for
    bool operator==(const Load&) const = default;
  };
  struct Unsaid {
    std::uint64_t after = 0;
    NodeId to = kNobody;
    Value message;
    bool operator==(const Unsaid&) const = default;
  };

  Config config;
  Disk disk;
  Saved<Disk> saved;
  std::vector<Unsaid> unsaid;
  std::map<std::uint32_t, Leaving> leaving;  ///< by number, for their timers
  std::uint32_t last_move = 0;
  std::map<std::string, Load> loads;  ///< by where a part begins
  std::uint64_t answered = 0;
  std::uint64_t refused = 0;  ///< what did not belong here
  std::uint64_t keys_given = 0;

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  bool operator==(const Shard&) const = default;

  std::uint64_t keys() const;

 private:
  // shard.cpp
  void begin(NodeId from, const Begin& m, Outbox& out);
  void on_ask(NodeId from, const Ask& ask, Outbox& out);
  void read(NodeId from, const Holding& part, const Ask& ask, Outbox& out);
  void write(NodeId from, Holding& part, const Ask& ask, Outbox& out);
  void on_find(NodeId from, const Find& m, Outbox& out) const;
  void count(const Holding& part, std::string place);
  void changed(bool of_owners, Outbox& out);
  void say(NodeId to, Value message, Outbox& out);
  void written(Outbox& out);
  void report(bool counted, Outbox& out);
  // moving.cpp
  std::map<std::uint32_t, Leaving>::iterator move_of(const Range& range);
  void on_move(const Move& m, Outbox& out);
  void give(const Holding& part, NodeId to, std::int64_t batch, Duration pause, Outbox& out);
  void copy_on(std::uint32_t move, Outbox& out);
  void fill(Leaving& l, const Holding& part) const;
  void send_copy(const Leaving& l, Outbox& out) const;
  void on_copied(NodeId from, const Copied& m, Outbox& out);
  void given(std::uint32_t move, Outbox& out);
  void on_copy(NodeId from, const Copy& m, Outbox& out);
  void take(const Copy& last, kv::Map data, Outbox& out);
  void on_call_off(const CallOff& m, Outbox& out);
  void on_reshape(const Reshape& m, Outbox& out);
  void cut(std::size_t part, const std::string& at);
  void join(std::size_t part);
};

/// The part that a place lies in; null where there is none.
const Holding* holding_at(const std::vector<Holding>& parts, std::string_view place);

}  // namespace netsplit::sharding
