#pragma once
#include <algorithm>
#include <compare>
#include <cstdint>

#include "core/base/time.h"

// Hybrid logical clocks (Kulkarni et al., "Logical physical clocks", OPODIS 2014; Taft et al., SIGMOD 2020, 4.1): close to the wall
// clock, never going back, and ahead of every reading that a message has brought.
namespace netsplit::cockroach {

struct Timestamp {
  Time wall{};
  std::int32_t logical = 0;

  constexpr Timestamp next() const { return {wall, logical + 1}; }
  constexpr Timestamp operator+(Duration d) const { return {wall + d, logical}; }
  constexpr Timestamp operator-(Duration d) const { return {wall - d, logical}; }
  constexpr void forward(Timestamp to) { *this = *this < to ? to : *this; }
  constexpr bool operator==(const Timestamp&) const = default;
  constexpr std::strong_ordering operator<=>(const Timestamp& o) const {
    return wall != o.wall ? wall.count() <=> o.wall.count() : logical <=> o.logical;
  }
};

/// Before and after all others. A run begins at 0, so a slow clock and a read of the past give timestamps below 0.
inline constexpr Timestamp kEarliest{-kForever};
inline constexpr Timestamp kLatest{kForever};

struct Clock {
  Timestamp latest = kEarliest;

  /// Later than all that it has given or been told.
  Timestamp now(Time wall) { return latest = latest.wall < wall ? Timestamp{wall} : latest.next(); }
  /// Takes in another node's reading.
  void update(Timestamp reading) { latest.forward(reading); }
  bool operator==(const Clock&) const = default;
};

}  // namespace netsplit::cockroach
