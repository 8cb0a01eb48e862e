#include "web/views/scene/stage.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "imgui_internal.h"
#include "web/model/nodes/node_actions.h"
#include "web/views/scene/lesson/picture_layout.h"
#include "web/views/scene/paint/fitted_layout.h"
#include "web/views/scene/paint/tips.h"
#include "web/views/scene/stage_scene.h"

namespace netsplit {
namespace {

constexpr double kTipDelay = 0.35;  ///< seconds of hovering before a node or link shows its tooltip
constexpr float kRoomStep = 16;

Box pane_of(ImVec2 min, ImVec2 max) { return {point(min), point(max)}; }

/// Changes when anything that the layout depends on changes, including after a file was edited and reloaded.
std::uint64_t fingerprint_of(const StageContext& context) {
  Hasher h;
  netsplit::hash_into(h, context.scenario.name);
  netsplit::hash_into(h, context.scenario.view.layout);
  if (context.picture) {
    h.add(static_cast<std::uint64_t>(context.picture->shape));
    netsplit::hash_into(h, context.picture->hidden);
    netsplit::hash_into(h, context.picture->groups);
  }
  for (const HostSpec& host : context.timeline.world().hosts())
    for (const std::string* text : {&host.name, &host.region, &host.zone, &host.rack, &host.role_name})
      h.add(fnv1a(*text));
  return h.value();
}

/// Changes when the set of existing nodes changes.
std::uint64_t presence_of(const World& world) {
  Hasher h;
  for (std::size_t i = 0; i < world.nodes(); ++i)
    if (world.state(node_id(i)) == HostState::absent) h.add(i + 1);
  return h.value();
}

}  // namespace

void Stage::Scene::refresh(const StageContext& context) {
  const World& world = context.timeline.world();
  // Coarse steps keep the layout from being made anew for each pixel while the pane is resized.
  const Point room_now{std::round(pane.size().x / kRoomStep) * kRoomStep,
                       std::round(pane.size().y / kRoomStep) * kRoomStep};
  const std::uint64_t fingerprint_now = fingerprint_of(context);
  const bool another = fingerprint_now != fingerprint;
  if (another) {
    fingerprint = fingerprint_now;
    const Camera linked = network.camera;
    network = NetworkDiagram();
    if (looks_there) network.camera = linked;
    gestures = Gestures();
    menus = Menus();
  }
  looks_there = false;
  const std::uint64_t presence_now = presence_of(world);
  const bool stale = another || room_now != planned_for || presence_now != presence;
  planned_for = room_now;
  presence = presence_now;
  if (stale) plan_layout(context);
  network.read(context, painter);
  const float margin = context.embed || pane.size().x < 420 ? 6.0f : 24.0f;
  clear = pane;
  clear.max.y -= network.follow.on() && !context.bare ? follow_height(context, pane.size().x)
                                                      : legend_height(context, pane.size().x);
  place_tools(context, margin);
  network.camera.set_pane(overlay.picture, network.layout.box);
}

void Stage::Scene::plan_layout(const StageContext& context) {
  const World& world = context.timeline.world();
  const LessonPicture* picture = context.picture.get();
  const auto is_shown = [&](const HostSpec& host) {
    return picture->shows(host.name) && world.state(world.find(host.name)) != HostState::absent;
  };
  if (picture && std::none_of(world.hosts().begin(), world.hosts().end(), is_shown)) picture = nullptr;
  network.layout = plan = has_own_layout(picture) ? lay_out_picture(*picture, world, planned_for)
                                                  : lay_out_to_fit(world, context.scenario, planned_for, picture);
  network.frame = Frame();
}

void Stage::Scene::point_at(const StageContext& context, bool inside) {
  const Pick before = network.hovered;
  const bool busy = gestures.dragging() || menus.is_open();
  network.hovered = inside && !busy ? pick(network.frame, point(ImGui::GetIO().MousePos), gestures.slack()) : Pick();
  hover_changed = !(network.hovered == before);
  if (hover_changed) hovered_since = context.real_seconds;
  if (network.hovered.kind != Pick::Kind::nothing && !gestures.cutting()) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
}

void Stage::Scene::act_on(const StageContext& context, const Gestures::Action& action, std::vector<Command>& commands) {
  using Kind = Gestures::Action::Kind;
  switch (action.kind) {
    case Kind::none: break;
    case Kind::click:
      if (action.on.kind == Pick::Kind::node) context.selection.node(action.on.node);
      if (action.on.kind == Pick::Kind::packet) context.selection.record(action.on.packet);
      if (action.on.kind == Pick::Kind::link) context.selection.link(action.on.node, action.on.peer);
      if (action.on.kind == Pick::Kind::link && !context.has_verb_bar) menus.open(action.on);
      if (action.on.kind == Pick::Kind::nothing) context.selection.clear();
      break;
    case Kind::menu:
      if (action.on.kind == Pick::Kind::node) context.selection.node(action.on.node);
      if (action.on.kind != Pick::Kind::nothing) menus.open(action.on);
      break;
    case Kind::fit: network.camera.fit(); break;
    case Kind::cut: {
      command::Cut cut{fresh_cut_name(context.timeline.world()), {}, {}, false};
      for (std::size_t i = 0; i < network.frame.stations.size(); ++i)
        if (network.frame.stations[i].seen())
          (is_left_of(action.stroke, network.frame.stations[i].centre) ? cut.from : cut.to).push_back(node_id(i));
      if (!cut.from.empty() && !cut.to.empty()) commands.push_back(std::move(cut));
      break;
    }
  }
}

/// Keeps a followed message in the pane while it moves. While time stands still, the reader may pan away.
void Stage::Scene::go_along(const StageContext& context) {
  const Time now = context.timeline.world().now();
  const bool moves = std::exchange(followed_to, now) != now;
  const auto at = followed_at(network.frame, context.timeline, network.follow);
  if (!at || !moves || network.camera.fitted() || gestures.dragging()) return;
  const Box room = overlay.picture.grown(-0.2f * std::min(overlay.picture.size().x, overlay.picture.size().y));
  const Point wish{std::clamp(at->x, room.min.x, room.max.x), std::clamp(at->y, room.min.y, room.max.y)};
  if (wish == *at) return;
  network.camera.pan(wish - *at);
  network.place(lesson);
}

void Stage::Scene::paint(const StageContext& context) {
  meaning = {};
  remove_marks(painter);
  diagram::Canvas canvas(*ImGui::GetWindowDrawList(), context.ui.theme, pane, meaning);
  network.paint({context.scenario, context.timeline, lesson, context.timeline.world().now()}, canvas);
  taken = network.taken;
  const Picture picture = network.picture(lesson, pane);
  paint_walk(picture, walk, canvas);
  if (gestures.stroke()) paint_stroke(picture, *gestures.stroke(), canvas);
  const bool at_rest = network.hovered.kind == Pick::Kind::packet || context.real_seconds - hovered_since > kTipDelay;
  waits_for_tip = network.hovered.kind != Pick::Kind::nothing && !at_rest;
  // The selected node needs no tooltip, because the inspector shows more.
  const bool told =
      network.hovered.kind == Pick::Kind::node && context.selection.is_node(network.hovered.node) && !context.embed;
  if (at_rest && !told && !gestures.touching()) paint_tip(picture);
}

Stage::Stage() : scene_(std::make_unique<Scene>()) {}
Stage::~Stage() = default;

void Stage::draw(const StageContext& context, ImVec2 min, ImVec2 max, std::vector<Command>& commands) {
  if (max.x - min.x < 8 || max.y - min.y < 8) return;
  Scene& s = *scene_;
  s.lesson.follow(context.picture, context.scenario, context.timeline, context.index.edition());
  s.pane = pane_of(min, max);
  s.diagram_input = {};
  s.words = s.lesson.lines();
  s.draw_side(context);
  if (s.board.follow(context)) return s.draw_diagrams(context, commands);
  s.draw_strip(context);
  max = px(s.pane.max);
  s.refresh(context);
  if (context.read_only) s.network.camera.fit();
  ImGui::PushClipRect(min, max, true);
  ImGui::PushItemFlag(ImGuiItemFlags_Disabled, context.read_only);
  ImGui::SetCursorScreenPos(min);
  ImGui::SetNextItemAllowOverlap();
  // Keyboard focus stops at the nodes, not at the background.
  ImGui::PushItemFlag(ImGuiItemFlags_NoNav | ImGuiItemFlags_NoTabStop, true);
  ImGui::InvisibleButton(
      "stage", {max.x - min.x, max.y - min.y},
      ImGuiButtonFlags_MouseButtonLeft | ImGuiButtonFlags_MouseButtonRight | ImGuiButtonFlags_MouseButtonMiddle);
  ImGui::PopItemFlag();
  const bool inside = ImGui::IsItemHovered();
  s.gestures.move_camera(s.network.camera, inside, ImGui::IsItemActive());
  s.network.place(s.lesson);
  s.go_along(context);
  s.point_at(context, inside);
  const Gestures::Action action = s.gestures.read(s.network.frame, inside, context.real_seconds);
  s.act_on(context, action, commands);
  if (const auto node = context.read_only ? std::nullopt : s.walk.step(context, s.network.frame))
    s.menus.open({Pick::Kind::node, *node, kNobody, kNoRecord});
  s.place_buttons(context);
  s.paint(context);
  for (const auto& mark : s.side.meaning().marks) s.taken.push_back(mark.box);
  for (const auto& mark : s.strip.meaning().marks) s.taken.push_back(mark.box);
  s.draw_buttons(context, commands);
  s.menus.draw(context, s.network.load, commands);
  if (const auto message = s.menus.take_followed()) {
    context.selection.record(*message);
    follow(*message);
  }
  ImGui::PopItemFlag();
  ImGui::PopClipRect();
}

bool Stage::animating() const {
  const Scene& s = *scene_;
  if (!s.side.up_to_date()) return true;
  if (s.board.is_shown()) return !s.board.up_to_date() || !s.lesson.up_to_date() || s.menus.is_moving();
  if (!s.lesson.up_to_date() || !s.strip.up_to_date()) return true;
  return s.waits_for_tip || s.hover_changed || s.gestures.holding() || s.menus.is_moving() ||
         !s.network.standings.up_to_date();
}

void Stage::follow(RecordId message) { scene_->network.follow.begin(message); }
RecordId Stage::followed() const { return scene_->network.follow.on() ? scene_->network.follow.message() : kNoRecord; }

void Stage::pinch(const TwoFingers::Move& move) {
  scene_->gestures.cancel();
  if (move.factor == 1 && move.by == Point{}) return;
  if (!scene_->pane.contains(move.where)) return;
  scene_->network.camera.zoom_at(move.where, move.factor);
  scene_->network.camera.pan(move.by);
}
void Stage::walk() { scene_->board.is_shown() ? scene_->board.walk() : scene_->walk.begin(); }

void Stage::change_setting(NodeId node) { scene_->menus.change_setting(node); }
void Stage::on_context_lost() { scene_->painter.forget(); }
void Stage::on_context_restored() { on_context_lost(); }
std::string Stage::view() const { return scene_->network.camera.text(); }
void Stage::set_view(std::string_view view) {
  scene_->network.camera.set_text(view);
  scene_->looks_there = true;
}

const std::vector<std::string>& Stage::picture_in_words() const { return scene_->words; }

std::span<const NamedHue> Stage::hues() const {
  return (shows_diagrams() ? scene_->board : scene_->strip).meaning().hues;
}

bool Stage::is_replaying() const {
  return !scene_->board.up_to_date() || !scene_->strip.up_to_date() || !scene_->side.up_to_date();
}
bool Stage::shows_diagrams() const { return scene_->board.is_shown(); }
const DiagramInput& Stage::diagram_input() const { return scene_->diagram_input; }

const diagram::Meaning& Stage::meaning() const { return shows_diagrams() ? scene_->board.meaning() : scene_->meaning; }
std::span<const Box> Stage::taken() const { return scene_->taken; }

ImVec2 Stage::node_position(NodeId node) const {
  if (shows_diagrams()) {
    const std::optional<Box> box = scene_->board.box_of(node);
    return box ? px(box->centre()) : ImVec2{-1, -1};
  }
  const auto& stations = scene_->network.frame.stations;
  return index_of(node) < stations.size() ? px(stations[index_of(node)].centre) : ImVec2{-1, -1};
}

}  // namespace netsplit
