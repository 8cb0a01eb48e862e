#pragma once
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/leading_number.h"

// Views whose state an address or a link holds as numbers: "figure/2.0" has the controls' positions, "incident/1.6" the moves.
namespace netsplit {

inline constexpr std::string_view kFigureView = "figure";
inline constexpr std::string_view kIncidentView = "incident";

inline std::string numbered_view(std::string_view name, const std::vector<std::size_t>& numbers) {
  return numbers.empty() ? std::string(name) : fmt::format("{}/{}", name, fmt::join(numbers, "."));
}

/// Nothing if it is another view.
inline std::optional<std::vector<std::size_t>> numbers_of_view(std::string_view name, std::string_view view) {
  if (view.substr(0, view.find('/')) != name) return std::nullopt;
  std::vector<std::size_t> numbers;
  for (std::size_t at = view.find('/'); at != std::string_view::npos; at = view.find('.', at + 1))
    numbers.push_back(static_cast<std::size_t>(std::max(0, leading_number(view.substr(at + 1, 2)))));
  return numbers;
}

}  // namespace netsplit
