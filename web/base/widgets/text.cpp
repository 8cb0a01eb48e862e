// Measures, breaks and draws text.
#include <algorithm>
#include <cmath>

#include "web/base/text/fallback_glyphs.h"
#include "web/base/text/scripts.h"
#include "web/base/text/text_layer.h"
#include "web/base/widgets/widgets.h"

namespace netsplit {
namespace {

constexpr float kLineStep = 1.28f;  ///< Times ImGui's font size, which makes 1.4 em.

const char* end_of(std::string_view text) { return text.data() + text.size(); }

/// The length of the whole clusters that fit.
std::size_t fitting_bytes(const ImFont* font, float width, std::string_view text) {
  std::size_t at = 0;
  while (at < text.size()) {
    const std::size_t end = end_of_cluster(text, at);
    width -= text_width(font, text.substr(at, end - at));
    if (width < 0) break;
    at = end;
  }
  return at;
}

/// A word that is longer than a line is broken after a full stop or a comma, or else anywhere.
std::size_t end_of_line(const ImFont* font, float width, std::string_view text) {
  constexpr std::size_t kLongestLine = 2048;  // keeps the time linear in a text without spaces
  constexpr float kRounding = 0.01f;
  text = text.substr(0, kLongestLine);
  std::size_t at = 0;
  for (float room = width + kRounding; at < text.size();) {
    const std::size_t end = end_of_word(text, std::min(text.find_first_not_of(' ', at), text.size()));
    room -= text_width(font, text.substr(at, end - at));
    if (room < 0) break;
    at = end;
  }
  if (at > 0 || text.empty()) return at;
  at = std::max(fitting_bytes(font, width, text), end_of_cluster(text, 0));
  const std::size_t mark = text.substr(0, at).find_last_of(".,");
  return mark == std::string_view::npos ? at : mark + 1;
}

}  // namespace

float text_width(const ImFont* font, std::string_view text) {
  if (text.empty()) return 0;
  text = fallback_glyphs().prepared(font, text);
  return font->CalcTextSizeA(font->FontSize * font->Scale, FLT_MAX, 0, text.data(), end_of(text)).x;
}

void draw_text(ImDrawList& out, ImFont* font, ImVec2 at, ImU32 colour, std::string_view text) {
  text = fallback_glyphs().prepared(font, text);
  if (!text.empty()) out.AddText(font, font->FontSize * font->Scale, at, colour, text.data(), end_of(text));
}

void draw_text_right(ImDrawList& out, ImFont* font, ImVec2 right, ImU32 colour, std::string_view text) {
  draw_text(out, font, {right.x - text_width(font, text), right.y}, colour, text);
}

bool draw_text_cut(ImDrawList& out, ImFont* font, ImVec2 at, float width, ImU32 colour, std::string_view text) {
  if (text_width(font, text) <= width) {
    draw_text(out, font, at, colour, text);
    return false;
  }
  constexpr std::string_view kEllipsis = "\xe2\x80\xa6";
  const std::string_view kept = text.substr(0, fitting_bytes(font, width - text_width(font, kEllipsis), text));
  draw_text(out, font, at, colour, kept);
  draw_text(out, font, {at.x + text_width(font, kept), at.y}, colour, kEllipsis);
  return true;
}

void draw_icon(ImDrawList& out, ImFont* font, ImVec2 centre, ImU32 colour, const char* icon) {
  const float size = font->FontSize * font->Scale;
  out.AddText(font, size, {std::round(centre.x - size / 2), std::round(centre.y - size / 2)}, colour, icon);
}

std::size_t end_of_word(std::string_view text, std::size_t at) {
  const auto stop = [&](std::size_t from) { return next_line_break(text, from); };
  const std::size_t end = stop(at);
  if (end == text.size() || end == 0 || text[end] != ' ' || text[end - 1] < '0' || text[end - 1] > '9') return end;
  const std::string_view next = text.substr(end + 1, stop(end + 1) - end - 1);
  const std::string_view unit = next.substr(0, next.find_first_of(".,;:)?!"));
  constexpr std::string_view kUnits[] = {"ns", "us", "ms", "s", "min", "%", "\xe2\x80\xb0", "B", "kB", "MB", "GB", "$"};
  const bool is_unit = std::find(std::begin(kUnits), std::end(kUnits), unit) != std::end(kUnits);
  return is_unit ? end + 1 + next.size() : end;
}

std::vector<std::string_view> wrapped_lines(ImFont* font, float width, std::string_view text) {
  std::vector<std::string_view> lines;
  for (const char* line = text.data(); line < end_of(text);) {
    const char* newline = std::find(line, end_of(text), '\n');
    const char* stop = line + end_of_line(font, width, {line, static_cast<std::size_t>(newline - line)});
    lines.emplace_back(line, static_cast<std::size_t>(stop - line));
    line = stop;
    while (line < newline && *line == ' ') ++line;
    if (line == newline && line < end_of(text)) ++line;
  }
  return lines;
}

float draw_wrapped(ImDrawList* out, ImFont* font, ImVec2 at, float width, ImU32 colour, std::string_view text) {
  const float size = font->FontSize * font->Scale;
  const float step = std::round(size * kLineStep);
  float y = at.y;
  if (out) text_layer().begin_block();
  const char* last_end = text.data();
  for (const std::string_view line : wrapped_lines(font, width, text)) {
    if (out) {
      draw_text(*out, font, {at.x, y + std::floor((step - size) / 2)}, colour, line);
      text_layer().add(line, {at.x, y}, {text_width(font, line), step}, line.data() != last_end);
    }
    last_end = end_of(line);
    y += step;
  }
  return y - at.y;
}

}  // namespace netsplit
