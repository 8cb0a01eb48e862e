#include "core/formats/timestamp.h"

#include <algorithm>
#include <charconv>
#include <string>
#include <utility>
#include "core/text/calendar.h"

namespace netsplit {
namespace {

std::string_view take_all_digits(std::string_view& text) {
  std::size_t count = 0;
  while (count < text.size() && text[count] >= '0' && text[count] <= '9') ++count;
  const std::string_view digits = text.substr(0, count);
  text.remove_prefix(digits.size());
  return digits;
}

/// Takes up to so many digits from the front; nothing when there is none, or more. REQUIRES: most <= 18.
std::optional<std::int64_t> take_digits(std::string_view& text, std::size_t most) {
  const std::string_view digits = take_all_digits(text);
  if (digits.empty() || digits.size() > most) return std::nullopt;
  std::int64_t number = 0;
  for (const char c : digits) number = number * 10 + (c - '0');
  return number;
}

bool take_char(std::string_view& text, std::string_view any_of) {
  if (text.empty() || any_of.find(text[0]) == std::string_view::npos) return false;
  text.remove_prefix(1);
  return true;
}

constexpr std::size_t kPartDigits = 18;

/// The digits after a decimal point as Timestamp::part.
std::int64_t part_of(std::string_view digits) {
  std::int64_t part = 0;
  for (std::size_t i = 0; i < kPartDigits; ++i) part = part * 10 + (i < digits.size() ? digits[i] - '0' : 0);
  return part;
}

/// ".123", ",123" or nothing. False for a point without digits.
bool take_decimals(std::string_view& text, std::string_view& digits) {
  if (!take_char(text, ".,")) return true;
  digits = take_all_digits(text);
  return !digits.empty();
}

/// "10:46", "10:46:01.123"
bool take_time_of_day(std::string_view& text, std::int64_t hours, Timestamp& time) {
  if (!take_char(text, ":")) return false;
  const auto minutes = take_digits(text, 2);
  std::optional<std::int64_t> seconds = 0;
  if (take_char(text, ":")) seconds = take_digits(text, 2);
  if (!minutes || !seconds || hours > 24 || *minutes > 59 || *seconds > 60) return false;
  time.whole += hours * 3600 + *minutes * 60 + *seconds;
  std::string_view decimals;
  if (!take_decimals(text, decimals)) return false;
  time.part = part_of(decimals);
  return true;
}

/// What follows a time of day: nothing, "Z", " UTC", "+01:00", "-0500", "+01", or " +0100 CET" as Go prints it.
bool take_zone(std::string_view& text, WrittenTime& time) {
  time.form = text.empty() ? WrittenTime::Form::local : WrittenTime::Form::zoned;
  take_char(text, " ");
  for (const std::string_view name : {"UTC", "GMT", "Z", "z"})
    if (text.starts_with(name)) text.remove_prefix(name.size());
  const bool west = text.starts_with('-');
  if (!take_char(text, "+-")) return true;
  const std::size_t before = text.size();
  auto hours = take_digits(text, 4);
  if (!hours) return false;
  std::optional<std::int64_t> minutes = 0;
  if (before - text.size() == 4) {
    minutes = *hours % 100;
    hours = *hours / 100;
  } else if (take_char(text, ":")) {
    minutes = take_digits(text, 2);
  }
  if (!minutes || *hours > 23 || *minutes > 59) return false;
  time.at.whole += (west ? 1 : -1) * (*hours * 3600 + *minutes * 60);
  if (take_char(text, " "))
    text.remove_prefix(std::min(text.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ"), text.size()));
  return true;
}

/// What follows the year: "-12-22", "/12/22 10:46:01".
bool take_date(std::string_view& text, std::int64_t year, Timestamp& time) {
  if (!take_char(text, "-/")) return false;
  const auto month = take_digits(text, 2);
  if (!month || !take_char(text, "-/")) return false;
  const auto day = take_digits(text, 2);
  if (!day || *month < 1 || *month > 12 || *day < 1 || *day > 31 || year < 1000 || year > 9999) return false;
  time.whole = days_since_1970(year, *month, *day) * 86400;
  if (!take_char(text, "Tt ")) return true;
  const auto hours = take_digits(text, 2);
  return hours && take_time_of_day(text, *hours, time);
}

/// The exponent moves the decimal point among the digits, so that no floating point rounds anything.
std::optional<WrittenTime> parse_decimal(std::string_view text) {
  const bool negative = text.starts_with('-');
  take_char(text, "+-");
  std::string digits(take_all_digits(text));
  auto point = static_cast<std::int64_t>(digits.size());
  std::string_view decimals;
  if (!take_decimals(text, decimals)) return std::nullopt;
  digits += decimals;
  if (take_char(text, "eE")) {
    const bool down = text.starts_with('-');
    take_char(text, "+-");
    const auto exponent = take_digits(text, 3);
    if (!exponent) return std::nullopt;
    point += down ? -*exponent : *exponent;
  }
  if (digits.empty() || !text.empty()) return std::nullopt;
  WrittenTime time;
  if (point < 0) digits.insert(0, static_cast<std::size_t>(-point), '0');
  const auto split = static_cast<std::size_t>(std::max<std::int64_t>(point, 0));
  time.rounded = split > digits.size();
  digits.resize(std::max(digits.size(), split), '0');
  if (split > 0 && std::from_chars(digits.data(), digits.data() + split, time.at.whole).ec != std::errc{})
    return std::nullopt;
  if (split < digits.size()) time.at.part = part_of(std::string_view(digits).substr(split));
  if (negative) time.at = {-time.at.whole, -time.at.part};
  return time;
}

}  // namespace

std::optional<WrittenTime> parse_time(std::string_view text) {
  WrittenTime time;
  const char* const end = text.data() + text.size();
  const auto [next, error] = std::from_chars(text.data(), end, time.at.whole);
  if (error == std::errc{} && next == end) return time;
  const bool calendar = error == std::errc{} && text[0] != '-' && (*next == ':' || *next == '-' || *next == '/');
  if (!calendar) return parse_decimal(text);
  const std::int64_t first = std::exchange(time.at.whole, 0);
  text.remove_prefix(static_cast<std::size_t>(next - text.data()));
  time.dated = text[0] != ':';
  const bool understood = time.dated ? take_date(text, first, time.at) : take_time_of_day(text, first, time.at);
  return understood && take_zone(text, time) && text.empty() ? std::optional(time) : std::nullopt;
}

}  // namespace netsplit
