#include "web/views/draw/part_list.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/edit/annotations.h"
#include "core/search/capacity/capacity_words.h"
#include "core/text/plain_text.h"
#include "icons.h"
#include "web/base/widgets/double_click.h"
#include "web/base/words.h"
#include "web/model/draw/part_graph.h"

namespace netsplit {
namespace {

struct GroupName {
  std::optional<PartGroup> group;
  const char* id;
  const char* tab;
  const char* heading;
};
constexpr GroupName kGroupNames[] = {
    {PartGroup::common, "common", later("Common"), later("Common parts")},
    {PartGroup::data, "data", later("Data"), later("Databases, logs and files")},
    {PartGroup::other, "other", later("Other"), later("Other parts")},
    {std::nullopt, "frames", later("Frames"), later("Frames and notes")},
};

constexpr float kTileHeight = 36;
constexpr float kTileGap = 3;

std::size_t tile_columns() { return ImGui::GetContentRegionAvail().x >= 330 ? 3 : 2; }

/// Beside the panel and below the strip, so that it covers neither the list nor a setting nor a figure.
void explain_tile(const PanelContext& context, std::string_view help) {
  constexpr float kBelowStrip = 300;
  if (context.phone || ImGui::IsItemActive() || !ImGui::IsItemHovered(ImGuiHoveredFlags_DelayNormal)) return;
  const ImVec2 at{ImGui::GetWindowPos().x + ImGui::GetWindowWidth() + 8,
                  std::max(ImGui::GetItemRectMin().y, kBelowStrip)};
  tooltip_beside(context.ui, at, at, help);
}

}  // namespace

std::vector<const PartKind*> PartList::offered(const PanelContext& context, PartGroup group) const {
  std::vector<const PartKind*> kinds = kinds_in(group);
  if (const Challenge* challenge = context.scenario.challenge.get())
    std::erase_if(kinds, [&](const PartKind* kind) { return !challenge->offer(kind->role); });
  return kinds;
}

std::string PartList::price_words(const PartKind& kind) {
  const ScenarioDocument& document = drawing_.document();
  if (priced_text_ != document.json()) {
    priced_text_ = document.json();
    Datum basis =
        Datum::list({document.written("/version"), document.written("/prices"), document.written("/defaults")});
    if (basis != price_basis_) prices_.clear();
    price_basis_ = std::move(basis);
  }
  const auto [price, is_new] = prices_.try_emplace(kind.id);
  if (is_new) price->second = price_of_new_part(kind, document);
  if (!price->second) return {};
  return *price->second < 0.5 ? std::string(tr("by use")) : trf("{}/month", capacity::dollar_words(*price->second));
}

bool PartList::draw_tiles(const PanelContext& context, const std::vector<Tile>& tiles) {
  const std::size_t columns = tile_columns();
  const ImVec2 origin = ImGui::GetCursorScreenPos();
  const ImVec2 pitch{std::floor((ImGui::GetContentRegionAvail().x + kTileGap) / static_cast<float>(columns)),
                     context.ui.pressable(kTileHeight) + kTileGap};
  const Palette& p = context.colours();
  ImDrawList& out = *ImGui::GetWindowDrawList();
  bool is_used = false;
  for (std::size_t i = 0; i < tiles.size(); ++i) {
    const Tile& tile = tiles[i];
    const std::size_t row = i / columns;
    const ImVec2 min{origin.x + pitch.x * static_cast<float>(i % columns),
                     origin.y + pitch.y * static_cast<float>(row)};
    const ImVec2 max{min.x + pitch.x - kTileGap, min.y + pitch.y - kTileGap};
    ImGui::SetCursorScreenPos(min);
    if (ImGui::InvisibleButton(tile.id.c_str(), {max.x - min.x, max.y - min.y}) && !ends_double_click()) {
      context.ask(request::Draw(tile.request));
      is_used = true;
    } else if (!context.ui.touch && ImGui::IsItemActive() && ImGui::IsMouseDragging(ImGuiMouseButton_Left)) {
      drawing_.dragged = {tile.request, std::string(tile.label)};  // A finger scrolls the list instead.
    }
    out.AddRectFilled(min, max, ImGui::IsItemHovered() ? p.pressed : p.hovered, Theme::kCorner);
    const float middle = std::round((min.y + max.y) / 2);
    const float left = min.x + 24;
    draw_icon(out, context.fonts().icon16, {min.x + 12, middle}, p.accent, tile.icon);
    draw_text_cut(out, context.fonts().regular12, {left, middle - (tile.price.empty() ? 8.0f : 15.0f)}, max.x - left,
                  p.text, tile.label);
    draw_text_cut(out, context.fonts().regular12, {left, middle - 1}, max.x - left, p.muted, tile.price);
    focus_ring(context.ui, min, max, Theme::kCorner);
    context.ui.log.add(tile.id, min, max);
    if (!tile.price.empty()) context.ui.log.add(fmt::format("list.{}.{}", tile.label, tile.price), min, max);
    explain_tile(context, tile.help);
  }
  return is_used;
}

void PartList::draw_group(const PanelContext& context, PartGroup group, std::size_t part) {
  const std::vector<const PartKind*> with_keys = kinds_in(PartGroup::common);
  std::vector<Tile> tiles;
  std::vector<const PartKind*> kinds = offered(context, group);
  // A tab hides the common parts, and readers look for their database among the others.
  if (group == PartGroup::data && part != Drawing::kNone)
    for (const PartKind* kind : offered(context, PartGroup::common))
      if (shape_of_role(kind->role) == PartShape::store) kinds.insert(kinds.begin(), kind);
  for (const PartKind* kind : kinds) {
    const auto key = std::find(with_keys.begin(), with_keys.end(), kind) - with_keys.begin();
    tiles.push_back(
        {fmt::format("draw.add.{}", kind->id),
         part_icon(kind->role),
         tr(kind->label),
         price_words(*kind),
         key < std::ssize(with_keys) ? fmt::format("{} ({})", tr(kind->doc), key + 1) : std::string(tr(kind->doc)),
         {.what = request::Draw::What::add, .part = part, .text = std::string(kind->id)}});
  }
  if (draw_tiles(context, tiles)) tab_ = group;
}

void PartList::draw_extras(const PanelContext& context) {
  using What = request::Draw::What;
  const std::size_t frame = drawing_.subject.frame;
  std::vector<Tile> tiles;
  const auto add_frame = [&](const char* id, const char* icon, const char* label, const char* help,
                             std::int64_t zones) {
    tiles.push_back({id, icon, label, {}, help, {.what = What::add_frame, .amount = zones, .frame = frame}});
  };
  if (frame == Drawing::kNone)
    add_frame("draw.add.region", ICON_MAXIMIZE, tr("Region"), tr("A frame. The first one takes in the whole system."),
              0);
  add_frame("draw.add.zone", ICON_MINIMIZE, tr("Zone"), tr("A frame. Drag parts into it."), 1);
  add_frame("draw.add.zones", ICON_LAYOUT_GRID, tr("3 zones"),
            tr("A frame that deals out the machines of each part in it to three zones."), 3);
  if (frame != Drawing::kNone || drawing_.parts().empty()) return static_cast<void>(draw_tiles(context, tiles));
  tiles.push_back({"draw.add.note",
                   ICON_FILE_TEXT,
                   tr("Note"),
                   {},
                   tr("Any words. They have no effect on the run."),
                   {What::add_note}});
  draw_tiles(context, tiles);
  draw_choosers(context);
}

/// Frames and notes can be selected here without a pointer.
void PartList::draw_choosers(const PanelContext& context) {
  ChipRow row(context);
  if (row.add("draw.zones", {.icon = ICON_SHUFFLE,
                             .label = drawing_.zoned() ? tr("Remove the zones") : tr("Spread over three zones"),
                             .kind = ButtonKind::quiet}))
    context.ask(request::Draw{.what = request::Draw::What::zones, .amount = drawing_.zoned() ? 0 : 1});
  if (drawing_.frames().empty() && drawing_.notes() == 0) return;
  if (row.add("draw.frames",
              {.icon = ICON_CHEVRON_DOWN, .label = tr("Select a frame or a note"), .kind = ButtonKind::quiet}))
    ImGui::OpenPopup("draw.frames");
  if (!begin_choices("draw.frames")) return;
  const auto offer = [&](const std::string& id, std::string_view words, const Drawing::Subject& subject) {
    if (!choice(context, id, words)) return;
    context.selection.clear();
    drawing_.subject = subject;
  };
  for (std::size_t i = 0; i < drawing_.frames().size(); ++i) {
    const std::string words = full_frame_words(drawing_.frames()[i]);
    offer("draw.frames." + words, words, {.frame = i});
  }
  for (std::size_t i = 0; i < drawing_.notes(); ++i)
    offer(fmt::format("draw.notes.{}", i), one_line(drawing_.document().written(note_place(i))["text"].text, 28),
          {.note = i});
  end_choices();
}

void PartList::draw_tabs(const PanelContext& context) {
  std::vector<const GroupName*> names;
  float words = 0;
  for (const GroupName& name : kGroupNames) {
    if (name.group && offered(context, *name.group).empty()) continue;
    names.push_back(&name);
    words += text_width(context.fonts().regular14, tr(name.tab));
  }
  if (tab_ && offered(context, *tab_).empty()) tab_ = names.front()->group;
  const float padding = (ImGui::GetContentRegionAvail().x - words) / static_cast<float>(names.size());
  for (const GroupName* name : names) {
    if (name != names.front()) ImGui::SameLine(0, 0);
    if (button(context.ui, fmt::format("draw.group.{}", name->id),
               {.label = tr(name->tab),
                .kind = ButtonKind::quiet,
                .toggle = true,
                .chosen = name->group == tab_,
                .width = std::floor(text_width(context.fonts().regular14, tr(name->tab)) + padding),
                .height = 26}))
      tab_ = name->group;
  }
}

void PartList::draw(const PanelContext& context, std::size_t part) {
  if (part != Drawing::kNone) {
    draw_tabs(context);
    return tab_ ? draw_group(context, *tab_, part) : draw_extras(context);
  }
  for (const GroupName& name : kGroupNames) {
    if (name.group && offered(context, *name.group).empty()) continue;
    paragraph(context.ui, context.fonts().semibold12, context.colours().muted, tr(name.heading));
    name.group ? draw_group(context, *name.group, part) : draw_extras(context);
  }
}

}  // namespace netsplit
