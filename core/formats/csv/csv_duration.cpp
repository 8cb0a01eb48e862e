#include "core/formats/csv/csv_duration.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "core/formats/ignored_fields.h"
#include "core/text/plain_text.h"
#include "core/text/words.h"

namespace netsplit {
namespace {

/// Unlike plain_name, this keeps a unit in brackets. The micro sign and the Greek mu become "u".
std::string letters_with_unit(std::string_view text) {
  std::string letters(text);
  std::erase(letters, '(');
  std::replace_if(
      letters.begin(), letters.end(), [](char c) { return c == '\xb5' || c == '\xbc'; }, 'u');
  return plain_name(letters);
}

/// The power of ten that turns the unit into seconds.
std::optional<int> exponent_of_unit(std::string_view unit) {
  static constexpr std::array<std::pair<int, std::string_view>, 4> kUnits{{{0, " s sec secs seconds "},
                                                                           {-3, " ms msec millis milliseconds "},
                                                                           {-6, " us usec micros microseconds "},
                                                                           {-9, " ns nsec nanos nanoseconds "}}};
  for (const auto& [exponent, names] : kUnits)
    if (is_one_of(unit, names)) return exponent;
  return std::nullopt;
}

/// What follows the name in the heading of a start or of a duration; nothing for another heading.
std::optional<std::string> unit_in_heading(std::string_view heading, bool of_duration) {
  using Names = std::array<std::string_view, 7>;
  static constexpr Names kDurations{"duration", "dur", "latency", "elapsed", "took", "rtt", "responsetime"};
  static constexpr Names kStarts{"start", "begin", "invoked", "call"};
  const std::string letters = letters_with_unit(heading);
  for (const std::string_view name : of_duration ? kDurations : kStarts) {
    if (name.empty() || !letters.starts_with(name)) continue;
    std::string_view unit = std::string_view(letters).substr(name.size());
    for (const std::string_view filler : {"time", "in"})
      if (unit.starts_with(filler)) unit.remove_prefix(filler.size());
    return std::string(unit);
  }
  return std::nullopt;
}

}  // namespace

bool is_duration_heading(std::string_view heading) {
  const auto unit = unit_in_heading(heading.substr(0, heading.find('(')), true);
  return unit && (unit->empty() || exponent_of_unit(*unit));
}

Expected<Timestamp> CsvDurations::end_of(const WrittenTime& start, std::string_view cell) const {
  const std::string_view number = cell.substr(0, cell.find_last_of("0123456789") + 1);
  const auto written = parse_time(number);
  const auto bad_cell = [&] {
    return InputError{"", fmt::format("found {} under {}, expected a duration such as 12.5 or 12.5ms", in_quotes(cell),
                                      in_quotes(heading))};
  };
  if (!written || written->form != WrittenTime::Form::number || written->at < Timestamp{}) return bad_cell();
  const bool has_unit = number.size() < cell.size();
  const auto from = exponent_of_unit(has_unit ? letters_with_unit(cell.substr(number.size()))
                                              : unit_in_heading(heading, true).value_or(""));
  if (has_unit && !from) return bad_cell();
  const auto to = start.form != WrittenTime::Form::number
                      ? std::optional(0)
                      : exponent_of_unit(unit_in_heading(start_heading, false).value_or(""));
  if (!from || !to)
    return InputError{"", fmt::format("found the column {} in place of \"end\", but no unit for {}, expected units in "
                                      "the headings, as in start_ms and duration_ms, or a column \"end\"",
                                      in_quotes(heading), in_quotes(from ? start_heading : heading))};
  const auto scaled = parse_time(fmt::format("{}.{:018}e{}", written->at.whole, written->at.part, *from - *to));
  Timestamp end;
  constexpr std::int64_t kOne = 1'000'000'000'000'000'000;
  if (!scaled) return bad_cell();
  end.part = start.at.part + scaled->at.part;
  if (__builtin_add_overflow(start.at.whole, scaled->at.whole, &end.whole) ||
      __builtin_add_overflow(end.whole, end.part / kOne, &end.whole))
    return bad_cell();
  end.part %= kOne;
  // Both halves of a Timestamp have the same sign.
  if (end.whole > 0 && end.part < 0) end = {end.whole - 1, end.part + kOne};
  if (end.whole < 0 && end.part > 0) end = {end.whole + 1, end.part - kOne};
  return end;
}

}  // namespace netsplit
