#include "core/text/diff.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace netsplit {
namespace {

/// As `git diff` writes it: quoted if it has special characters, and with a tab that ends a name with spaces.
std::string name_in_diff(std::string_view prefix, std::string_view name) {
  std::string escaped;
  for (const char c : name) {
    const auto byte = static_cast<unsigned char>(c);
    escaped += byte < ' ' || c == '"' || c == '\\' ? fmt::format("\\{:03o}", byte) : std::string(1, c);
  }
  if (escaped != name || name.ends_with(' ')) return fmt::format("\"{}{}\"", prefix, escaped);
  return fmt::format("{}{}{}", prefix, name, name.find(' ') == std::string_view::npos ? "" : "\t");
}

/// `old_start` and `new_start`: how many lines come before it.
std::string hunk_of(std::span<const DiffLine> lines, std::size_t old_start, std::size_t new_start) {
  std::size_t old_count = 0;
  std::size_t new_count = 0;
  std::string hunk;
  for (const DiffLine& line : lines) {
    old_count += line.mark != '+';
    new_count += line.mark != '-';
    (hunk += line.mark) += line.text;
    if (!hunk.ends_with('\n')) hunk += "\n\\ No newline at end of file\n";
  }
  return fmt::format("@@ -{},{} +{},{} @@\n{}", old_start + (old_count > 0), old_count, new_start + (new_count > 0),
                     new_count, hunk);
}

}  // namespace

std::vector<std::string_view> whole_lines(std::string_view text) {
  std::vector<std::string_view> lines;
  while (!text.empty()) {
    const std::size_t length = std::min(text.find('\n'), text.size() - 1) + 1;
    lines.push_back(text.substr(0, length));
    text.remove_prefix(length);
  }
  return lines;
}

std::vector<DiffLine> diff_lines(std::span<const std::string_view> before, std::span<const std::string_view> after) {
  std::vector<DiffLine> lines;
  const auto agree = [&](std::size_t i, std::size_t k) {
    if (i >= before.size() || k >= after.size()) return i == before.size() && k == after.size();
    return before[i] == after[k];
  };
  for (std::size_t i = 0, k = 0; i < before.size() || k < after.size();) {
    std::size_t removed = 0;
    std::size_t added = 0;
    while (!agree(i + removed, k + added)) {
      if (added == 0)
        added = std::exchange(removed, 0) + 1;
      else
        --added, ++removed;
    }
    for (; removed > 0; --removed) lines.push_back({'-', before[i++]});
    for (; added > 0; --added) lines.push_back({'+', after[k++]});
    if (i < before.size()) lines.push_back({' ', before[i++]}), ++k;
  }
  return lines;
}

std::vector<DiffLine> diff_lines(std::string_view before, std::string_view after) {
  return diff_lines(whole_lines(before), whole_lines(after));
}

std::string unified_diff(std::string_view name, std::span<const DiffLine> lines, bool is_new, DiffContext context) {
  const std::size_t margin = context == DiffContext::three_lines ? 3 : 1;
  const std::size_t widest_gap = context == DiffContext::three_lines ? 2 * margin : 0;
  std::string diff =
      fmt::format("--- {}\n+++ {}\n", is_new ? "/dev/null" : name_in_diff("a/", name), name_in_diff("b/", name));
  std::size_t old_line = 0;
  std::size_t new_line = 0;
  for (std::size_t i = 0, end = 0; i < lines.size(); ++i) {
    if (i >= end && lines[i].mark != ' ') {
      end = i;
      for (std::size_t k = i; k < lines.size() && k <= end + widest_gap; ++k)
        if (lines[k].mark != ' ') end = k + 1;
      const std::size_t above = std::min(i, margin);
      const auto shown = lines.first(std::min(end + margin, lines.size())).subspan(i - above);
      diff += hunk_of(shown, old_line - above, new_line - above);
    }
    old_line += lines[i].mark != '+';
    new_line += lines[i].mark != '-';
  }
  return diff;
}

std::string unified_diff(std::string_view name, std::string_view before, std::string_view after, bool is_new) {
  return before == after ? "" : unified_diff(name, diff_lines(before, after), is_new, DiffContext::three_lines);
}

}  // namespace netsplit
