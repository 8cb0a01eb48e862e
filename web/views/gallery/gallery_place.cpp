// The reader's place in the gallery as text, which a player hands over to the workbench.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "core/base/leading_number.h"
#include "web/views/gallery/gallery.h"

namespace netsplit {

std::string Gallery::place() const {
  const auto [page, list] = chosen_.value_or(shown_);
  return fmt::format("{}\n{}\n{}\n{}\n{}\n{}\n{}\n{}", list ? list->id : "", static_cast<int>(page),
                     followed_ ? followed_->id : "", std::lround(scroll_to_.value_or(scroll_)),
                     std::lround(home_scroll_), pointed_at_.empty() ? focused_ : pointed_at_,
                     figure_ ? figure_->place() : figure_place_, query_);
}

void Gallery::go_to(std::string_view place) {
  const auto line = [&] {
    const std::string_view first = place.substr(0, place.find('\n'));
    place.remove_prefix(std::min(place.size(), first.size() + 1));
    return first;
  };
  if (stale_) read();
  shown_.list = list_called(line());
  shown_.page = static_cast<Page>(leading_number(line()));
  if (const LearningPath* path = find_path(line())) followed_ = path;
  scroll_to_ = static_cast<float>(leading_number(line()));
  home_scroll_ = static_cast<float>(leading_number(line()));
  pointed_at_ = line();
  figure_place_ = line();
  if (figure_) figure_->go_to(figure_place_);
  query_ = place;
  point_at_first_ = !query_.empty();
  if (point_at_first_) {
    // The search may now find other lessons than the player did, so it begins at the best one.
    refresh();
    pointed_at_.clear();
    scroll_to_ = 0.0f;
  }
  told_by_list_ = keeps_scroll_ = !pointed_at_.empty();
  find();
}

}  // namespace netsplit
