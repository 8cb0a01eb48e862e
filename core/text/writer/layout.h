#pragma once
#ifndef NETSPLIT_TEXT_WRITER
#error "Only the writer works on text. Return a Patch (core/text/patch.h)."
#endif
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

// Where the values of a JSON or YAML document stand in its text. Private to the writer (core/text/patch.h).
namespace netsplit::writer {

/// A value, with its key or its dash. Positions count bytes, and `begin <= mark <= value <= end`.
struct Layout {
  /// An alias counts as a scalar. JSON has only flow style.
  enum class Style : std::uint8_t { scalar, flow, block };
  Style style = Style::scalar;
  bool is_map = false;
  std::string key;
  std::string anchor;     ///< The name that it defines, if any.
  std::string alias;      ///< The name that it repeats, if it is an alias.
  std::size_t begin = 0;  ///< Of its key or dash; without those, of the value.
  std::size_t mark = 0;   ///< Behind its colon or dash.
  std::size_t value = 0;  ///< Of the value, with its anchor and its tag.
  std::size_t inside =
      0;                ///< Behind the opening bracket. In block style, the end of the key's line or the first member.
  std::size_t end = 0;  ///< Behind the value. In block style, the end of its last line.
  std::vector<Layout> members;
};

/// Without members, which are read only where an edit leads. REQUIRES: JsonTree::parse accepts the text.
Layout json_layout(std::string_view text);
void read_json_members(std::string_view text, Layout& container);

/// Of the first document that is not empty. REQUIRES: Document::yaml accepts the text.
Layout yaml_layout(std::string_view text);

/// Whether there is a comment among the members of a YAML collection, at any depth.
bool holds_comment(std::string_view text, const Layout& layout);

/// The position of the line break that ends this line, or the size of the text.
inline std::size_t end_of_line(std::string_view text, std::size_t at) {
  const std::size_t end = text.find_first_of("\r\n", at);
  return end == std::string_view::npos ? text.size() : end;
}

/// The first position that is neither white space nor part of a comment.
inline std::size_t next_token(std::string_view text, std::size_t at) {
  while (at < text.size() && (text[at] == '#' || static_cast<unsigned char>(text[at]) <= ' '))
    at = text[at] == '#' ? end_of_line(text, at) : at + 1;
  return at;
}

}  // namespace netsplit::writer
