#include "web/views/dashboard/legend.h"

#include <algorithm>

#include "web/base/words.h"

namespace netsplit::dashboard {
namespace {

constexpr float kSwatch = 18;
constexpr float kValueWidth = 74;  ///< The same for all values, so that nothing moves as they change.
constexpr float kAfterName = 6;

float true_word_width(const PanelLook& look) { return text_width(look.context.fonts().regular12, tr("true")) + 6; }

}  // namespace

Legend::Legend(const PanelLook& look, float width, int most_rows) : look_(look), width_(width) {
  if (lay_out(most_rows)) return;
  with_values_ = false;
  lay_out(most_rows);
}

bool Legend::lay_out(int most_rows) {
  constexpr float kRoomForCount = 24;
  const bool compares = look_.reading.compares;
  const float values =
      !with_values_ ? 8 : kValueWidth + (compares ? kSwatch + true_word_width(look_) + kValueWidth : 0);
  const float widest_name = std::max(24.0f, width_ - kSwatch - kAfterName - values - kRoomForCount);
  entries_.clear();
  rows_ = 1;
  float x = 0;
  for (std::size_t i = 0; i < look_.reading.curves.size(); ++i) {
    if (!look_.shows(i)) continue;
    const std::string_view own = look_.reading.curves[i].name;
    const std::string_view name = own == "Value" && compares ? tr("seen") : own;
    const float name_width = std::min(text_width(look_.context.fonts().regular12, name) + 1, widest_name);
    const float width = kSwatch + name_width + kAfterName + values;
    if (x > 0 && x + width > width_ - kRoomForCount) {
      if (rows_ == most_rows) return false;
      ++rows_;
      x = 0;
    }
    entries_.push_back({i, name, {x, height() - kTextRow}, name_width, width});
    x += width;
  }
  return true;
}

void Legend::draw_values(const Entry& entry, ImVec2 at, ImU32 ink) const {
  ImDrawList& out = *ImGui::GetWindowDrawList();
  ImFont* font = look_.context.fonts().regular12;
  const Palette& colours = look_.context.colours();
  const CurvePair& curve = look_.reading.curves[entry.curve];
  draw_text(out, font, at, colours.text, value_words(look_.panel, look_.value(curve.seen)));
  if (!look_.reading.compares) return;
  at.x += kValueWidth;
  for (const float dash : {0.0f, 8.0f}) out.AddRectFilled({at.x + dash, at.y + 6}, {at.x + dash + 5, at.y + 9}, ink);
  draw_text(out, font, {at.x + kSwatch, at.y}, colours.muted, tr("true"));
  draw_text(out, font, {at.x + kSwatch + true_word_width(look_), at.y}, colours.text,
            value_words(look_.panel, look_.value(curve.truth)));
}

std::optional<std::size_t> Legend::draw(ImVec2 origin) const {
  const PanelContext& context = look_.context;
  ImDrawList& out = *ImGui::GetWindowDrawList();
  ImFont* font = context.fonts().regular12;
  std::optional<std::size_t> pointed;
  for (const Entry& entry : entries_) {
    const ImVec2 at{origin.x + entry.at.x, origin.y + entry.at.y};
    const ImU32 ink = context.ui.theme.kind_hue(entry.curve);
    out.AddRectFilled({at.x, at.y + 6}, {at.x + 13, at.y + 9}, ink);
    draw_text_cut(out, font, {at.x + kSwatch, at.y}, entry.name_width, context.colours().muted, entry.name);
    if (with_values_) draw_values(entry, {at.x + kSwatch + entry.name_width + kAfterName, at.y}, ink);
    // The count of the hidden curves belongs to the entry of one that is shown alone.
    const Rect place{at, {at.x + (look_.alone ? width_ : entry.width), at.y + kTextRow}};
    if (place.contains(ImGui::GetIO().MousePos)) pointed = entry.curve;
  }
  if (const std::size_t hidden = look_.reading.curves.size() - entries_.size(); hidden > 0)
    draw_text_right(out, font, {origin.x + width_, origin.y + height() - kTextRow}, context.colours().muted,
                    fmt::format("+{}", hidden));
  return pointed;
}

}  // namespace netsplit::dashboard
