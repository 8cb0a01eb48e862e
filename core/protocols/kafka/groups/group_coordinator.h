#pragma once
#include <map>
#include <string>

#include "core/protocols/kafka/groups/group.h"
#include "core/protocols/kafka/groups/share_messages.h"
#include "core/protocols/kafka/storage/log.h"

// The groups of one partition of __consumer_offsets, and the offsets that they have committed.
namespace netsplit::kafka {

/// Without positions it says that all the group's offsets have expired.
struct OffsetsRecord {
  static constexpr std::string_view kName = "committed offsets";
  std::string group;
  std::vector<Position> positions;
  ProducerId producer = kNone;  ///< they count when its transaction commits
  Epoch producer_epoch = kNone;
  void describe(Describer& d) const { d.text("group", group); }
  bool operator==(const OffsetsRecord&) const = default;
};

struct GroupCoordinator {
  std::map<std::string, Group> groups;
  std::map<std::string, std::map<PartitionId, Position>> offsets;    ///< by group
  std::vector<OffsetsRecord> pending;                                ///< in open transactions
  std::map<std::pair<std::string, PartitionId>, ShareState> shared;  ///< by share group

  /// Every member gets a whole new session.
  void load(const Log& log, Turn& turn);
  void on_marker(const Batch& marker);
  /// REQUIRES: group_of(request).
  void serve(const Caller& caller, const Value& request, Coordination& c);
  void advance(Coordination& c);
  /// Of groups that have been empty for too long (KIP-211).
  void expire_offsets(Coordination& c);
  /// Answers those who wait.
  void resign(Coordination& c);
  bool operator==(const GroupCoordinator&) const = default;

 private:
  void apply(const OffsetsRecord& record);
  Error commit(Group& group, const OffsetCommit& m, Coordination& c);
  void fetch(const Caller& caller, const OffsetFetch& m, Coordination& c);
  void read_shared(const Caller& caller, const ReadShareState& m, Coordination& c);
  Error write_shared(const ShareState& state, Coordination& c);
};

/// The group that a request to a group's coordinator is about; null for other requests.
const std::string* group_of(const Value& request);

}  // namespace netsplit::kafka
