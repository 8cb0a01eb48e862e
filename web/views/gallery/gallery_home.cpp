// Draws the first screen: one sentence, a live figure and one button. Under them are the reader's own scenarios and the course.
#include <algorithm>
#include <cmath>
#include <utility>

#include "icons.h"
#include "imgui_internal.h"
#include "web/base/own_scenarios.h"
#include "web/base/widgets/headline_font.h"
#include "web/base/words.h"
#include "web/model/gallery/gallery_list.h"
#include "web/model/lesson/lesson_progress.h"
#include "web/views/gallery/card_look.h"
#include "web/views/gallery/gallery.h"

namespace netsplit {
namespace {

/// The figure as its lesson begins, so that it tells a story to a reader who does nothing: with the first fault, up to the second.
void tell_first_fault(const Scenario& scenario, LiveFigure& figure) {
  std::erase_if(figure.settings, [](const Setting& setting) { return setting.path == "faults"; });
  figure.to = scenario.spec.script.at(1).at - ms(1);
}

const char* home_caption(const FigurePlayer& player) {
  std::size_t down = 0;
  for (std::size_t i = 0; i < player.figure().controls.size(); ++i) down += player.position(i);
  return down == 0   ? tr("Three servers agree on every write. Tap a server to crash it.")
         : down == 1 ? tr("One server has crashed, and the others carry on. Tap another to crash it, too.")
                     : tr("Without a majority, no write is saved. Tap a server to restart it.");
}

}  // namespace

void Gallery::draw_home(const PanelContext& context, bool reduced_motion) {
  constexpr float kLeastSideBySide = 900;
  const ImVec2 min = ImGui::GetCursorScreenPos();
  const bool beside = room_ >= kLeastSideBySide;
  const float words = beside ? std::round(room_ * 0.43f) : room_;
  const float below = draw_invitation(context, {min.x, min.y + (beside ? 48.0f : 8.0f)}, beside ? words - 32 : words);
  const float top = beside ? min.y + 12 : below + 20;
  const Rect figure{{min.x + (beside ? words : 0), top}, {min.x + room_, top + (context.phone ? 300.0f : 330.0f)}};
  draw_home_figure(context, figure, reduced_motion);
  card_look::go_on_below({min.x, std::max(below, figure.max.y) + 16});
  if (lead_) draw_lead(context, *lead_);
  draw_own(context);
  if (!chosen_ && std::exchange(seeks_course_, false)) {
    scroll_to_ = ImGui::GetCursorPosY();
    context.ask(request::Work{});
  }
  // The outages have a page of their own.
  for (const GallerySection& group : std::span(groups_).first(groups_.size() - 1)) {
    draw_heading(context, group.title, progress_words(group, entries_));
    draw_cards(context, group.entries);
    if (&group == groups_.data()) draw_paths(context);
  }
}

float Gallery::draw_invitation(const PanelContext& context, ImVec2 at, float width) {
  ImDrawList& out = *ImGui::GetWindowDrawList();
  const Palette& p = context.colours();
  const bool is_large = width >= 440;
  const char* headline = tr("Learn distributed systems by breaking them.");
  at.y += card_look::draw_lines(is_large ? headline_font() : context.fonts().semibold22, at,
                                {std::min(width, is_large ? 430.0f : 300.0f), 200}, p.text, headline,
                                is_large ? 42.0f : 30.0f);
  at.y += 12;
  // tidy: allow family, because visitors look for these names
  const char* pitch = tr("Raft, Kafka, Kubernetes and more run in this page. Crash a server, cut a cable, and rewind.");
  at.y += draw_wrapped(&out, context.phone ? context.fonts().regular14 : context.fonts().regular17, at,
                       std::min(width, 400.0f), p.muted, pitch);
  at.y += context.phone ? 14.0f : 24.0f;
  const std::vector<std::size_t>& lessons = groups_.front().entries;
  const bool fresh = tour_ && tour_->why == Recommendation::Why::start;
  const std::string note = fresh   ? trf("{} lessons, one hour", lessons.size())
                           : tour_ ? trf("Next: {}", entries_[tour_->entry].title)
                                   : tr("Taking it again clears your answers.");
  ButtonLook look{.label = tour_words(tour_), .kind = ButtonKind::primary, .height = 48};
  look.width = std::max(context.phone ? 140.0f : 170.0f, button_width(context.ui, look));
  ImGui::SetCursorScreenPos(at);
  if (pressed(button(context.ui, "gallery.tour", look))) {
    follow(tour_path());
    if (!tour_)
      for (const std::size_t lesson : lessons) keep_(place_of_lesson(entries_[lesson].name), {});
    begin_lesson(context, entries_[tour_ ? tour_->entry : lessons.front()]);
  }
  here(
      nullptr,
      fmt::format("{}: {}. {}", fresh ? tr("Start here") : progress_words(groups_.front(), entries_), look.label, note),
      "tour");
  const ImVec2 room{width - look.width - 18, 2 * card_look::kLine};
  const bool one_line = text_width(context.fonts().regular14, note) <= room.x;
  card_look::draw_lines(context.fonts().regular14, {at.x + look.width + 18, at.y + (one_line ? 16.0f : 6.0f)}, room,
                        p.muted, note, card_look::kLine);
  return at.y + look.height;
}

void Gallery::draw_home_figure(const PanelContext& context, Rect rect, bool reduced_motion) {
  const auto [min, max] = rect;
  if (pointed_at_.starts_with("figure.") && !ImGui::IsRectVisible(min, max)) ImGui::SetScrollY(0);
  if (!ImGui::IsRectVisible(min, max)) return;
  if (!figure_ && has_fetched(std::string(kHomeFigure))) {
    figure_ = std::make_unique<StandaloneFigure>(platform_, kHomeFigure, !reduced_motion, &tell_first_fault);
    figure_->go_to(figure_place_);
  }
  ImDrawList& out = *ImGui::GetWindowDrawList();
  out.AddRectFilled(min, max, context.colours().background, card_look::kCorner);
  out.AddRect(min, max, context.colours().hairline, card_look::kCorner);
  if (!figure_) return card_look::draw_waiting(context, min, max);
  const float foot = max.y - (context.phone ? 52.0f : 44.0f);
  const float inset = context.phone ? 4 : 10;
  figure_->draw(context.ui, {{min.x + inset, min.y + 10}, {max.x - inset, foot}});
  FigurePlayer& player = figure_->player();
  const ButtonLook play{.icon = player.playing() ? ICON_PAUSE : ICON_PLAY,
                        .tip = player.playing() ? tr("Pause") : tr("Play"),
                        .kind = ButtonKind::quiet};
  const float side = button_width(context.ui, play);
  const float middle = (foot + max.y) / 2 - 2;
  ImGui::SetCursorScreenPos({max.x - side - 8, middle - side / 2});
  if (pressed(button(context.ui, "figure.play", play))) player.set_playing(!player.playing());
  const float left = min.x + 2 * inset + 4;
  const float width = max.x - side - 16 - left;
  const char* caption = home_caption(player);
  ImFont* font = context.fonts().regular14;
  const float height = draw_wrapped(nullptr, font, {}, width, 0, caption);
  draw_wrapped(&out, font, {left, std::round(middle - height / 2 + 1)}, width, context.colours().muted, caption);
  context.ui.log.add(std::string("home.caption.") + caption, {left, foot}, {left + width, max.y});
  figure_moves_ = figure_->is_moving();
  // A text that keeps changing would make a screen reader begin again and again.
  constexpr double kSecondsBetweenWords = 10;
  if (!player.playing() || ImGui::GetTime() >= figure_words_due_) {
    platform_.describe_home_figure(figure_->in_words());
    figure_words_due_ = ImGui::GetTime() + kSecondsBetweenWords;
  }
  list_home_buttons(context);
}

/// The home screen's keyboard moves through the page's list, so the figure's servers and its button stand there too.
void Gallery::list_home_buttons(const PanelContext& context) {
  FigurePlayer& player = figure_->player();
  const auto offer = [&](const std::string& id, const std::string& words, const std::string& drawn_as) {
    platform_.list_home_button(id, words);
    for (const WidgetLog::Entry& widget : context.ui.log.shown()) {
      if (id != pointed_at_ || drawn_as != widget.id) continue;
      ImGui::GetCurrentContext()->NavDisableHighlight = true;  // One ring at a time.
      ImGui::GetWindowDrawList()->AddRect({widget.min.x - 2, widget.min.y - 2}, {widget.max.x + 2, widget.max.y + 2},
                                          context.colours().accent, 6, 0, 2);
    }
    if (id != pressed_) return false;
    pressed_.clear();
    figure_words_due_ = ImGui::GetTime() + 1;
    return true;
  };
  // Keys and taps in the picture take the focus from the list.
  if (pointed_at_.starts_with("figure.") && (ImGui::IsMouseClicked(0) || ImGui::GetCurrentContext()->NavMoveSubmitted))
    pointed_at_.clear();
  for (std::size_t i = 0; i < player.figure().controls.size(); ++i)
    if (offer(fmt::format("figure.control{}", i), player.label(i), "diagram.node." + player.figure().controls[i].label))
      player.set(i, 1 - player.position(i));
  if (offer("figure.play", player.playing() ? tr("Pause") : tr("Play"), "figure.play"))
    player.set_playing(!player.playing());
}

void Gallery::draw_own(const PanelContext& context) {
  constexpr std::size_t kLatestOwn = 4;
  const LessonList* own = list_called("own");
  if (!own) return;
  const ImVec2 at = ImGui::GetCursorScreenPos();
  draw_manage(context, {at.x + room_, at.y + 12});
  card_look::go_on_below(at);
  draw_heading(context, own->title);
  draw_cards(context, {own->sections.front().entries.data(), std::min(own->cards, kLatestOwn)});
  if (own->cards <= kLatestOwn) return;
  const std::string all = trf("Show all {}", own->cards);
  if (pressed(button(context.ui, "gallery.own", {.label = all}))) chosen_ = Destination{Page::course, own};
  here(nullptr, all, "own");
}

/// Other ways through the same course.
void Gallery::draw_paths(const PanelContext& context) {
  card_look::ButtonFlow buttons(context, room_);
  for (const LessonList& list : lists_) {
    if (!list.path || list.path == &tour_path()) continue;
    const ButtonLook look{.icon = ICON_ROUTE, .label = list.title, .tip = tr(list.path->summary)};
    if (pressed(button(context.ui, "gallery." + list.id, buttons.place(look))))
      chosen_ = Destination{Page::course, &list};
    here(nullptr, list.title + ". " + progress_words(list), list.id);
  }
  draw_offer(context, "article", buttons.place(look_of("article")));
  // Removed scenarios can be put back even when none is left.
  if (!keeps_own_ || list_called("own")) return;
  const ButtonLook look{.icon = ICON_FOLDER_OPEN, .label = tr("My scenarios …")};
  if (pressed(button(context.ui, "gallery.mine", buttons.place(look))))
    context.ask(request::Browse{std::string(kOwnScenarios)});
  here(nullptr, look.label, "mine");
}

}  // namespace netsplit
