#pragma once
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "web/base/two_fingers.h"
#include "web/views/common/time_track.h"
#include "web/views/diagram/timeline/timeline_sheet.h"

namespace netsplit {

/// The `timeline` primitive with a camera, as Space-time, History and the comparison of two runs show it. The wheel and two fingers
/// zoom it, a drag pans it, and its axis and its cursor move time. Its view gathers the content that is in sight.
class TimelinePane {
 public:
  using Content = diagram::timeline::Content;
  using Pick = diagram::timeline::Pick;
  /// What the plain wheel does. With Ctrl it always zooms.
  enum class Wheel : std::uint8_t { zooms, scrolls_rows, scrolls_page };

  /// `id` begins the names of its parts in the WidgetLog.
  TimelinePane(const char* id, diagram::timeline::Camera camera, Wheel wheel,
               std::shared_ptr<TimeWindow> window = std::make_shared<TimeWindow>())
      : id_(id), camera_(camera), wheel_(wheel), window_(std::move(window)) {}

  /// Comes first in a frame, since it moves the camera.
  void take_pointer(const PanelContext& context, const Box& room, std::size_t rows);
  /// Draws the run up to `edge`. `explain` words what the mouse is on. Returns what was clicked, unless that was a name.
  std::optional<Pick> paint(const PanelContext& context, const Content& content, Time edge,
                            const std::function<std::string(const Pick&)>& explain);
  bool pinch(const TwoFingers::Move& move);
  void pan(Point by);

  TimeWindow& window() const { return *window_; }
  TimeTrack track() const { return {*window_, plot_.min.x, plot_.max.x}; }
  const Box& plot() const { return plot_; }
  /// The rows that are at least partly in sight, [first, second).
  std::pair<std::size_t, std::size_t> rows_in_sight() const;
  /// How much time so many pixels are.
  Duration time_of(float pixels) const;
  bool was_just_drawn() const { return ImGui::GetFrameCount() - drawn_at_ <= 1; }
  /// Whether the reader has panned, or dragged the cursor, since the last call.
  bool take_moved() { return std::exchange(moved_, false); }
  /// Of the last frame.
  const diagram::Meaning& meaning() const { return meaning_; }

 private:
  enum class Drag : std::uint8_t { none, pressed, pan, scrub, spent };

  float scroll_limit() const;
  void take_wheel();
  void take_drag(const PanelContext& context);
  void log(const PanelContext& context, const diagram::timeline::Sheet& sheet) const;

  const char* id_;
  diagram::timeline::Camera camera_;
  Wheel wheel_;
  std::shared_ptr<TimeWindow> window_;
  Box room_;
  Box plot_;
  std::vector<NodeId> lines_;
  diagram::Meaning meaning_;
  Drag drag_ = Drag::none;
  Point pressed_at_;
  bool is_hovered_ = false;
  bool is_clicked_ = false;
  bool is_on_mark_ = false;
  bool moved_ = false;
  int drawn_at_ = -10;
};

/// Visits the items of a sorted range that lie between two moments, but of those within `step` of each other only the first and the last.
/// So its cost does not grow with the range.
template <class Range, class TimeOf, class Visit>
void for_each_spaced(const Range& items, Time from, Time to, Duration step, TimeOf time_of, Visit visit) {
  const auto first_from = [&](auto begin, Time at) {
    return std::partition_point(begin, items.end(), [&](const auto& item) { return time_of(item) < at; });
  };
  for (auto item = first_from(items.begin(), from); item != items.end() && time_of(*item) <= to;) {
    visit(*item);
    const auto next = first_from(item + 1, std::min(time_of(*item) + step, to + Duration{1}));
    if (next - 1 != item) visit(*(next - 1));
    item = next;
  }
}

/// The mark of a record of this world, on the line of its node.
diagram::timeline::Event event_of(const World& world, RecordId id, const Record& record);

}  // namespace netsplit
