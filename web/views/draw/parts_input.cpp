// The mouse, fingers and keys on the picture of parts.
#include <cmath>
#include <utility>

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

void PartsCanvas::press(const PanelContext& context, Point at) {
  pressed_at_ = at;
  moved_by_ = {};
  dragged_ = false;
  pressed_ = box_at(at, 0);
  drag_ = drawing_.on() && pressed_ != kNone ? Drag::move : Drag::pan;
  if (!drawing_.on() || hovered_ == kNone || distance(at, handle_of(hovered_)) > context.ui.pressable(26) / 2) return;
  pressed_ = hovered_;
  drag_ = Drag::connect;
}

void PartsCanvas::click(const PanelContext& context, Point at) {
  const bool twice = ImGui::GetIO().MouseClickedLastCount[ImGuiMouseButton_Left] == 2;
  const std::size_t from = std::exchange(drawing_.line_from, kNone);
  if (pressed_ == kNone) {
    context.selection.clear();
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
  request::Draw move{request::Draw::What::move, graph_.boxes[box].part};
  for (std::size_t i = 0; i < corners_.size(); ++i)
    move.positions.push_back({graph_.boxes[i].part, corners_[i] + (i == box ? by : Point{})});
  context.ask(std::move(move));
}

void PartsCanvas::read_pointer(const PanelContext& context) {
  constexpr float kGrid = 4;
  const ImGuiIO& io = ImGui::GetIO();
  const Point at = point(io.MousePos);
  const bool inside = ImGui::IsItemHovered();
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
    if (dragged_ && drag_ != Drag::connect) camera_.pan(drag_ == Drag::pan ? point(io.MouseDelta) : Point{});
  }
  if (ImGui::IsMouseDown(ImGuiMouseButton_Left)) return;
  const Drag ended = std::exchange(drag_, Drag::none);
  const std::size_t target = box_at(at, 12);
  if (!dragged_) {
    click(context, pressed_at_);
    if (ended == Drag::connect) drawing_.line_from = graph_.boxes[pressed_].part;
  } else if (ended == Drag::move) {
    if (selected_box(context) != pressed_) context.selection.node(graph_.boxes[pressed_].nodes.front());
    ask_to_move(context, pressed_, moved_by_);
  } else if (ended == Drag::connect && target != kNone && target != pressed_) {
    context.ask(request::Draw{request::Draw::What::connect, graph_.boxes[pressed_].part, graph_.boxes[target].part});
  }
}

/// The arrow keys move in time and between nodes, so W, A, S and D move the selected box.
void PartsCanvas::read_move_keys(const PanelContext& context) {
  constexpr std::pair<ImGuiKey, Point> kKeys[] = {
      {ImGuiKey_W, {0, -20}}, {ImGuiKey_A, {-20, 0}}, {ImGuiKey_S, {0, 20}}, {ImGuiKey_D, {20, 0}}};
  const ImGuiIO& io = ImGui::GetIO();
  const std::size_t box = selected_box(context);
  if (!drawing_.on() || box == kNone || io.WantTextInput || io.KeyMods != 0 ||
      ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopup))
    return;
  for (const auto& [key, by] : kKeys)
    if (ImGui::IsKeyPressed(key)) ask_to_move(context, box, by);
}

void PartsCanvas::pinch(const TwoFingers::Move& move) {
  drag_ = Drag::none;
  if (move.factor == 1 && move.by == Point{}) return;
  camera_.zoom_at(move.where, move.factor);
  camera_.pan(move.by);
}

}  // namespace netsplit
