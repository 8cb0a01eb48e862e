#pragma once
#include <string>
#include <vector>

#include "core/protocols/kafka/groups/assignors.h"
#include "core/protocols/kafka/messages.h"

// What consumers ask of their group's coordinator: in the classic protocol, in that of KIP-848, and about offsets.
namespace netsplit::kafka {

/// Who speaks, and in which generation or member epoch.
struct MemberOf {
  std::string group;
  MemberId id = 0;
  std::string instance;  ///< group.instance.id of a static member (KIP-345)
  Epoch epoch = kNone;
  void describe(Describer& d) const;
  bool operator==(const MemberOf&) const = default;
};

struct JoinGroup {
  static constexpr std::string_view kName = "join group";
  Header header;
  MemberOf member;
  bool fresh = false;  ///< it has not been a member under this id
  Duration session_timeout{};
  Duration rebalance_timeout{};
  std::vector<Assignor> assignors;
  Subscription subscription;
  void describe(Describer& d) const { member.describe(d); }
  bool operator==(const JoinGroup&) const = default;
};
struct Joined {
  static constexpr std::string_view kName = "join response";
  Header header;
  Epoch generation = 0;
  Assignor assignor = Assignor::range;
  std::vector<Subscription> members;  ///< for the group's leader, which assigns
  void describe(Describer& d) const { d.number("generation", generation); }
  bool operator==(const Joined&) const = default;
};
struct SyncGroup {
  static constexpr std::string_view kName = "sync group";
  Header header;
  MemberOf member;
  std::vector<std::pair<MemberId, Partitions>> assignments;  ///< from the group's leader
  void describe(Describer& d) const { member.describe(d); }
  bool operator==(const SyncGroup&) const = default;
};
struct GroupHeartbeat {
  static constexpr std::string_view kName = "group heartbeat";
  Header header;
  MemberOf member;
  void describe(Describer& d) const { member.describe(d); }
  bool operator==(const GroupHeartbeat&) const = default;
};
/// In both protocols. A static member of the new one keeps its partitions for its return.
struct LeaveGroup {
  static constexpr std::string_view kName = "leave group";
  Header header;
  MemberOf member;
  void describe(Describer& d) const { member.describe(d); }
  bool operator==(const LeaveGroup&) const = default;
};

/// All that a member says in the protocol of KIP-848. It joins with epoch 0.
struct ConsumerGroupHeartbeat {
  static constexpr std::string_view kName = "consumer group heartbeat";
  Header header;
  MemberOf member;
  Duration rebalance_timeout{};
  Assignor assignor = Assignor::sticky;
  std::vector<std::string> topics;
  Partitions owned;
  void describe(Describer& d) const { member.describe(d); }
  bool operator==(const ConsumerGroupHeartbeat&) const = default;
};
/// To SyncGroup and to ConsumerGroupHeartbeat.
struct Assignment {
  static constexpr std::string_view kName = "assignment";
  Header header;
  Epoch epoch = 0;
  Partitions partitions;
  Duration heartbeat_interval{};
  void describe(Describer& d) const;
  bool operator==(const Assignment&) const = default;
};

/// A transactional producer, as it names itself.
struct Transactor {
  std::string id;
  ProducerId producer = kNone;
  Epoch epoch = kNone;
  bool operator==(const Transactor&) const = default;
};

/// With a transactor it is Kafka's TxnOffsetCommit.
struct OffsetCommit {
  static constexpr std::string_view kName = "offset commit";
  Header header;
  MemberOf member;
  std::vector<Position> positions;
  Transactor by;
  void describe(Describer& d) const;
  bool operator==(const OffsetCommit&) const = default;
};
struct OffsetFetch {
  static constexpr std::string_view kName = "offset fetch";
  Header header;
  std::string group;
  Partitions partitions;
  void describe(Describer& d) const { d.text("group", group); }
  bool operator==(const OffsetFetch&) const = default;
};

}  // namespace netsplit::kafka
