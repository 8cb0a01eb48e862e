#pragma once
#include <cstdint>
#include <optional>
#include <string_view>

#include "core/base/time.h"

// The schedules of CronJobs, as robfig/cron's standard parser takes them: five fields with lists, ranges, steps and names, or
// @hourly and the like, or "@every 1h30m". A run begins on Monday 1 January 2024 at 00:00 UTC. Simplified: no other time zones.
namespace netsplit::kubernetes {

struct Schedule {
  // Sets of numbers, as bits.
  std::uint64_t minutes = 0;
  std::uint64_t hours = 0;
  std::uint64_t days = 0;
  std::uint64_t months = 0;
  std::uint64_t weekdays = 0;  ///< Sunday is 0
  bool either_day = false;     ///< Both `days` and `weekdays` are restricted, so either may match.
  Duration every{};            ///< If set, it replaces all other fields.

  /// The first scheduled time after `after`; kForever if there is none in five years.
  Time next(Time after) const;
  /// The last scheduled time after `after` and not after `until`. REQUIRES: next(after) <= until.
  Time last(Time after, Time until) const;
  bool operator==(const Schedule&) const = default;
};

std::optional<Schedule> parse_schedule(std::string_view text);

}  // namespace netsplit::kubernetes
