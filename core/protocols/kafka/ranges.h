#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <utility>

#include "core/protocols/kafka/types.h"

namespace netsplit::kafka {

/// A set of records by their names, kept as ranges of numbers: a hundred million without gaps take as much as one.
struct Ranges {
  /// The first number of each range, by its source and the number after its last. No two touch.
  std::map<std::pair<std::uint64_t, std::uint32_t>, std::uint32_t> ranges;

  void add(const Records& records);
  void remove(const Records& records);
  /// How many of these, from their first on, are alike in being here or not; and which of the two they are.
  std::pair<std::uint32_t, bool> stretch(const Records& records) const;
  /// The first of these that is here, or that isn't, as one record.
  std::optional<Records> first(const Records& records, bool here) const;
  bool operator==(const Ranges&) const = default;
};

/// The numbers of transactions run like those of records.
inline Records as_record(std::uint64_t transaction) {
  return {.number = static_cast<std::uint32_t>(transaction), .life = static_cast<std::uint32_t>(transaction >> 32)};
}

}  // namespace netsplit::kafka
