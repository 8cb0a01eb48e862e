#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "core/protocols/epaxos/config.h"
#include "core/protocols/epaxos/executor.h"
#include "core/protocols/epaxos/messages.h"

// Consensus without a leader. Any replica takes a command, and replicas agree on the conflicting commands that it depends on:
// in one round trip when a fast quorum reports the same ones, else in two (Moraru, Andersen and Kaminsky, "There is more
// consensus in egalitarian parliaments", SOSP 2013). The rules are those of EPaxos* with its smallest quorums (Ryabinin, Gotsman
// and Sutra, "Making democracy work: fixing and simplifying Egalitarian Paxos", OPODIS 2025, figures 3 and 5), with the second
// ballot variable of Sutra, "On the correctness of Egalitarian Paxos", 2019. One rule is that of 2013: a command that can't have
// taken the fast path is recovered by the slow path, and becomes Nop only if no replica of the quorum knows it.
// Simplified: members never change, messages go to all, and random timeouts stand in for a failure detector.
namespace netsplit::epaxos {

inline constexpr Label kFastWait{"fast quorum"};
inline constexpr Label kOverdue{"recovery"};
inline constexpr Label kTookSlowPath{"took the slow path"};
inline constexpr Label kBeganRecovery{"began a recovery"};
inline constexpr Label kRecovered{"recovered a command"};

/// A set of members, a bit for each rank.
using Members = std::uint64_t;

/// What the coordinator of one ballot of one instance has heard.
struct Attempt {
  enum class Stage : std::uint8_t { recovering, validating, waiting, pre_accepting, accepting };
  Stage stage = Stage::recovering;
  Ballot ballot = 0;
  Members answered = 0;  ///< in this stage
  Decision proposed;     ///< by the initial coordinator
  Deps reported;         ///< the union of what was pre-accepted
  // Of a recovery:
  Members quorum = 0;            ///< that has answered Recover: Q
  Members pre_accepted = 0;      ///< of them
  std::uint32_t unchanged = 0;   ///< how many of those as it was proposed: |Rmax|
  std::optional<Instance> vote;  ///< the latest that anybody has accepted
  std::set<Id> awaited;          ///< commands that may invalidate it: I
  bool operator==(const Attempt&) const = default;
};

/// One timer for all instances of a replica that are not committed here. In a replica's own row it then runs on for reminders.
struct Watch {
  Number up_to = 0;      ///< those that there were when it was armed; 0: all are committed
  Number recovered = 0;  ///< recoveries have begun up to this one; 0: it has not fired
  Number last = 0;       ///< of the row
  Time grew{};           ///< when that changed
  std::uint8_t failures = 0;
  bool gave_way = false;  ///< to another's recovery, since it fired last
  bool reminds = false;   ///< the row is committed, and the timer runs although `up_to` is 0
  bool operator==(const Watch&) const = default;
};

struct Core {
  Config config;
  NodeId self = kNobody;
  Log log;
  ConflictIndex seen;  ///< every command that this replica knows
  Executor executor;
  std::map<Id, Attempt> attempts;
  std::set<Id> waiting;             ///< attempts that were in that stage when last looked at
  std::set<Id> widely_unchanged;    ///< uncommitted, and pre-accepted as proposed by more than n - f - e replicas
  std::vector<Watch> watches;       ///< by rank
  std::vector<Number> executed_by;  ///< by rank: how far each has executed the instances of this replica
  Members uninformed{};             ///< have not shown that they know of this replica's last instance
  Members unheard{};                ///< have not told it what it has missed while it was down
  std::uint64_t fast_commits = 0;   ///< as coordinator, since the start
  std::uint64_t slow_commits = 0;
  std::uint64_t recoveries = 0;

  /// REQUIRES: `id` is one of at most kMostMembers members, which all have the same members and fast quorum.
  void start(const Config& with, NodeId id, Log durable, Effects& fx);
  bool started() const { return self != kNobody; }
  /// The instance that the next command gets; nothing while too many are pending.
  std::optional<Id> next_instance() const;
  /// REQUIRES: there is a next instance, and the command is a kv::Request.
  void submit(const Value& command, Effects& fx);
  bool receive(NodeId from, const Value& message, Effects& fx);
  void timeout(Timer timer, Effects& fx);
  std::size_t slow_quorum() const { return slow_quorum_of(log.members.size()); }
  std::size_t fast_quorum() const;
  bool operator==(const Core&) const = default;

  // core.cpp
  Members bit_of(NodeId replica) const { return Members{1} << log.rank_of(replica); }
  Members all() const { return ~Members{0} >> (kMostMembers - log.members.size()); }
  void send(Members to, const Value& message, Effects& fx);
  bool handle(NodeId from, const Value& message, Effects& fx);
  bool hear_of(Id id);
  bool join(NodeId from, Id id, Ballot ballot, Effects& fx);
  void tell_outcome(NodeId to, Id id, Effects& fx);
  Attempt* attempt_at(Id id, Ballot ballot, Attempt::Stage stage);
  void settle(Effects& fx);

  // commit.cpp
  void pre_accept(const PreAccept& m, Effects& fx);
  void on_pre_accept(NodeId from, const PreAccept& m, Effects& fx);
  void on_pre_accept_ok(NodeId from, const PreAcceptOk& m, Effects& fx);
  void take_slow_path(Id id, Effects& fx);
  void accept(Id id, Decision decision, Effects& fx);
  void on_accept(NodeId from, const Accept& m, Effects& fx);
  void on_accept_ok(NodeId from, const AcceptOk& m, Effects& fx);
  void on_commit(NodeId from, const Commit& m, Effects& fx);

  // recovery.cpp
  void recover(Id id, Effects& fx);
  void on_recover(NodeId from, const Recover& m, Effects& fx);
  void on_recover_ok(NodeId from, const RecoverOk& m, Effects& fx);
  void rule_out_fast_path(Id id, Effects& fx);
  void on_validate(NodeId from, const Validate& m, Effects& fx);
  void on_validate_ok(NodeId from, const ValidateOk& m, Effects& fx);
  void on_waiting(const Waiting& m);
  bool end_waiting(Id id, Effects& fx);

  // watch.cpp
  void watch(std::size_t rank, Effects& fx);
  void arm_watch(std::size_t rank, Effects& fx);
  void give_way(Id id, Effects& fx);
  void on_overdue(std::size_t rank, Effects& fx);
  void recover_some(std::size_t rank, Effects& fx);
  void knows_of(NodeId replica, Id id);
  Deps last_instances() const;
  void on_remind(NodeId from, const Remind& m, Effects& fx);
  void on_remind_ok(NodeId from, const RemindOk& m);
};

}  // namespace netsplit::epaxos
