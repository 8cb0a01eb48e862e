#include "web/model/knob_scale.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cmath>

#include "core/base/rate.h"
#include "core/text/plain_text.h"
#include "web/base/format.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

using Kind = Knob::Kind;

/// Turns "400ms" into "400 ms".
std::string with_space_before_unit(std::string text) {
  const auto unit = text.find_first_not_of("-.0123456789");
  if (unit != std::string::npos) text.insert(unit, " ");
  return text;
}

std::string ratio_text(std::int64_t ppb) { return format_ratio(Ratio{static_cast<std::uint64_t>(ppb)}); }

}  // namespace

std::string knob_name(const Knob& knob) {
  return knob.name.find('.') == std::string::npos ? humanize(knob.name) : knob.name;
}
std::string knob_title(const Knob& knob) {
  return knob.name.find('.') == std::string::npos ? title_case(knob.name) : knob.name;
}

std::string knob_words(const Knob& knob, std::int64_t value) {
  switch (knob.kind) {
    case Kind::duration: return with_space_before_unit(format_duration(Duration{value}));
    case Kind::share: return ratio_text(value * 100) + " %";
    case Kind::rate:
    case Kind::factor: return ratio_text(value);
    case Kind::bandwidth:
    case Kind::bytes: return value == 0 ? tr("unlimited") : with_space_before_unit(knob_value(knob, value).text);
    case Kind::flag: return value ? tr("on") : tr("off");
    case Kind::choice: return humanize(knob.words[static_cast<std::size_t>(value)]);
    default: return fmt::to_string(value);
  }
}

std::optional<std::int64_t> typed_value(const Knob& knob, std::string_view typed) {
  while (typed.ends_with(' ')) typed.remove_suffix(1);
  while (typed.starts_with(' ')) typed.remove_prefix(1);
  if (typed.empty()) return std::nullopt;
  const bool bare = typed.find_first_not_of("-.0123456789") == typed.npos;
  const std::string there = knob_words(knob, knob.value == 0 ? usual_value(knob.kind) : knob.value);
  const auto space = there.find(' ');
  const std::string whole = std::string(typed) + (bare && space != there.npos ? there.substr(space) : "");
  const auto plain = [&](std::string text) {
    std::erase(text, ' ');
    return text;
  };
  std::optional<std::int64_t> value;
  const auto take = [&](const auto& parsed, auto count_of) {
    if (parsed) value = static_cast<std::int64_t>(count_of(*parsed));
  };
  const auto itself = [](std::uint64_t n) { return n; };
  const auto ppb = [](Ratio r) { return r.ppb; };
  constexpr std::uint64_t kMost = std::uint64_t{1} << 60;
  switch (knob.kind) {
    case Kind::duration: take(parse_duration(whole), [](Duration d) { return d.count(); }); break;
    case Kind::share: {
      std::string digits = plain(whole);
      if (digits.ends_with('%')) digits.pop_back();
      take(parse_ratio(digits, 100 * Ratio::kOne), [](Ratio r) { return r.ppb / 100; });
      break;
    }
    case Kind::rate:
    case Kind::factor: take(parse_ratio(typed, kMost), ppb); break;
    case Kind::bandwidth: take(parse_bandwidth(plain(whole)), itself); break;
    case Kind::bytes: take(parse_size(plain(whole)), itself); break;
    default: {
      std::int64_t whole_number = 0;
      const auto [end, error] = std::from_chars(typed.data(), typed.data() + typed.size(), whole_number);
      if (error == std::errc{} && end == typed.data() + typed.size()) value = whole_number;
    }
  }
  return value && *value >= knob.at_least && *value <= knob.at_most ? value : std::nullopt;
}

std::int64_t next_stop(const std::vector<std::int64_t>& stops, std::int64_t value, int direction) {
  if (direction > 0) {
    const auto next = std::upper_bound(stops.begin(), stops.end(), value);
    return next == stops.end() ? value : *next;
  }
  const auto here = std::lower_bound(stops.begin(), stops.end(), value);
  return here == stops.begin() ? value : *std::prev(here);
}

std::size_t stop_near(const std::vector<std::int64_t>& stops, std::int64_t value) {
  const auto above = std::lower_bound(stops.begin(), stops.end(), value);
  return std::min(static_cast<std::size_t>(above - stops.begin()), stops.size() - 1);
}

}  // namespace netsplit
