#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/contracts/database.h"

// What gateways keep in the stores, and how it is spelled there. Decoding gives nothing for what no gateway has written.
namespace netsplit::cross_shard {

/// Where a transaction's decision is. A gateway uses each of its records for one transaction after another, each in its turn.
struct RecordName {
  NodeId gateway = kNobody;
  std::uint64_t life = 0;
  std::uint32_t slot = 0;
  std::string key() const;
  bool operator==(const RecordName&) const = default;
};

struct Lock {
  database::TxnId txn = 0;
  RecordName record;
  std::uint64_t turn = 0;
  Time since{};               ///< by its gateway's wall clock
  database::Content content;  ///< what the row holds if the transaction commits
  bool operator==(const Lock&) const = default;
};

/// The version counts commits, so a value from before a commit never comes back, and no late compare-and-set can match it.
struct StoredRow {
  std::uint64_t version = 0;
  database::Content content;
  std::optional<Lock> lock;
  /// REQUIRES: it is locked.
  StoredRow settled(bool committed) const;
  bool operator==(const StoredRow&) const = default;
};
/// "v3 [90:17:2]", an item being number:writer:step. The empty value is a row that nobody has written.
std::string encoded(const StoredRow& row);
std::optional<StoredRow> row_in(std::string_view value);

/// The latest decision in a record. Later turns are undecided. An earlier one has aborted, or has no lock left.
struct Decision {
  std::uint64_t turn = 0;
  bool committed = false;
  bool operator==(const Decision&) const = default;
};
/// "turn 5 committed". The empty value is turn 0.
std::string encoded(const Decision& decision);
std::optional<Decision> decision_in(std::string_view value);

/// What is appended to an index row for a key: "5:k0001 ".
std::string index_entry(std::string_view key);
inline constexpr std::size_t kLongestEntry = 256;
/// An entry may not fit any more, so there may be a next page.
bool is_full_page(std::string_view value);
/// They point into the value, and may repeat.
std::optional<std::vector<std::string_view>> keys_in(std::string_view value);

}  // namespace netsplit::cross_shard
