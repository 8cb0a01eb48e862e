#pragma once
#include <string>
#include <vector>

#include "core/protocols/kafka/groups/group_messages.h"

// What the members of a share group ask of a partition's leader, and that leader of the group's coordinator (KIP-932).
namespace netsplit::kafka {

enum class RecordState : std::uint8_t { available, acquired, acknowledged, archived };
enum class Acknowledgement : std::uint8_t { accept, release, reject };

/// Names no offsets: the leader chooses the records.
struct ShareFetch {
  static constexpr std::string_view kName = "share fetch";
  Header header;
  MemberOf member;
  Duration wait{};
  std::int64_t max_records = 1;
  Partitions partitions;
  void describe(Describer& d) const { member.describe(d); }
  bool operator==(const ShareFetch&) const = default;
};
/// One record, locked for one member.
struct Acquired {
  PartitionId partition = 0;
  Offset offset = 0;
  Records record;
  std::uint8_t deliveries = 0;  ///< with this one
  std::uint64_t transaction = 0;
  bool operator==(const Acquired&) const = default;
};
struct ShareFetchResponse {
  static constexpr std::string_view kName = "share fetch response";
  Header header;
  std::vector<Acquired> records;
  bool misdirected = false;  ///< another broker leads one of the partitions
  std::uint32_t bytes = 0;
  void describe(Describer& d) const { d.number("records", as_number(records.size())); }
  std::uint32_t wire_bytes() const { return 60 + bytes; }
  bool operator==(const ShareFetchResponse&) const = default;
};

/// It counts as a whole or not at all.
struct ShareAcknowledge {
  static constexpr std::string_view kName = "share acknowledge";
  Header header;
  MemberOf member;
  PartitionId partition = 0;
  std::vector<std::pair<Offset, Acknowledgement>> records;
  void describe(Describer& d) const;
  bool operator==(const ShareAcknowledge&) const = default;
};

/// What outlives a leader. Locks don't: a record that was acquired is available again, and that delivery is not counted.
struct ShareState {
  static constexpr std::string_view kName = "share group state";
  struct Run {
    std::uint32_t count = 0;
    RecordState state = RecordState::available;
    std::uint8_t deliveries = 0;
    bool operator==(const Run&) const = default;
  };
  Header header;
  std::string group;
  PartitionId partition = 0;
  Epoch leader_epoch = kNone;
  std::uint64_t version = 0;  ///< within that epoch
  Offset start = kNone;
  std::vector<Run> runs;
  void describe(Describer& d) const;
  bool operator==(const ShareState&) const = default;
};
/// Answered with the ShareState. From then on, what earlier leaders write is refused.
struct ReadShareState {
  static constexpr std::string_view kName = "read share group state";
  Header header;
  std::string group;
  PartitionId partition = 0;
  Epoch leader_epoch = kNone;
  void describe(Describer& d) const { d.text("group", group); }
  bool operator==(const ReadShareState&) const = default;
};
struct WriteShareState {
  static constexpr std::string_view kName = "write share group state";
  Header header;
  ShareState state;
  void describe(Describer& d) const { state.describe(d); }
  bool operator==(const WriteShareState&) const = default;
};

}  // namespace netsplit::kafka
