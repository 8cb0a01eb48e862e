// Draws the three ways in: the tour, a system of one's own, and one's own files.
#include <algorithm>
#include <cmath>

#include "icons.h"
#include "web/base/words.h"
#include "web/model/gallery/gallery_list.h"
#include "web/model/gallery/samples.h"
#include "web/views/gallery/card_look.h"
#include "web/views/gallery/gallery.h"

namespace netsplit {
namespace {

constexpr float kRoomForThreeDoors = 900;
constexpr float kButtonGap = 6;

/// Draws a door's frame and title, and its text down to `foot`.
void draw_door(const PanelContext& context, ImVec2 min, ImVec2 max, float foot, const char* title, const char* text,
               float text_top) {
  using namespace card_look;
  const Palette& p = context.colours();
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const ImVec2 at{min.x + kInset, min.y + text_top};
  out.AddRectFilled(min, max, p.hovered, kCorner);
  out.AddRect(min, max, p.hairline, kCorner);
  draw_text(out, context.fonts().semibold17, {at.x, min.y + 16}, p.text, title);
  draw_lines(context.fonts().regular14, at, {max.x - kInset - at.x, foot - at.y}, p.muted, text, kLine);
}

}  // namespace

ButtonLook Gallery::look_of(std::string_view offer) const {
  for (const GalleryOffer& o : offers_)
    if (o.id == offer) return {.icon = o.icon, .label = o.label, .tip = o.tip};
  return {};
}

void Gallery::draw_offer(const PanelContext& context, std::string_view id, ImVec2 at, const ButtonLook& look) {
  ImGui::SetCursorScreenPos(at);
  if (pressed(button(context.ui, "gallery." + std::string(id), look))) pressed_ = id;
  here(nullptr, std::string(look_of(id).label).append(". ").append(look.tip), id);
}

void Gallery::draw_doors(const PanelContext& context) {
  using card_look::kGap;
  const ImVec2 min = ImGui::GetCursorScreenPos();
  const float right = min.x + room_;
  const float button = context.ui.pressable(32);
  float foot = min.y + 112 + 2 * button;
  if (room_ >= kRoomForThreeDoors) {
    const float files = right - 360;
    const float drawing = files - kGap - 264;
    draw_tour(context, min, {drawing - kGap, foot});
    draw_drawing(context, {drawing, min.y}, {files - kGap, foot});
    draw_files(context, {files, min.y}, {right, foot});
  } else {
    const float drawing = min.y + 136 + button;
    const float files = drawing + 116 + 2 * button;
    foot += files - min.y;
    draw_tour(context, min, {right, drawing - 10});
    draw_drawing(context, {min.x, drawing}, {right, files - 10});
    draw_files(context, {min.x, files}, {right, foot});
  }
  card_look::go_on_below({min.x, foot + 10});
}

void Gallery::draw_tour(const PanelContext& context, ImVec2 min, ImVec2 max) {
  using namespace card_look;
  const MapTile* tile = tile_called("path.tour");
  if (!tile) return;
  const GalleryEntry& entry = entries_[tour_ ? tour_->entry : tile->sections.front().entries.front()];
  const bool fresh = tour_ && tour_->why == Recommendation::Why::start;
  const Palette& p = context.colours();
  ImDrawList& out = *ImGui::GetWindowDrawList();
  out.AddRectFilled(min, max, p.accent_soft, kCorner);
  const float picture = max.x - min.x >= 400 ? 160 : 0;
  if (picture > 0) {
    out.AddRectFilled({max.x - picture, min.y}, max, p.background, kCorner, ImDrawFlags_RoundCornersRight);
    wish(entry, {max.x - picture + 6, min.y}, {max.x - 6, max.y - 6});
  }
  out.AddRect(min, max, p.accent, kCorner);
  const float left = min.x + kInset;
  const float room = max.x - picture - kInset - left;
  const std::string label = fresh ? tr("Start here") : progress_words(*tile);
  const std::string text =
      fresh   ? trf("{} short lessons, about an hour: from one server to clocks, consensus and the cloud.", tile->cards)
      : tour_ ? trf("Next: {}", entry.title)
              : tr("You have finished the tour. Taking it again clears your answers. The map below has much more.");
  const ButtonLook look{.icon = ICON_PLAY, .label = tour_words(tour_), .kind = ButtonKind::primary};
  const float foot = max.y - kInset - button_height(context.ui, look);
  draw_text(out, context.fonts().semibold12, {left, min.y + 12}, p.accent, label);
  if (!fresh) {
    const float x = left + text_width(context.fonts().semibold12, label) + 10;
    draw_bar(context, {x, min.y + 19}, left + room - x,
             static_cast<float>(tile->done) / static_cast<float>(tile->cards), context.ui.theme.tone(Tone::good));
  }
  draw_text_cut(out, context.fonts().semibold22, {left, min.y + 30}, room, p.text, tr("The tour"));
  draw_lines(context.fonts().regular14, {left, min.y + 62}, {room, foot - min.y - 66}, p.text, text, kLine);
  ImGui::SetCursorScreenPos({left, foot});
  if (pressed(button(context.ui, "gallery.tour", look))) {
    follow(tour_path());
    if (!tour_)
      for (const GallerySection& section : tile->sections)
        for (const std::size_t lesson : section.entries) keep_(place_of_lesson(entries_[lesson].name), {});
    begin_lesson(context, entry);
  }
  here(nullptr, label + ": " + std::string(look.label) + ". " + text, "tour");
}

void Gallery::draw_drawing(const PanelContext& context, ImVec2 min, ImVec2 max) {
  using card_look::kInset;
  const float row = context.ui.pressable(32) + kButtonGap;
  const float foot = max.y - kInset - 2 * row + kButtonGap;
  draw_door(context, min, max, foot, tr("Build a system"),
            tr("Draw services and databases, or program a protocol. Then break it."),
            room_ >= kRoomForThreeDoors ? 50 : 42);
  const ButtonLook fresh = look_of("new");
  draw_offer(context, "new", {min.x + kInset, foot}, fresh);
  draw_offer(context, "shop", {min.x + kInset + button_width(context.ui, fresh) + kButtonGap, foot}, look_of("shop"));
  draw_offer(context, "code", {min.x + kInset, foot + row}, look_of("code"));
}

void Gallery::draw_files(const PanelContext& context, ImVec2 min, ImVec2 max) {
  using card_look::kInset;
  constexpr int kColumns = 3;
  const float height = context.ui.pressable(32);
  const float foot = max.y - kInset - 2 * height - kButtonGap;
  draw_door(context, min, max, foot, tr("Bring your own files"),
            tr("Drop or paste them on this page. They stay in your browser. Or try a sample:"), 50);
  ButtonLook choose = look_of("file");
  if (max.x - min.x < 300) choose.label = {};
  draw_offer(context, "file", {max.x - kInset - button_width(context.ui, choose), min.y + 27 - height / 2}, choose);
  const float width = std::floor((max.x - min.x - 2 * kInset - (kColumns - 1) * kButtonGap) / kColumns);
  int place = 0;
  for (const SampleFile& sample : sample_kinds()) {
    const std::string id = "sample." + std::string(sample.kind);
    ButtonLook look = look_of(id);
    look.width = width;
    draw_offer(context, id,
               {min.x + kInset + static_cast<float>(place % kColumns) * (width + kButtonGap),
                foot + static_cast<float>(place / kColumns) * (height + kButtonGap)},
               look);
    ++place;
  }
}

}  // namespace netsplit
