#pragma once
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

// Unified diffs, as `patch -p1` and `git apply` take them.
namespace netsplit {

struct DiffLine {
  char mark;  ///< '-', '+' or ' '
  std::string_view text;
};

/// With their line ends, so that a missing last one is a difference.
std::vector<std::string_view> whole_lines(std::string_view text);

/// After a difference, it goes on at the nearest pair of equal lines. That is not always the shortest diff, but a right one.
std::vector<DiffLine> diff_lines(std::span<const std::string_view> before, std::span<const std::string_view> after);
std::vector<DiffLine> diff_lines(std::string_view before, std::string_view after);

enum class DiffContext : std::uint8_t {
  three_lines,  ///< changes that are near each other share a hunk
  one_line,     ///< each change has a hunk of its own
};
std::string unified_diff(std::string_view name, std::span<const DiffLine> lines, bool is_new, DiffContext context);
/// With three lines of context. Empty if the texts are equal.
std::string unified_diff(std::string_view name, std::string_view before, std::string_view after, bool is_new = false);

}  // namespace netsplit
