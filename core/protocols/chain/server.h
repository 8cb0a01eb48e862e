#pragma once
#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/append_log.h"
#include "core/base/options.h"
#include "core/protocols/chain/events.h"
#include "core/sim/role.h"

// A key-value store whose servers stand in a row: updates go in at the head and down the chain, and are done when they come to the
// tail (van Renesse and Schneider, "Chain replication for supporting high throughput and availability", OSDI 2004, section 3).
// The tail alone answers reads; or any server does, which asks the tail for the version to show when its own newest one has not
// come there yet (Terrace and Freedman, "Object storage on CRAQ", USENIX ATC 2009, section 2).
// Simplified: a server keeps nothing on its disk, so what crashes comes back as a new one; a new tail takes over at once, and copies
// what there is while reads wait; a server passes on what it can't do itself. Beyond the papers, in which a server that is taken for
// dead is dead: one that the master doesn't reach stops showing what others may have changed.
namespace netsplit::chain {

enum class Reads : std::uint8_t { tail, any, eventual };
enum class Mutation : std::uint8_t { none, answer_at_head, read_dirty, order_of_arrival, ignore_lease };

struct ServerConfig {
  std::vector<NodeId> members;
  Reads reads = Reads::tail;
  Duration resend = ms(100);
  std::int64_t max_sessions = 10'000;
  Mutation mutation = Mutation::none;
  void options(Options& o);
  bool operator==(const ServerConfig&) const = default;
};

struct Server {
  using Config = ServerConfig;
  /// An update that the tail may not have yet. Its key has two versions here at least.
  struct Pending {
    Update update;
    kv::Reply reply;
    std::optional<std::string> before;  ///< the version that it replaces
    bool operator==(const Pending&) const = default;
  };

  Config config;
  NodeId self = kNobody;
  Time life{};       ///< when it started, on its own clock
  Time lease_end{};  ///< until then it is surely in the chain that it knows
  Chain chain;
  Epoch holds = 0;  ///< it has the data of the chain since this one; 0: it has none
  Store store;      ///< after all updates up to `last`
  Position last = 0;
  Position clean = 0;                ///< the tail has everything up to here
  AppendLog<Pending> sent;           ///< the paper's Sent: what came after that
  std::map<Position, Update> early;  ///< came before something in front of it
  Position due = 0;                  ///< what the next one should have acknowledged by now
  bool resending = false;            ///< the timer is armed
  std::uint64_t reads = 0;           ///< answered from here
  std::uint64_t asked_tail = 0;      ///< of these, with a question to the tail
  std::uint64_t sent_again = 0;      ///< to somebody else than before, because a server between them is gone

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  bool operator==(const Server&) const = default;

  /// It is in the chain that it knows, and has what is in it.
  bool ready() const;
  bool is_tail() const { return chain.tail() == self; }

 private:
  void end_event(Outbox& out);
  void adopt(const Chain& next, Outbox& out);
  void on_request(NodeId client, const kv::Request& request, Outbox& out);
  void on_passed(NodeId asked, const Passed& m, Outbox& out);
  void refuse(NodeId client, kv::RequestId id, Outbox& out) const;

  // updates.cpp
  void take(const Update& update, Outbox& out);
  void take_early(Outbox& out);
  void on_forward(const Forward& m, Outbox& out);
  void settle(Position until, Outbox& out);
  void acknowledge(Outbox& out) const;
  void send_again(Position until, Outbox& out) const;
  void tell(Position position, const Pending& pending, Outbox& out);
  void fetch(Outbox& out) const;
  void on_fetch(NodeId from, Outbox& out) const;
  void on_copy(const Copy& m, Outbox& out);

  // reads.cpp
  bool may_show(const Outbox& out) const;
  void read(NodeId client, const kv::Request& request, Outbox& out);
  void show(NodeId client, kv::RequestId id, const std::optional<std::string>& value, Outbox& out);
  Position pending_on(const std::string& key) const;
  std::optional<std::string> version(const std::string& key, Position as_of) const;
  void on_query(NodeId from, const VersionQuery& m, Outbox& out);
  void on_version(const Version& m, Outbox& out);
};

}  // namespace netsplit::chain
