#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/cow.h"
#include "core/protocols/spanner/messages.h"

// What a group replicates: its rows with their versions, its lease, and the state of two-phase commit (sections 2.1 and 4.2.1).
namespace netsplit::spanner {

/// One Paxos write. Each extends its leader's lease, and promises that no later one has a smaller timestamp.
struct Record {
  static constexpr std::string_view kName = "spanner.record";
  enum class Kind : std::uint8_t {
    lease,  ///< takes or extends it, and advances MinNextTS
    abdicate,
    prepare,
    decide,   ///< the coordinator's commit or abort
    resolve,  ///< the same at a participant
    load,
  };
  Kind kind = Kind::lease;
  Time at{};
  TxnId txn = 0;
  std::optional<Time> committed = {};
  Value request = {};  ///< the Commit or the Load
  NodeId driver = kNobody;
  Time deadline{};                   ///< Commit::deadline
  std::vector<Span> locks = {};      ///< prepare: what a new leader has to hold for it
  std::vector<GroupId> others = {};  ///< decide: the participants; resolve: the coordinator
  std::uint64_t lease = 0;           ///< later leases have higher numbers
  Time lease_end{};
  std::vector<TxnId> told = {};  ///< commits that all participants have logged
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const;
  bool operator==(const Record&) const = default;
};

struct Tablet {
  static constexpr std::string_view kName = "spanner.tablet";
  struct Stored {
    AppendLog<Version> versions;
    std::uint64_t changed = 0;  ///< at which index of the log
    bool operator==(const Stored&) const = default;
  };
  using Rows = std::map<std::string, Stored>;
  struct Directory {
    Place place;  ///< means nothing before its first move
    Cow<Rows> rows{Rows{}};
    void hash_into(Hasher& h) const;
    bool operator==(const Directory&) const = default;
  };
  struct Ended {
    std::optional<Time> committed;
    Time deadline{};
    bool late = false;  ///< an abort after the deadline, when a commit may have been forgotten
    bool operator==(const Ended&) const = default;
  };
  struct Untold {
    Time committed{};
    std::vector<GroupId> participants;
    bool operator==(const Untold&) const = default;
  };

  Time last{};  ///< the Paxos safe time: all that is still to come has a later timestamp, or is prepared
  std::uint64_t lease = 0;
  Time lease_end{};
  std::map<DirectoryId, Directory> directories;
  std::map<TxnId, Record> prepared;
  std::map<TxnId, Ended> ended;    ///< until their deadlines
  std::map<TxnId, Untold> untold;  ///< commits of which a participant may not know

  void apply(const Record& record, std::uint64_t index, GroupId group, Duration retention);
  std::optional<Ended> end_of(TxnId txn) const;
  Place place_of(DirectoryId directory, const Layout& layout) const;
  /// For the whole group, as section 4.1.3 has it.
  Time safe_time() const;
  /// Whether a prepared transaction may yet change these keys at or before `at` (section 4.2.4).
  bool in_doubt(const Span& span, Time at) const;
  /// Adds the rows as of `at`. The timestamp of the newest version among them.
  Time read(const Span& span, Time at, std::vector<database::Row>& found) const;
  /// At most so many of the rows that have changed after that index.
  std::vector<History> copy(const Span& span, std::uint64_t since, std::size_t most) const;
  std::size_t rows() const;
  void describe(Describer& d) const;
  std::uint32_t wire_bytes() const;
  bool operator==(const Tablet&) const = default;

 private:
  void change(const Changes& changes, Time at, std::uint64_t index, GroupId group, Duration retention);
  void merge(DirectoryId directory, const std::vector<History>& rows, std::uint64_t index);
};

}  // namespace netsplit::spanner
