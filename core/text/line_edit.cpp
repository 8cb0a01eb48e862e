#include "core/text/line_edit.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "core/text/diff.h"

namespace netsplit {

std::vector<std::string_view> lines_of_file(std::string_view text) {
  std::vector<std::string_view> lines = whole_lines(text);
  for (std::string_view& line : lines) {
    if (line.ends_with('\n')) line.remove_suffix(1);
    if (line.ends_with('\r')) line.remove_suffix(1);
  }
  return lines;
}

bool overlap(const LineEdit& a, const LineEdit& b) {
  return a.line < b.line + b.removed && b.line < a.line + a.removed;
}

std::string with_edits(std::string_view text, std::span<const LineEdit> edits) {
  const std::vector<std::string_view> lines = whole_lines(text);
  const std::string_view end = !lines.empty() && lines.front().ends_with("\r\n") ? "\r\n" : "\n";
  std::vector<const LineEdit*> sorted;
  for (const LineEdit& edit : edits) sorted.push_back(&edit);
  std::sort(sorted.begin(), sorted.end(), [](const LineEdit* a, const LineEdit* b) {
    return std::tie(a->line, a->removed, a) < std::tie(b->line, b->removed, b);
  });
  std::string result;
  std::size_t next = 0;
  for (const LineEdit* edit : sorted) {
    for (; next < lines.size() && next + 1 < edit->line; ++next) result += lines[next];
    if (!result.empty() && !result.ends_with('\n')) result += end;
    for (const std::string& line : edit->lines) (result += line) += end;
    next += edit->removed;
  }
  for (; next < lines.size(); ++next) result += lines[next];
  return result;
}

std::vector<LineEdit> edits_between(std::string_view before, std::string_view after, std::size_t first_line) {
  std::vector<LineEdit> edits;
  bool is_open = false;
  for (const DiffLine& line : diff_lines(lines_of_file(before), lines_of_file(after))) {
    if (!std::exchange(is_open, line.mark != ' ') && is_open) edits.push_back({first_line, 0, {}});
    if (line.mark == '+') edits.back().lines.emplace_back(line.text);
    if (line.mark == '-') ++edits.back().removed;
    if (line.mark != '+') ++first_line;
  }
  return edits;
}

}  // namespace netsplit
