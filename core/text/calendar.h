#pragma once
#include <chrono>
#include <cstdint>

namespace netsplit {

/// In the Gregorian calendar. A 13th month is in the next year, and a day past a month's end in the next month.
/// REQUIRES: the year has at most four digits.
constexpr std::int64_t days_since_1970(std::int64_t year, std::int64_t month, std::int64_t day) {
  const auto in_month = std::chrono::year(static_cast<int>(year)) / 1 + std::chrono::months(month - 1);
  return std::chrono::sys_days(in_month / 1).time_since_epoch().count() + day - 1;
}

}  // namespace netsplit
