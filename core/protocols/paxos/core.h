#pragma once
#include <cstdint>
#include <deque>
#include <string_view>
#include <vector>

#include "core/base/shared.h"
#include "core/protocols/paxos/config.h"
#include "core/protocols/paxos/leadership.h"
#include "core/protocols/paxos/messages.h"
#include "core/sim/outbox.h"

// Multi-Paxos: a decree for each slot of a log (Lamport, "Paxos made simple", 2001, section 3). A leader runs phase 1 once for all
// open slots, proposes again what it hears of, fills the gaps with no-ops, and from then on needs only phase 2. Slots are chosen in
// any order and applied in the order of the log. Members that are named in slot i are the acceptors from slot i + window on.
// The paper leaves elections, leases, snapshots and catching up open; details.md says how they are done here.
// Simplified: a snapshot travels in one message, and a server that has lost its disk comes back as if it had never voted.
namespace netsplit::paxos::multi {

inline constexpr Label kElection{"election"};
inline constexpr Label kHeartbeat{"heartbeat"};
inline constexpr Label kSaved{"votes on disk"};

struct Disk {
  static constexpr std::string_view kName = "multi_paxos.ledger";
  Ballot promised;
  AppendLog<Vote> votes;  ///< in the order in which they were cast, from the first whose slot is still open
  parts::Log log;         ///< what is chosen, without gaps; it is written only along with a promise or a vote
  Value snapshot;
  Slot snapshot_slot = 0;
  Shared<std::vector<Membership>> memberships;  ///< of the first open slot, and those that will follow
  void describe(Describer& d) const;
  bool operator==(const Disk&) const = default;
};

/// One server's part, over opaque commands. After each call its holder writes `disk` if `begin_write()` says so, with the timer
/// kSaved, and applies what is chosen.
struct Core {
  enum class Standing : std::uint8_t { follower, candidate, leader };
  struct Held {
    std::uint64_t change = 0;
    NodeId to = kNobody;
    Value message;
    bool operator==(const Held&) const = default;
  };

  Config config;
  NodeId self = kNobody;
  Disk disk;                  ///< as it shall be; what is durable lags behind
  std::deque<Vote> votes;     ///< the last of `disk.votes` in each slot from the first open one on; a gap has no ballot
  std::uint64_t changes = 0;  ///< of promise and votes
  std::uint64_t writing = 0;  ///< how many of them are durable once the write under way has finished
  std::uint64_t durable = 0;
  std::vector<Held> held;  ///< answers that wait for the disk

  Standing standing = Standing::follower;
  NodeId leader = kNobody;
  Time granted_until{};  ///< the lease of the server that it has promised
  Time bound_until{};    ///< leases that it may have granted to others before
  Slot announced = 0;    ///< as chosen, by the last heartbeat
  Time asked_until{};    ///< it waits for Decisions
  std::uint64_t highest_round = 0;
  std::uint32_t attempts = 0;  ///< timeouts since it last knew a leader
  Leadership lead;

  // core.cpp
  void start(const Config& c, const Disk& found, Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  /// One write at a time; what comes up meanwhile goes into the next one.
  bool begin_write();
  /// The holder's state after this slot replaces the log before it, but for the slots that are kept.
  void compact(Value state, Slot slot, Outbox& out);
  Slot chosen() const { return disk.log.last_index(); }
  bool is_leader() const { return standing == Standing::leader; }
  /// REQUIRES: chosen() < slot <= chosen() + window.
  const std::vector<NodeId>& acceptors_of(Slot slot) const;
  bool is_member() const { return is_among(acceptors_of(chosen() + 1), self); }

  // leader.cpp
  /// False when this isn't a leader, or too many commands wait.
  bool propose(Value command, Outbox& out);
  /// Nobody knows of a chosen slot that this server doesn't know of.
  bool holds_lease(Time now) const;

  bool operator==(const Core&) const = default;

 private:
  // core.cpp: the acceptor and the learner
  void on_prepare(NodeId from, const Prepare& m, Outbox& out);
  void promise(const Prepare& m, Outbox& out);
  void follow(Ballot ballot, Outbox& out);
  void on_accept(NodeId from, const Accept& m, Outbox& out);
  void vote(const Accept& m, Outbox& out);
  Vote& vote_in(Slot slot);
  void on_heartbeat(NodeId from, const Heartbeat& m, Outbox& out);
  void send_when_durable(NodeId to, Value message, Outbox& out);
  void on_saved(Outbox& out);
  void learn_from_votes(Ballot ballot, Slot up_to, Outbox& out);
  void learn(const Decisions& m, Outbox& out);
  void choose(parts::Entry entry, Outbox& out);
  void forget_chosen_votes();
  void ask_for_decisions(NodeId whom, Outbox& out);
  Decisions decisions_after(Slot slot) const;

  // leader.cpp
  void wait_for_leader(Outbox& out) const;
  void on_election_timeout(Outbox& out);
  void begin_ballot(Outbox& out);
  void meet_members();
  void send_prepare(Outbox& out);
  void on_promise(NodeId from, const Promise& m, Outbox& out);
  void try_to_lead(Outbox& out);
  void step_down(Outbox& out);
  void on_rejected(const Rejected& m, Outbox& out);
  void fill_slots(Outbox& out);
  Value next_command(Slot slot);
  void on_accepted(NodeId from, const Accepted& m, Outbox& out);
  void go_on(Outbox& out);
  void on_heartbeat_timeout(Outbox& out);
  void send_heartbeat(Outbox& out);
  void retransmit(Outbox& out);
  void on_grant(NodeId from, const Grant& m, Outbox& out);
  bool prepared(const std::vector<NodeId>& acceptors) const;
  bool quorum_until(Time Leadership::Peer::*until, Time now) const;
};

}  // namespace netsplit::paxos::multi
