// Draws the map: a tile for each chapter and path, and the head of the one that was chosen.
#include <algorithm>
#include <cmath>

#include "icons.h"
#include "web/base/own_scenarios.h"
#include "web/base/words.h"
#include "web/model/gallery/gallery_list.h"
#include "web/views/gallery/card_look.h"
#include "web/views/gallery/gallery.h"

namespace netsplit {
namespace {

constexpr float kLeastTile = 150;
constexpr float kTileHeight = 46;
constexpr float kTileGap = 6;
constexpr float kPartHeading = 22;

}  // namespace

/// The parts stand side by side if there is room, and otherwise one below the other.
void Gallery::draw_map(const PanelContext& context) {
  if (pressed(button(context.ui, "gallery.home", {.icon = ICON_CHEVRON_LEFT, .label = tr("Home")}))) {
    on_map_ = false;
    chosen_ = nullptr;
  }
  here(nullptr, tr("Home"), "all");
  draw_heading(context, tr(map_path().title));
  const std::size_t parts = map_parts().size();
  const std::size_t fit =
      std::clamp<std::size_t>(static_cast<std::size_t>((room_ + kTileGap) / (kLeastTile + kTileGap)), 1, parts);
  const std::size_t columns = fit == parts ? 1 : fit;
  const ImVec2 step{std::floor((room_ + kTileGap) / static_cast<float>(fit)), kTileHeight + kTileGap};
  ImVec2 at = ImGui::GetCursorScreenPos();
  float foot = at.y;
  for (std::size_t part = 0; part < parts; ++part) {
    draw_text_cut(*ImGui::GetWindowDrawList(), context.fonts().semibold12, at,
                  step.x * static_cast<float>(columns) - kTileGap, context.colours().muted, tr(map_parts()[part]));
    std::size_t place = 0;
    for (const MapTile& tile : tiles_) {
      if (tile.part != part) continue;
      const ImVec2 corner{at.x + step.x * static_cast<float>(place % columns),
                          at.y + kPartHeading + step.y * static_cast<float>(place / columns)};
      draw_tile(context, tile, corner, {step.x - kTileGap, kTileHeight});
      foot = std::max(foot, corner.y + kTileHeight);
      ++place;
    }
    at = fit == parts ? ImVec2{at.x + step.x, at.y} : ImVec2{at.x, foot + card_look::kGap};
  }
}

void Gallery::draw_tile(const PanelContext& context, const MapTile& tile, ImVec2 min, ImVec2 size) {
  const ImVec2 max{min.x + size.x, min.y + size.y};
  const std::string id = "gallery." + tile.id;
  const std::string words = tile.path == &map_path() && tile.done == 0 && tile.cards > 0
                                ? trf("{} to explore", tile.cards + tile.examples)
                                : progress_words(tile);
  ImGui::SetCursorScreenPos(min);
  if (pressed(ImGui::InvisibleButton(id.c_str(), size))) chosen_ = &tile;
  const bool hovered = ImGui::IsItemHovered();
  here(nullptr, tile.title + ". " + words, tile.id);
  const Palette& p = context.colours();
  const ImU32 good = context.ui.theme.tone(Tone::good);
  ImDrawList& out = *ImGui::GetWindowDrawList();
  out.AddRectFilled(min, max, hovered ? p.pressed : p.hovered, Theme::kCorner);
  out.AddRectFilled({min.x, min.y + 6}, {min.x + 3, max.y - 6}, context.ui.theme.kind_hue(tile.part), 1.5f);
  if (hovered) out.AddRect(min, max, p.accent, Theme::kCorner);
  draw_text_cut(out, context.fonts().semibold14, {min.x + 10, min.y + 5}, size.x - 14, p.text, tile.title);
  draw_text(out, context.fonts().regular12, {min.x + 10, min.y + 25},
            tile.done > 0 && tile.done == tile.cards ? good : p.muted, words);
  if (tile.path && tile.cards > 0)
    card_look::draw_bar(context, {max.x - 50, min.y + 32}, 40,
                        static_cast<float>(tile.done) / static_cast<float>(tile.cards), good);
  focus_ring(context.ui, min, max, Theme::kCorner);
  context.ui.log.add(id, min, max);
}

/// The tile's name, the reader's progress, and a button back to the map.
void Gallery::draw_tile_head(const PanelContext& context) {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const Palette& p = context.colours();
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const ButtonLook look{.icon = ICON_CHEVRON_LEFT, .label = on_map_ ? tr("Map") : tr("Home"), .height = 40};
  const float left = button_width(context.ui, look) + 12;
  if (pressed(button(context.ui, "gallery.back", look))) chosen_ = nullptr;
  here(nullptr, tr("Back to the map"), "back");
  std::string words = progress_words(*tile_);
  if (tile_->path && tile_->cards > 0) words += trf(", {} minutes", tile_->minutes);
  if (tile_->is_path() && !context.phone) words.append(". ").append(tr(tile_->path->summary));
  draw_text_cut(out, context.fonts().semibold17, {at.x + left, at.y}, room_ - left, p.text, tile_->title);
  draw_text_cut(out, context.fonts().regular12, {at.x + left, at.y + 23}, room_ - left, p.muted, words);
  if (!tile_->path) draw_manage(context, {at.x + room_, at.y});
  card_look::go_on_below({at.x, at.y + 52});
}

void Gallery::draw_manage(const PanelContext& context, ImVec2 right) {
  const char* words = tr("Rename, save, remove");
  const ButtonLook look{.icon = ICON_FOLDER_OPEN,
                        .label = context.phone ? "" : words,
                        .tip = context.phone ? words : "",
                        .kind = ButtonKind::quiet};
  ImGui::SetCursorScreenPos({right.x - button_width(context.ui, look), right.y});
  if (pressed(button(context.ui, "gallery.manage", look))) context.ask(request::Browse{std::string(kOwnScenarios)});
  here(nullptr, words, "manage");
}

}  // namespace netsplit
