#pragma once
#include <algorithm>

#include "core/formats/jepsen/edn.h"
#include "core/text/document.h"

namespace netsplit {

/// Histories are long, and a few gigabytes of memory are not forbidden to those who read one.
inline constexpr JsonLimits kHistoryJsonLimits{.text = std::size_t{1} << 28, .values = 20'000'000};

/// Calls `take(value, first_line)` for JSON values that stand one after another, until it returns an error. Only one value is in
/// memory at a time. Keys match in any case, since Go programs write these files.
template <class Take>
std::optional<InputError> read_json_sequence(std::string_view text, Take take) {
  std::uint32_t line = 1;
  const auto skip = [&](std::size_t length) {
    const std::string_view skipped = text.substr(0, length);
    line += static_cast<std::uint32_t>(std::count(skipped.begin(), skipped.end(), '\n'));
    text.remove_prefix(skipped.size());
  };
  constexpr std::string_view kBetween = " \t\n,";
  skip(text.find_first_not_of(kBetween));
  while (!text.empty()) {
    const std::size_t end = end_of_json(text);
    const Document value = Document::json(text.substr(0, end), kHistoryJsonLimits);
    if (value.error) return at_line(line, "found broken JSON: " + value.error->reason);
    if (auto error = take(value.roots().front().ignoring_case(), line)) return error;
    skip(text.find_first_not_of(kBetween, end));
  }
  return std::nullopt;
}

}  // namespace netsplit
