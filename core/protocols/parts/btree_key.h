#pragma once
#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

#include "core/protocols/parts/hlc.h"

namespace netsplit::cockroach {

/// A point in the order of (key, timestamp). The key has to outlive it.
struct Place {
  std::string_view key;
  Timestamp at = kEarliest;
  /// The first seven bytes and the length, in the order of keys: most comparisons need no more (PostgreSQL's abbreviated keys).
  std::uint64_t abbreviation = 0;

  /// Before all others.
  Place() = default;
  Place(const std::string& its_key, Timestamp its_at = kEarliest)
      : key(its_key), at(its_at), abbreviation(std::min<std::size_t>(key.size(), 8)) {
    for (std::size_t i = 0; i < std::min<std::size_t>(key.size(), 7); ++i)
      abbreviation |= std::uint64_t{static_cast<unsigned char>(key[i])} << (56 - 8 * i);
  }

  Place next() const {
    Place later = *this;
    later.at = at.next();
    return later;
  }
  bool operator<(const Place& o) const {
    const int order = key.compare(o.key);
    return order < 0 || (order == 0 && at < o.at);
  }
};

}  // namespace netsplit::cockroach
