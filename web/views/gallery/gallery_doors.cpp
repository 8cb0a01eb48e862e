// Draws the five ways in: learn, design, be on call, write code, and check one's own files.
#include <cmath>

#include "icons.h"
#include "web/base/words.h"
#include "web/model/gallery/gallery_list.h"
#include "web/model/gallery/samples.h"
#include "web/model/lesson/lesson_progress.h"
#include "web/views/gallery/card_look.h"
#include "web/views/gallery/gallery.h"

namespace netsplit {
namespace {

constexpr float kButtonGap = 6;
constexpr float kDoorWords = 108;  ///< height of its title and text

void draw_door(const PanelContext& context, Rect rect, const char* title, std::string_view text,
               bool is_first = false) {
  using namespace card_look;
  const Palette& p = context.colours();
  ImDrawList& out = *ImGui::GetWindowDrawList();
  out.AddRectFilled(rect.min, rect.max, is_first ? p.accent_soft : p.hovered, kCorner);
  out.AddRect(rect.min, rect.max, is_first ? p.accent : p.hairline, kCorner);
  draw_text(out, context.fonts().semibold17, {rect.min.x + kInset, rect.min.y + 14}, p.text, title);
  draw_lines(context.fonts().regular14, {rect.min.x + kInset, rect.min.y + 44}, {rect.width() - 2 * kInset, 3 * kLine},
             is_first ? p.text : p.muted, text, kLine);
}

ImVec2 door_row(const PanelContext& context, Rect door, float row) {
  return {door.min.x + card_look::kInset, door.min.y + kDoorWords + row * (context.ui.pressable(32) + kButtonGap)};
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

/// The door to files is twice as wide as the others, and they wrap where there is less room.
void Gallery::draw_doors(const PanelContext& context) {
  constexpr float kBetween = 10;
  const ImVec2 min = ImGui::GetCursorScreenPos();
  const int columns = room_ >= 1000 ? 6 : room_ >= 520 ? 3 : 2;
  const ImVec2 pitch{(room_ + kBetween) / static_cast<float>(columns),
                     kDoorWords + 2 * context.ui.pressable(32) + kButtonGap + card_look::kInset + kBetween};
  const auto place = [&](int number, float width) {
    const int row = number / columns;
    const ImVec2 at{std::round(min.x + pitch.x * static_cast<float>(number % columns)),
                    min.y + pitch.y * static_cast<float>(row)};
    return Rect{at, {std::round(at.x + pitch.x * width - kBetween), at.y + pitch.y - kBetween}};
  };
  const auto offer = [&](int door, float row, std::string_view id) {
    ButtonLook look = look_of(id);
    look.width = place(door, 1).width() - 2 * card_look::kInset;
    draw_offer(context, id, door_row(context, place(door, 1), row), look);
  };
  draw_tour(context, place(0, 1));
  offer(0, 1, "article");
  draw_door(context, place(1, 1), tr("Design"), tr("Draw a system, load it, and see what breaks first."));
  offer(1, 0, "new");
  offer(1, 1, "shop");
  draw_door(context, place(2, 1), tr("Be on call"), tr("Find the cause of a real outage while the downtime grows."));
  offer(2, 0, "on_call");
  draw_door(context, place(3, 1), tr("Write code"), tr("Program a protocol, and get the smallest run that breaks it."));
  offer(3, 0, "code");
  draw_files(context, place(4, 2));
  card_look::go_on_below({min.x, place(4, 2).max.y + kBetween});
}

void Gallery::draw_tour(const PanelContext& context, Rect rect) {
  const MapTile* tile = tile_called("path.tour");
  const bool fresh = !tile || (tour_ && tour_->why == Recommendation::Why::start);
  const std::string label = fresh ? tr("Start here") : progress_words(*tile);
  const std::string text = fresh   ? tr("An hour, from one server to consensus and the cloud.")
                           : tour_ ? trf("Next: {}", entries_[tour_->entry].title)
                                   : tr("Taking it again clears your answers.");
  draw_door(context, rect, tr("Learn"), text, true);
  draw_text_right(*ImGui::GetWindowDrawList(), context.fonts().semibold12,
                  {rect.max.x - card_look::kInset, rect.min.y + 18}, context.colours().accent, label);
  const ButtonLook look{.label = tile ? tour_words(tour_) : tr("Take the tour"),
                        .kind = ButtonKind::primary,
                        .width = rect.width() - 2 * card_look::kInset};
  ImGui::SetCursorScreenPos(door_row(context, rect, 0));
  if (pressed(button(context.ui, "gallery.tour", look)) && tile) {
    follow(tour_path());
    if (!tour_)
      for (const std::size_t lesson : groups_.front().entries) keep_(place_of_lesson(entries_[lesson].name), {});
    begin_lesson(context, entries_[tour_ ? tour_->entry : groups_.front().entries.front()]);
  }
  here(nullptr, label + ": " + std::string(look.label) + ". " + text, "tour");
}

void Gallery::draw_files(const PanelContext& context, Rect rect) {
  using card_look::kInset;
  constexpr int kColumns = 3;
  const auto [min, max] = rect;
  const float height = context.ui.pressable(32);
  const float foot = door_row(context, rect, 0).y;
  draw_door(context, rect, tr("Check your files"),
            tr("Drop or paste them on this page. They stay in your browser. Or try a sample:"));
  ButtonLook choose = look_of("file");
  if (max.x - min.x < 300) choose.label = {};
  draw_offer(context, "file", {max.x - kInset - button_width(context.ui, choose), min.y + 23 - height / 2}, choose);
  const float width = std::floor((max.x - min.x - 2 * kInset - (kColumns - 1) * kButtonGap) / kColumns);
  int place = 0;
  for (const SampleKind& sample : sample_kinds()) {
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
