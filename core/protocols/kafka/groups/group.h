#pragma once
#include <optional>
#include <string>
#include <vector>

#include "core/protocols/kafka/coordination.h"
#include "core/protocols/kafka/groups/group_messages.h"

// Who is in a consumer group, and who has which partitions. In the classic protocol all members join each new generation, and one
// of them assigns. In that of KIP-848 the coordinator assigns, and brings each member to its target by itself.
namespace netsplit::kafka {

inline constexpr Label kRebalanceBegins{"rebalance begins"};
inline constexpr Label kMemberTimedOut{"member timed out"};

/// Also its record in __consumer_offsets.
struct Group {
  static constexpr std::string_view kName = "group metadata";
  enum class State : std::uint8_t { empty, preparing_rebalance, completing_rebalance, stable };
  struct Member {
    Subscription subscription;
    NodeId node = kNobody;
    Partitions assigned;
    Duration session_timeout{};
    Duration rebalance_timeout{};
    Time expires{};
    // Classic.
    std::vector<Assignor> assignors;
    std::optional<Caller> joining;
    std::optional<Caller> syncing;
    // KIP-848.
    Epoch epoch = 0;
    Epoch previous_epoch = 0;
    Partitions target;
    Partitions revoking;
    Time revoke_by = kForever;
    bool away = false;  ///< a static member has left to come back

    MemberId id() const { return subscription.member; }
    bool operator==(const Member&) const = default;
  };

  std::string id;
  GroupProtocol protocol = GroupProtocol::classic;
  State state = State::empty;
  Epoch generation = 0;  ///< or the group epoch
  Assignor assignor = Assignor::range;
  MemberId leader = 0;
  std::vector<Member> members;
  Time join_until{};    ///< a rebalance waits no longer
  Time gather_until{};  ///< and the first one no shorter
  Time empty_since{};   ///< by the wall clock

  // group.cpp
  Member* member(MemberId member_id);
  Member* instance(const std::string& name);
  /// Why this is no member; none if it is.
  Error unknown(const MemberOf& who);
  Error may_commit(const MemberOf& who, bool in_transaction);
  Error leave(const MemberOf& who, Coordination& c);
  /// Looks at its deadlines.
  void advance(Coordination& c);
  void describe(Describer& d) const { d.text("group", id); }

  // group_classic.cpp
  void on_join(const Caller& caller, const JoinGroup& m, Coordination& c);
  void on_sync(const Caller& caller, const SyncGroup& m, Coordination& c);
  Error on_heartbeat(const GroupHeartbeat& m, Coordination& c);
  static void dismiss(Member& member, Error why, Coordination& c);

  // group_consumer.cpp
  void on_heartbeat(const Caller& caller, const ConsumerGroupHeartbeat& m, Coordination& c);

  bool operator==(const Group&) const = default;

 private:
  void remove(MemberId member_id, Coordination& c);
  void become_empty(Coordination& c);
  void prepare_rebalance(Coordination& c);
  void complete_join(Coordination& c);
  bool all_support(Assignor one, MemberId but) const;
  Joined joined(const Member& member) const;
  void retarget(Coordination& c);
  bool reconcile(Member& member, const Partitions& owned, Coordination& c);
};

}  // namespace netsplit::kafka
