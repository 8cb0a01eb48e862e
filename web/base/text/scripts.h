#pragma once
#include <cstddef>
#include <string_view>

// What drawing and line breaking need to know about writing systems. Positions are bytes of UTF-8.
namespace netsplit {

struct CodePoint {
  char32_t value = 0;
  std::size_t end = 0;
};
/// REQUIRES: at < text.size(). Bytes that are not UTF-8 give U+FFFD.
CodePoint code_point_at(std::string_view text, std::size_t at);

bool is_ascii(std::string_view text);
bool is_right_to_left(char32_t c);
/// Whether the first letter is of such a script.
bool begins_right_to_left(std::string_view text);
/// Its letters change with their neighbours, as in Arabic and Devanagari.
bool needs_shaping(char32_t c);

/// The end of what must be drawn in one piece: a letter with its marks, or a word that needs shaping.
std::size_t end_of_cluster(std::string_view text, std::size_t at);
/// The first place after `at` where a line may end: before a space, or beside a Chinese or Japanese character.
std::size_t next_line_break(std::string_view text, std::size_t at);

}  // namespace netsplit
