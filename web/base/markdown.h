#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace netsplit {

/// A stretch of text in one style.
struct TextRun {
  std::string text;  ///< "\n" alone: a new line begins here
  bool strong = false;
  bool emphasis = false;
  bool code = false;
  std::string link;  ///< an address that begins with http:// or https://; empty for none
};

/// A paragraph, a heading, an item of a list, a block of code, a cell of a table.
struct TextBlock {
  enum class Kind : std::uint8_t { paragraph, heading, code, rule, cell };
  Kind kind = Kind::paragraph;
  int level = 0;       ///< of a heading: 1 to 6
  int indent = 0;      ///< lists and quotations that it is in
  std::string marker;  ///< of an item: a bullet or "2."; empty for the item's further paragraphs
  bool quoted = false;
  int column = 0;  ///< of a cell; column 0 begins a row
  std::vector<TextRun> runs;
};

/// Parses CommonMark with tables into a flat list of blocks. The number of blocks is limited, because texts are
/// untrusted. HTML stays plain text, an image becomes its description, and a link that does not lead to the web keeps
/// only its words.
std::vector<TextBlock> parse_markdown(std::string_view text);

/// The words of a block, for screen readers.
std::string plain_text(const TextBlock& block);
/// The words of all blocks, with one line for each block or table row.
std::string plain_text(std::string_view markdown);

}  // namespace netsplit
