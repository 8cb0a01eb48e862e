#include "web/base/text/scripts.h"

#include <algorithm>
#include <cassert>
#include <span>

#include "imgui_internal.h"

namespace netsplit {
namespace {

struct CodeRange {
  char32_t first;
  char32_t last;
};

constexpr char32_t kJoiner = 0x200d;
constexpr CodeRange kRightToLeft[] = {{0x590, 0x8ff}, {0xfb1d, 0xfdff}, {0xfe70, 0xfefc}};
/// The scripts of India, Tibetan, Burmese, Hangul's single letters, Khmer and Mongolian.
constexpr CodeRange kShaped[] = {{0x900, 0xdff}, {0xf00, 0x109f}, {0x1100, 0x11ff}, {0x1780, 0x18af}};
/// Accents, the vowels and tones of Thai and Lao, joiners, variation selectors and skin tones.
constexpr CodeRange kCombining[] = {{0x300, 0x36f},   {0xe31, 0xe31},   {0xe33, 0xe3a},   {0xe47, 0xe4e},
                                    {0xeb1, 0xeb1},   {0xeb3, 0xebc},   {0xec8, 0xecd},   {0x200c, 0x200d},
                                    {0x20d0, 0x20ff}, {0x3099, 0x309a}, {0xfe00, 0xfe0f}, {0x1f3fb, 0x1f3ff}};
/// Korean is not among them: its lines end at spaces.
constexpr CodeRange kIdeographic[] = {
    {0x2e80, 0x312f}, {0x3190, 0x9fff}, {0xf900, 0xfaff}, {0xff00, 0xff9f}, {0x20000, 0x3ffff}};
constexpr std::u32string_view kNeverBeginsLine =
    U".,;:!?)]%”’…、。，．：；！？）］｝〉》」』】〕・ー々ぁぃぅぇぉっゃゅょァィゥェォッャュョ";
constexpr std::u32string_view kNeverEndsLine = U"([“‘（［｛〈《「『【〔";

bool is_in_ranges(char32_t c, std::span<const CodeRange> ranges) {
  return c >= ranges.front().first &&
         std::any_of(ranges.begin(), ranges.end(), [c](CodeRange r) { return c >= r.first && c <= r.last; });
}

}  // namespace

CodePoint code_point_at(std::string_view text, std::size_t at) {
  assert(at < text.size());
  unsigned value = static_cast<unsigned char>(text[at]);
  const int bytes = value < 0x80 ? 1 : ImTextCharFromUtf8(&value, text.data() + at, text.data() + text.size());
  return {value, at + static_cast<std::size_t>(std::max(1, bytes))};
}

bool is_ascii(std::string_view text) {
  return std::all_of(text.begin(), text.end(), [](unsigned char c) { return c < 0x80; });
}

bool is_right_to_left(char32_t c) { return is_in_ranges(c, kRightToLeft); }
bool needs_shaping(char32_t c) { return is_right_to_left(c) || is_in_ranges(c, kShaped); }

bool begins_right_to_left(std::string_view text) {
  for (std::size_t at = 0; at < text.size(); ++at)
    if (static_cast<unsigned char>(text[at]) >= 'A') return is_right_to_left(code_point_at(text, at).value);
  return false;
}

std::size_t end_of_cluster(std::string_view text, std::size_t at) {
  constexpr std::size_t kLongestCluster = 72;
  CodePoint last = code_point_at(text, at);
  const bool is_shaped = needs_shaping(last.value);
  while (last.value > ' ' && last.end < std::min(text.size(), at + kLongestCluster)) {
    const CodePoint next = code_point_at(text, last.end);
    const bool is_joined = last.value == kJoiner && next.value > ' ';
    if (!is_joined && !is_in_ranges(next.value, kCombining) && !(is_shaped && needs_shaping(next.value))) break;
    last = next;
  }
  return last.end;
}

std::size_t next_line_break(std::string_view text, std::size_t at) {
  for (char32_t before = 0; at < text.size() && text[at] != ' '; at = end_of_cluster(text, at)) {
    const char32_t c = code_point_at(text, at).value;
    if (before != 0 && (is_in_ranges(before, kIdeographic) || is_in_ranges(c, kIdeographic)) &&
        kNeverBeginsLine.find(c) == std::u32string_view::npos &&
        kNeverEndsLine.find(before) == std::u32string_view::npos)
      break;
    before = c;
  }
  return at;
}

}  // namespace netsplit
