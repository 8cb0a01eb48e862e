// What the gallery shows, and how keys and the page's list of links move through it.
#include "web/views/gallery/gallery.h"

#include <algorithm>
#include <utility>

#include "core/scenario/built_in/built_in.h"
#include "imgui_internal.h"
#include "web/base/words.h"
#include "web/model/gallery/find_entry.h"
#include "web/model/gallery/gallery_list.h"

namespace netsplit {
namespace {

constexpr std::size_t kLongestQuery = 60;

/// In the gallery, Space types a space and must not activate the focused item.
void leave_space_to_typing() {
  if (!ImGui::IsKeyDown(ImGuiKey_Space)) return;
  ImGuiContext& g = *ImGui::GetCurrentContext();
  g.NavActivateId = g.NavActivateDownId = g.NavActivatePressedId = 0;
}

}  // namespace

void Gallery::open(Kept kept, Keep keep) {
  kept_ = std::move(kept);
  keep_ = std::move(keep);
  stale_ = true;
  scroll_to_ = 0.0f;
  query_.clear();
  tile_ = nullptr;
  point_at_first_ = pointed_ = on_map_ = keeps_scroll_ = false;
  told_.clear();
  pointed_at_.clear();
  pressed_.clear();
}

bool Gallery::is_search_incomplete() const { return !query_.empty() && !has_all_scenario_texts(); }

void Gallery::find() {
  const MapTile* path = query_.empty() && tile_ && tile_->is_path() ? tile_ : nullptr;
  found_.clear();
  lead_.reset();
  if (!query_.empty()) {
    found_ = find_entries(entries_, query_);
  } else {
    if (tile_) found_ = tile_->sections;
    lead_ = path ? recommend_on(*path->path, entries_) : recommend(entries_, last_lesson_, followed_);
  }
  if (is_search_incomplete()) {
    if (found_.empty()) found_.emplace_back();
    found_.front().title = tr("Still searching the text of the lessons \xe2\x80\xa6");
    return;  // The list would announce how many were found.
  }
  list_ = gallery_json(entries_, {query_, tour_, lead_, offers_, tiles_, path, found_});
}

void Gallery::find_typed(std::string typed) {
  if (typed == query_) return;
  refresh();
  query_ = std::move(typed);
  tile_ = nullptr;
  find();
  scroll_to_ = 0.0f;
  point_at_first_ = true;
}

void Gallery::choose(const MapTile* tile) {
  scroll_to_ = tile_ && !tile ? map_scroll_ : 0.0f;
  tile_ = tile;
  query_.clear();
  find();
}

void Gallery::follow(const LearningPath& path) {
  keep_(kPathPlace, std::string(path.id));
  followed_ = &path;
}

const MapTile* Gallery::tile_called(std::string_view id) const {
  for (const MapTile& tile : tiles_)
    if (tile.id == id) return &tile;
  return nullptr;
}

void Gallery::follow_list(std::string_view what) {
  constexpr std::string_view kPoint = "point.";
  constexpr std::string_view kPress = "press.";
  if (what.starts_with(kPoint)) point_from_list(what.substr(kPoint.size()));
  if (!what.starts_with(kPress)) return;
  pressed_ = what.substr(kPress.size());
  if (pressed_ == "tour") follow(tour_path());
  const MapTile* tile = tile_called(pressed_);
  if (!tile) return;
  if (tile->path) follow(*tile->path);
  choose(tile == tile_ ? nullptr : tile);
}

/// The list has the whole map at once, so the picture turns to the chapter of the link that has the focus.
void Gallery::point_from_list(std::string_view id) {
  const auto entry = find_entry(entries_, id);
  told_by_list_ = true;
  keeps_scroll_ = false;
  pointed_at_ = entry ? std::string_view(entries_[*entry].name) : id;
  if (!query_.empty() || (tile_ && tile_->is_path())) return;
  tile_ = nullptr;
  on_map_ = tile_called(id) != nullptr;
  for (const MapTile& tile : tiles_)
    for (const GallerySection& section : tile.sections)
      if (entry && !tile.is_path() && std::count(section.entries.begin(), section.entries.end(), *entry) > 0)
        tile_ = &tile;
  scroll_to_.reset();
  find();
}

/// Typing searches even when no field has the focus. The arrow keys remain free for the cards.
void Gallery::read_typing() {
  const ImGuiIO& io = ImGui::GetIO();
  std::string typed = query_;
  if (!io.KeyCtrl && !io.KeySuper) {
    for (int i = 0; i < io.InputQueueCharacters.Size; ++i) {
      const ImWchar c = io.InputQueueCharacters[i];
      if (c < ' ' || (c == ' ' && typed.empty()) || typed.size() >= kLongestQuery) continue;
      char utf8[5] = {};
      ImTextCharToUtf8(utf8, c);
      typed += utf8;
    }
  }
  if (ImGui::IsKeyPressed(ImGuiKey_Backspace) && !typed.empty()) {
    do {
      const bool inner = (static_cast<unsigned char>(typed.back()) & 0xc0) == 0x80;
      typed.pop_back();
      if (!inner && !io.KeyCtrl) break;
    } while (!typed.empty());
  }
  bool arrow = false;
  for (const ImGuiKey key : {ImGuiKey_DownArrow, ImGuiKey_UpArrow, ImGuiKey_LeftArrow, ImGuiKey_RightArrow})
    arrow = arrow || ImGui::IsKeyPressed(key);
  if (arrow && !pointed_) point_at_first_ = true;
  find_typed(std::move(typed));
}

void Gallery::draw(const PanelContext& context, bool reduced_motion, bool& open) {
  if (stale_) read();
  // While frames are drawn anyway, the first search is prepared.
  constexpr double kReadingBudget = 0.002;
  if (figure_moves_ && has_all_scenario_texts()) read_words(kReadingBudget);
  figure_moves_ = false;
  leave_space_to_typing();
  if (!begin_screen(context.ui, "gallery", 1160)) return;
  open = !draw_masthead(context) && !ImGui::IsKeyPressed(ImGuiKey_Escape, false);
  if (!open) ImGui::CloseCurrentPopup();
  if (!ImGui::IsWindowAppearing()) read_typing();
  wishes_.clear();
  pointed_ = false;
  here_.clear();
  focused_.clear();
  draw_head(context);
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, ImVec2(0, 0));
  // The scroll bar gets its own space beside the cards.
  const float width = ImGui::GetContentRegionAvail().x + ImGui::GetStyle().ScrollbarSize + 4;
  ImGui::BeginChild("cards", {width, -20}, ImGuiChildFlags_None, ImGuiWindowFlags_NavFlattened);
  ImGui::PopStyleVar();
  room_ = width - ImGui::GetStyle().ScrollbarSize - 4;
  scroll_ = scroll_to_.value_or(ImGui::GetScrollY());
  if (!tile_ && !scroll_to_) map_scroll_ = scroll_;
  if (std::exchange(scroll_to_, std::nullopt)) {
    ImGui::SetScrollY(scroll_);
    if (scroll_ > 0) context.ask(request::Work{});  // It takes effect in the next frame.
  }
  scroll_by_finger(context.ui);
  draw_content(context, reduced_motion);
  draw_pictures(context, reduced_motion);
  ImGui::EndChild();
  context.ui.log.add("home.scrolled", ImGui::GetItemRectMin(), ImGui::GetItemRectMax());
  end_sheet();
  for (const GalleryOffer& offer : offers_)
    if (offer.id == pressed_)
      for (const Request& request : offer.requests) context.ask(Request(request));
  pressed_.clear();
  if (const auto tile = std::exchange(chosen_, std::nullopt)) {
    // The item that has the keyboard's focus is about to disappear.
    if (pointed_ && tile_ && !*tile) pointed_at_ = tile_->id;
    point_at_first_ = pointed_ && (*tile || !tile_);
    if (*tile && (*tile)->path) follow(*(*tile)->path);
    choose(*tile);
    context.ask(request::Work{});
  }
  make_pictures(context.faults);
}

