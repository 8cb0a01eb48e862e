#include "web/views/timeline/timeline_pane.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

namespace netsplit {
namespace {

using diagram::timeline::kAxisHeight;

constexpr float kLeastDrag = 5;
constexpr float kGrip = 6;  ///< Pixels beside the cursor in which it can be grabbed.

bool is_by_finger() { return ImGui::GetIO().MouseSource == ImGuiMouseSource_TouchScreen; }
Point pointer() { return {ImGui::GetIO().MousePos.x, ImGui::GetIO().MousePos.y}; }
ImVec2 vec_of(Point p) { return {p.x, p.y}; }

}  // namespace

diagram::timeline::Event event_of(const World& world, RecordId id, const Record& record) {
  using Shape = diagram::timeline::Event::Shape;
  const StoryKind kind = kind_of(record.kind);
  const bool is_notable = kind == StoryKind::fault || kind == StoryKind::note || record.kind == RecordKind::dropped;
  const Shape shape = record.kind == RecordKind::fired ? Shape::timer : is_notable ? Shape::diamond : Shape::dot;
  return {id, record.node, record.time, shape, tell(world, record).tone, tell_whole(world, record)};
}

float TimelinePane::scroll_limit() const {
  return std::max(0.0f, camera_.least_pitch * static_cast<float>(lines_.size()) - (room_.size().y - kAxisHeight));
}

std::pair<std::size_t, std::size_t> TimelinePane::rows_in_sight() const {
  const auto row_at = [&](float y) {
    return std::min(lines_.size(), static_cast<std::size_t>(y / camera_.least_pitch));
  };
  return {row_at(camera_.scroll), row_at(camera_.scroll + room_.size().y + camera_.least_pitch)};
}

Duration TimelinePane::time_of(float pixels) const {
  return std::max(Duration{1},
                  std::chrono::duration_cast<Duration>(window_->span() * static_cast<double>(pixels / room_.size().x)));
}

void TimelinePane::pan(Point by) {
  moved_ = moved_ || by.x != 0;
  window_->move(track().at(0) - track().at(by.x));
  camera_.scroll = std::clamp(camera_.scroll - by.y, 0.0f, scroll_limit());
}

bool TimelinePane::pinch(const TwoFingers::Move& move) {
  const bool begins = move.factor == 1 && move.by == Point{};
  if (begins && drag_ != Drag::none) drag_ = Drag::spent;
  if (begins || !was_just_drawn() || !room_.contains(move.where)) return false;
  drag_ = Drag::spent;
  window_->zoom(track().at(move.where.x), 1 / static_cast<double>(move.factor));
  pan(move.by);
  return true;
}

/// If there are rows to scroll to, Shift reaches them where the plain wheel zooms.
void TimelinePane::take_wheel() {
  const ImGuiIO& io = ImGui::GetIO();
  const bool scrolls = scroll_limit() > 0 && !io.KeyCtrl && io.KeyShift == (wheel_ == Wheel::zooms);
  if (scrolls && io.MouseWheel != 0) return pan({0, io.MouseWheel * camera_.least_pitch * 2});
  moved_ = moved_ || io.MouseWheelH != 0 || (io.KeyShift && io.MouseWheel != 0);
  steer(*window_, track(), wheel_ != Wheel::scrolls_page);
}

void TimelinePane::take_drag(const PanelContext& context) {
  if (ImGui::IsKeyPressed(ImGuiKey_Escape, false)) drag_ = Drag::spent;
  if (drag_ == Drag::scrub) {
    moved_ = true;
    context.ask(request::Seek{track().moment(pointer().x)});
  }
  // A press and its release may come in one frame.
  if (!ImGui::IsMouseDown(0)) {
    is_clicked_ = std::exchange(drag_, Drag::none) == Drag::pressed;
  } else if (drag_ == Drag::pressed && distance(pointer(), pressed_at_) > (is_by_finger() ? 2 : 1) * kLeastDrag) {
    drag_ = Drag::pan;
    pan(pointer() - pressed_at_);
  } else if (drag_ == Drag::pan) {
    pan({ImGui::GetIO().MouseDelta.x, ImGui::GetIO().MouseDelta.y});
    ImGui::SetMouseCursor(ImGuiMouseCursor_ResizeAll);
  }
}

void TimelinePane::take_pointer(const PanelContext& context, const Box& room, std::size_t rows) {
  room_ = room;
  lines_.resize(std::min(rows, lines_.size()));
  while (lines_.size() < rows) lines_.push_back(node_id(lines_.size()));
  camera_.scroll = std::min(camera_.scroll, scroll_limit());
  drawn_at_ = ImGui::GetFrameCount();
  is_clicked_ = false;
  ImGui::SetCursorScreenPos(vec_of(room.min));
  ImGui::SetNextItemAllowOverlap();
  ImGui::InvisibleButton(id_, vec_of(room.size()));
  focus_ring(context.ui, vec_of(room.grown(-3).min), vec_of(room.grown(-3).max), 4);
  is_hovered_ = ImGui::IsItemHovered();
  if (is_hovered_) take_wheel();
  const Point at = pointer();
  const bool is_on_cursor = std::abs(at.x - track().x(context.world().now())) <= (is_by_finger() ? 2.5f : 1) * kGrip;
  const bool scrubs = at.x >= plot_.min.x && (at.y > plot_.max.y || (is_on_cursor && !is_on_mark_));
  if (ImGui::IsItemActivated() && ImGui::IsMouseClicked(0)) {
    drag_ = scrubs ? Drag::scrub : Drag::pressed;
    pressed_at_ = at;
  }
  if (is_hovered_ && (scrubs || drag_ == Drag::scrub)) ImGui::SetMouseCursor(ImGuiMouseCursor_ResizeEW);
  if (drag_ != Drag::none) take_drag(context);
}

void TimelinePane::log(const PanelContext& context, const diagram::timeline::Sheet& sheet) const {
  const auto add = [&](const std::string& part, const Box& box) {
    context.ui.log.add(fmt::format("{}.{}", id_, part), vec_of(box.min), vec_of(box.max));
  };
  add("plot", plot_);
  add("axis", {{plot_.min.x, plot_.max.y}, room_.max});
  for (const diagram::timeline::Row& row : sheet.rows())
    add(fmt::format("lane.{}", index_of(row.node)), {{plot_.min.x, row.y - row.half}, {plot_.max.x, row.y + row.half}});
  for (std::size_t i = 0; i < meaning_.texts.size(); ++i)
    add(fmt::format("text.{}.{}", i, meaning_.texts[i].words), meaning_.texts[i].box);
}

std::optional<TimelinePane::Pick> TimelinePane::paint(const PanelContext& context, const Content& content, Time edge,
                                                      const std::function<std::string(const Pick&)>& explain) {
  static const DiagramSpec kSpec{DiagramKind::timeline};
  static const LessonPicture kNoPicture;
  static const LivePicture kNoCaptions;
  const diagram::Subject subject{kSpec, kNoPicture};
  // The primitive covers lines with the colour of what lies behind it, which is a pane here.
  Theme theme = context.ui.theme;
  theme.colours.background = theme.colours.surface;
  meaning_ = {};
  diagram::Canvas canvas(*ImGui::GetWindowDrawList(), theme, room_, meaning_);
  diagram::timeline::Sheet sheet(subject, content, lines_,
                                 {context.scenario, context.timeline, kNoCaptions,
                                  std::max(edge, context.world().now()), window_->from(), window_->to()},
                                 canvas, &camera_);
  sheet.paint_with_camera();
  plot_ = sheet.plot();
  log(context, sheet);
  for (const diagram::Meaning::Node& node : meaning_.nodes)
    if (context.selection.is_node(node.node)) canvas.box(node.box, {.line = theme.colours.accent});
  is_on_mark_ = false;
  if (!is_clicked_ && (!is_hovered_ || drag_ != Drag::none)) return std::nullopt;
  const Point at = is_clicked_ ? pressed_at_ : pointer();
  Pick pick = sheet.pick(at, is_by_finger() ? 14.0f : 4.0f);
  is_on_mark_ = pick.record != kNoRecord || pick.bar;
  if (is_clicked_ && at.x >= plot_.min.x) return pick;
  if (const auto* line = is_clicked_ ? content.line(pick.node) : nullptr; line && line->host != kNobody)
    context.selection.node(line->host);
  if (is_by_finger()) return std::nullopt;
  if (is_on_mark_) {
    ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
    canvas.box(pick.box.grown(2), {.line = theme.colours.text, .width = 1});
    pick.sentence = explain(pick);
  }
  for (auto mark = meaning_.marks.rbegin(); mark != meaning_.marks.rend() && pick.sentence.empty(); ++mark)
    if (mark->box.contains(at)) pick = {.box = diagram::box_around(at, {12, 12}), .sentence = mark->words};
  if (!pick.sentence.empty()) tooltip_beside(context.ui, vec_of(pick.box.min), vec_of(pick.box.max), pick.sentence);
  return std::nullopt;
}

}  // namespace netsplit
