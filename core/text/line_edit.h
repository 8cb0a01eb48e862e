#pragma once
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

// Changes to whole lines of a user's file, which leave all other lines as they are.
namespace netsplit {

struct LineEdit {
  std::size_t line = 1;            ///< the first line that is replaced, from 1. Past the end, `lines` are appended
  std::size_t removed = 0;         ///< with 0, `lines` are inserted before `line`
  std::vector<std::string> lines;  ///< without line ends
  bool operator==(const LineEdit&) const = default;
};

/// Without their line ends, which may be LF or CRLF.
std::vector<std::string_view> lines_of_file(std::string_view text);

/// Whether both change the same line, or one inserts among the lines that the other replaces.
bool overlap(const LineEdit& a, const LineEdit& b);

/// Line numbers are those of `text`. Insertions at one place keep their order, and new lines get the file's line end.
/// REQUIRES: no two edits overlap.
std::string with_edits(std::string_view text, std::span<const LineEdit> edits);

/// The edits that turn one text into the other. `first_line`: the number of the first line of `before`.
std::vector<LineEdit> edits_between(std::string_view before, std::string_view after, std::size_t first_line = 1);

}  // namespace netsplit