void Gallery::draw_content(const PanelContext& context, bool reduced_motion) {
  if (!query_.empty() && found_.empty()) return draw_nothing(context);
  if (query_.empty() && !tile_) return on_map_ ? draw_map(context) : draw_home(context, reduced_motion);
  if (tile_) draw_tile_head(context);
  if (tile_ && tile_->is_path() && lead_) draw_lead(context, *lead_);
  for (const GallerySection& section : found_) {
    if (!tile_ || (found_.size() > 1 && section.title != tile_->title)) draw_heading(context, section.title);
    draw_cards(context, section.entries, false);
  }
}

void Gallery::begin_lesson(const PanelContext& context, const GalleryEntry& entry) {
  const LessonPlace place = place_to_continue(entry);
  context.ask(request::Open{place.scenario});
  context.ask(request::Learn{
      place.step == 0 && entry.topic == "on_call" ? request::Learn::What::resume : request::Learn::What::go,
      place.step,
      {}});
}

/// Records the focused item for news(). If requested, moves the focus to the item named `id`, or to the first lesson or what stands for it.
void Gallery::here(const GalleryEntry* entry, std::string_view words, std::string_view id) {
  const bool listed = !id.empty() && id == pointed_at_;
  const bool first = point_at_first_ && (entry || id == "tour" || id == "all");
  if (first || listed) point_keyboard_here();
  if (listed && !keeps_scroll_) ImGui::SetScrollHereY();
  if (first) point_at_first_ = false;
  if (!ImGui::IsItemFocused() || ImGui::GetCurrentContext()->NavDisableHighlight) return;
  pointed_ = true;
  focused_ = id;
  here_ = words;
  if (entry) here_ += told_of(*entry);
  if (!listed) return;
  if (std::exchange(told_by_list_, false)) told_ = here_;
  pointed_at_.clear();
  keeps_scroll_ = false;
}

std::optional<std::string> Gallery::news() {
  if (here_ == told_) return std::nullopt;
  told_ = here_;
  if (told_.empty()) return std::nullopt;
  return told_;
}

/// A touch that scrolled the list is not a press.
bool Gallery::pressed(bool released) {
  constexpr float kPushed = 10;
  return released && (!ImGui::IsMouseReleased(0) || ImGui::GetIO().MouseDragMaxDistanceSqr[0] < kPushed * kPushed);
}

}  // namespace netsplit
