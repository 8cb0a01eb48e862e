// The mouse, fingers and keys on the picture of parts.
#include <algorithm>
#include <cmath>
#include <utility>

#include "web/model/draw/part_layout.h"
#include "web/views/draw/parts_canvas.h"

namespace netsplit {

std::size_t PartsCanvas::box_at(Point at, float slack) const {
  for (const float by : {0.0f, slack})
    for (std::size_t i = 0; i < on_screen_.size(); ++i)
      if (on_screen_[i].grown(by).contains(at)) return i;
  return kNone;
}

/// The first node stands for the box.
NodeId PartsCanvas::node_at(std::size_t box, Point at) const {
  NodeId nearest = graph_.boxes[box].nodes.front();
  float reach = kNodeRow / 2 * camera_.zoom();
  for (const NodeId node : graph_.boxes[box].nodes) {
    const Point way = at - frame_.stations[index_of(node)].centre;
    const float away = is_open(box) ? std::abs(way.y) : length(way);
    if (away > reach) continue;
    reach = away;
    nearest = node;
  }
  return nearest;
}

bool PartsCanvas::selects_several() const { return drawing_.on() && (picks_several_ || ImGui::GetIO().KeyShift); }

void PartsCanvas::extend_selection(const PanelContext& context, const std::vector<std::size_t>& boxes,
                                   bool toggles) const {
  request::Draw select{request::Draw::What::select};
  for (std::size_t i = 0; i < graph_.boxes.size(); ++i) {
    const bool is_named = std::count(boxes.begin(), boxes.end(), i) > 0;
    if (toggles ? is_named != is_selected(context, i) : is_named || is_selected(context, i))
      select.further.push_back(graph_.boxes[i].part);
  }
  context.ask(std::move(select));
}

std::vector<request::PartPosition> PartsCanvas::positions() const {
  std::vector<request::PartPosition> all;
  all.reserve(corners_.size());
  for (std::size_t i = 0; i < corners_.size(); ++i) all.push_back({graph_.boxes[i].part, corners_[i]});
  return all;
}

void PartsCanvas::press(const PanelContext& context, Point at) {
  pressed_at_ = at;
  moved_by_ = {};
  dragged_ = false;
  pressed_ = box_at(at, 0);
  drag_ = drawing_.on() && pressed_ != kNone ? Drag::move : Drag::pan;
  pressed_note_ = drawing_.on() && pressed_ == kNone ? note_at(at) : kNone;
  pressed_frame_ = drawing_.on() && pressed_ == kNone ? frame_at(at) : kNone;
  constexpr float kFrameTitle = 24;
  if (pressed_frame_ != kNone && at.y < frame_on_screen(pressed_frame_).min.y + kFrameTitle) drag_ = Drag::move_frame;
  if (pressed_note_ != kNone) drag_ = Drag::move_note;
  if (selects_several() && pressed_ == kNone) drag_ = Drag::select;
  if (!drawing_.on() || hovered_ == kNone || distance(at, handle_of(hovered_)) > context.ui.pressable(26) / 2) return;
  pressed_ = hovered_;
  drag_ = Drag::connect;
}

void PartsCanvas::click(const PanelContext& context, Point at) {
  const bool twice = ImGui::GetIO().MouseClickedLastCount[ImGuiMouseButton_Left] == 2;
  const std::size_t from = std::exchange(drawing_.line_from, kNone);
  if (pressed_ == kNone && open_assumed_menu(context, at)) return;
  if (selects_several() && pressed_ != kNone && from == kNone) return extend_selection(context, {pressed_}, true);
  drawing_.subject = {};
  if (pressed_ == kNone) {
    context.selection.clear();
    if (pressed_note_ != kNone)
      drawing_.subject.note = pressed_note_;
    else if (const std::size_t line = drawing_.on() ? line_at(at) : kNone; line != kNone)
      drawing_.subject.line = {graph_.boxes[graph_.lines[line].from].part, graph_.boxes[graph_.lines[line].to].part};
    else if (pressed_frame_ != kNone)
      drawing_.subject.frame = pressed_frame_;
    else
      drawing_.choose_request({});
    if (twice) camera_.fit();
    return;
  }
  const std::size_t part = graph_.boxes[pressed_].part;
  if (from != kNone && from != part) return context.ask(request::Draw{request::Draw::What::connect, from, part});
  context.selection.node(node_at(pressed_, at));
  if (twice) toggle(pressed_);
}

/// Every box gets its position, so that the others stay where they are from now on.
void PartsCanvas::ask_to_move(const PanelContext& context, std::size_t box, Point by) const {
  request::Draw move{.what = request::Draw::What::move, .part = graph_.boxes[box].part, .positions = positions()};
  for (std::size_t i = 0; i < corners_.size(); ++i) {
    const bool goes_along = i != box && is_among_several(box) && is_among_several(i);
    if (i == box || goes_along) move.positions[i].at += by;
    if (goes_along) move.further.push_back(graph_.boxes[i].part);
  }
  const std::size_t frame = frame_after(box, by);
  if ((frame == kNone ? Placement{} : graph_.frames[frame]) != graph_.boxes[box].placement) move.frame = frame;
  context.ask(std::move(move));
}

std::size_t PartsCanvas::line_at(Point at) const {
  constexpr int kSamples = 100;
  std::size_t nearest = kNone;
  float reach = 10;
  for (std::size_t line = 0; line < routes_.size(); ++line)
    for (int i = 0; i <= kSamples && is_shown(line); ++i)
      if (const float away = distance(at, camera_.to_screen(routes_[line].at(static_cast<float>(i) / kSamples)));
          away < reach) {
        reach = away;
        nearest = line;
      }
  return nearest;
}

/// A part that is dropped on a box is connected to it. Elsewhere it stands alone, in the frame that is there.
void PartsCanvas::take_drop(const PanelContext& context, const Box& pane) {
  if (!drawing_.dragged) return;
  const Point at = point(ImGui::GetIO().MousePos);
  if (ImGui::IsMouseDown(ImGuiMouseButton_Left)) {
    const Point half = kPartSize * (camera_.zoom() / 2);
    diagram::Meaning meaning;
    diagram::Canvas canvas(*ImGui::GetForegroundDrawList(), context.ui.theme, {at - half, at + half}, meaning);
    canvas.box(canvas.room(), {context.colours().accent_soft, context.colours().accent, 2, false, 8});
    canvas.text(at - half + Point{10, 16}, drawing_.dragged->second, {.bold = true});
    return;
  }
  request::Draw add = std::exchange(drawing_.dragged, std::nullopt)->first;
  if (!pane.contains(at)) return;
  if (add.what == request::Draw::What::add_note) {
    add.positions = positions();
    add.at = camera_.to_scene(at) - kPartSize * 0.25f;
    return context.ask(std::move(add));
  }
  const std::size_t box = box_at(at, 0);
  add.part = box == kNone ? kNone : graph_.boxes[box].part;
  if (box == kNone || add.what != request::Draw::What::add) {
    add.frame = frame_at(at);
    add.positions = positions();
    add.positions.push_back({drawing_.parts().size(), camera_.to_scene(at) - kPartSize * 0.5f});
  }
  context.ask(std::move(add));
}

void PartsCanvas::read_pointer(const PanelContext& context) {
  constexpr float kGrid = 4;
  const ImGuiIO& io = ImGui::GetIO();
  const Point at = point(io.MousePos);
  const bool inside = ImGui::IsItemHovered();
  is_pointed_at_ = inside && !context.ui.touch;
  hovered_ = inside || ImGui::IsItemActive() ? box_at(at, 20) : kNone;
  if (inside && io.MouseWheel != 0) camera_.zoom_at(at, std::pow(1.16f, io.MouseWheel));
  if (hovered_ != kNone) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
  if (hovered_ != kNone && ImGui::IsMouseReleased(ImGuiMouseButton_Right)) {
    context.selection.node(node_at(hovered_, at));
    menus_.open({Pick::Kind::node, selected_node(context), kNobody, kNoRecord});
  }
  if (ImGui::IsItemActivated()) press(context, at);
  if (ImGui::IsKeyPressed(ImGuiKey_Escape)) drag_ = Drag::none;
  if (drag_ == Drag::none) return;
  if (ImGui::IsMousePosValid()) {
    dragged_ = dragged_ || distance(at, pressed_at_) > (context.ui.touch ? 10.0f : 5.0f);
    const Point cells = (at - pressed_at_) * (1 / (camera_.zoom() * kGrid));
    if (dragged_) moved_by_ = Point{std::round(cells.x), std::round(cells.y)} * kGrid;
    // Panning by nothing stops the camera from following the box that moves.
    if (dragged_ && drag_ != Drag::connect && drag_ != Drag::select)
      camera_.pan(drag_ == Drag::pan ? point(io.MouseDelta) : Point{});
  }
  if (!ImGui::IsMouseDown(ImGuiMouseButton_Left))
    release(context, std::exchange(drag_, Drag::none),
            ImGui::IsMousePosValid() ? at : pressed_at_ + moved_by_ * camera_.zoom());
}

void PartsCanvas::release(const PanelContext& context, Drag ended, Point at) {
  const std::size_t target = box_at(at, 12);
  if (!dragged_) {
    click(context, pressed_at_);
    if (ended == Drag::move_frame) drawing_.subject = {.frame = pressed_frame_};  // Its title comes before a line.
    if (ended == Drag::connect) drawing_.line_from = graph_.boxes[pressed_].part;
  } else if (ended == Drag::move_frame) {
    ask_to_move_frame(context);
  } else if (ended == Drag::move_note) {
    ask_to_move_note(context, pressed_note_, moved_by_);
  } else if (ended == Drag::select) {
    std::vector<std::size_t> touched;
    for (std::size_t i = 0; i < on_screen_.size(); ++i)
      if (on_screen_[i].overlaps(Box{pressed_at_, pressed_at_}.joined({at, at}))) touched.push_back(i);
    extend_selection(context, touched, false);
  } else if (ended == Drag::move) {
    if (!is_selected(context, pressed_)) context.selection.node(graph_.boxes[pressed_].nodes.front());
    ask_to_move(context, pressed_, moved_by_);
  } else if (ended == Drag::connect && target != kNone && target != pressed_) {
    context.ask(request::Draw{request::Draw::What::connect, graph_.boxes[pressed_].part, graph_.boxes[target].part});
  }
}

/// The arrow keys move in time and between nodes, so W, A, S and D move the selected boxes, or the selected note.
void PartsCanvas::read_move_keys(const PanelContext& context) {
  constexpr std::pair<ImGuiKey, Point> kKeys[] = {
      {ImGuiKey_W, {0, -20}}, {ImGuiKey_A, {-20, 0}}, {ImGuiKey_S, {0, 20}}, {ImGuiKey_D, {20, 0}}};
  const ImGuiIO& io = ImGui::GetIO();
  if (!drawing_.on() || io.WantTextInput || io.KeyMods != 0 || ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopup)) return;
  std::size_t box = 0;
  while (box < graph_.boxes.size() && !is_selected(context, box)) ++box;
  for (const auto& [key, by] : kKeys) {
    if (!ImGui::IsKeyPressed(key)) continue;
    if (box < graph_.boxes.size())
      ask_to_move(context, box, by);
    else if (drawing_.subject.note < notes_.size())
      ask_to_move_note(context, drawing_.subject.note, by);
  }
}

void PartsCanvas::pinch(const TwoFingers::Move& move) {
  drag_ = Drag::none;
  if (move.factor == 1 && move.by == Point{}) return;
  camera_.zoom_at(move.where, move.factor);
  camera_.pan(move.by);
}

}  // namespace netsplit
