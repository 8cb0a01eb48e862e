// The diagrams of a stage: in place of its nodes, or as a strip under them.
#include <algorithm>
#include <cmath>

#include "core/protocols/console_of.h"
#include "core/scenario/teaching/default_diagram.h"
#include "web/views/common/log_marks.h"
#include "web/views/scene/lesson/picture_layout.h"
#include "web/views/scene/stage_scene.h"

namespace netsplit {
namespace {

/// Machines with pods, and brokers with logs, say nothing without what they hold.
std::optional<DiagramKind> diagram_of_contents(const World& world) {
  if (console_of(world.hosts())) return DiagramKind::boxes;
  for (const HostSpec& host : world.hosts())
    if (const RoleEntry* role = find_role(host.role_name); role && role->contract == kLogContract)
      return DiagramKind::log;
  return std::nullopt;
}

std::optional<DiagramKind> diagram_under_nodes(const StageContext& context, Point size) {
  constexpr std::size_t kMostNodesUnasked = 12;
  constexpr Point kLeastPaneUnasked{460, 330};
  const World& world = context.timeline.world();
  if (context.strip && !context.strip_is_optional) return context.strip;
  if (has_own_layout(context.picture.get())) return std::nullopt;
  if (context.strip || context.in_lesson || context.embed)
    if (const auto contents = diagram_of_contents(world)) return contents;
  const bool fits =
      size.x >= kLeastPaneUnasked.x && size.y >= kLeastPaneUnasked.y && world.nodes() <= kMostNodesUnasked;
  const bool is_general = context.strip == DiagramKind::timeline || context.strip == DiagramKind::chart;
  return fits && !is_general ? context.strip : std::nullopt;
}

}  // namespace

void Stage::Scene::open_tapped(const StageContext& context) {
  if (context.read_only || diagram_input.tapped == kNobody) return;
  context.selection.node(diagram_input.tapped);
  if (context.asked && !diagram_input.query.empty() && console_of(context.timeline.world().hosts()))
    *context.asked = diagram_input.query;
  else
    menus.open({Pick::Kind::node, diagram_input.tapped, kNobody, kNoRecord});
}

void Stage::Scene::draw_diagrams(const StageContext& context, std::vector<Command>& commands) {
  strip.hide();
  if (pane.size().x < 8 || pane.size().y < 8) return;
  diagram_input = board.draw(context, lesson, pane);
  words.insert(words.begin(), board.meaning().sentences.begin(), board.meaning().sentences.end());
  taken.clear();
  for (const auto& mark : board.meaning().marks) taken.push_back(mark.box);
  cards.add_boxes(taken);
  open_tapped(context);
  if (!context.read_only) menus.draw(context, load, commands);
}

/// Takes its room from the bottom of the pane.
void Stage::Scene::draw_strip(const StageContext& context) {
  const Point size = pane.size();
  const std::optional<DiagramKind> kind = diagram_under_nodes(context, size);
  if (!kind) return strip.hide();
  StageContext own = context;
  own.picture = picture_of(*kind);
  own.pointed = kNobody;
  strip.follow(own);
  strip_picture.follow(own.picture, context.scenario, context.timeline, context.index.edition());
  constexpr float kRoomForNodes = 250;
  constexpr float kLeastStrip = 140;
  const float height = std::min({320.0f, size.y / 2, std::max(kLeastStrip, size.y - kRoomForNodes)});
  const Box room{
      {pane.min.x, std::round(pane.max.y - (context.strip_is_optional && !diagram_of_contents(context.timeline.world())
                                                ? std::min(height, std::max(kLeastStrip, size.y * 0.38f))
                                                : height))},
      pane.max};
  pane.max.y = room.min.y;
  ImGui::GetWindowDrawList()->AddRectFilled(px(room.min), {room.max.x, room.min.y + context.ui.theme.hairline()},
                                            context.ui.theme.colours.hairline);
  diagram_input = strip.draw(own, strip_picture, room);
  words.insert(words.begin(), strip.meaning().sentences.begin(), strip.meaning().sentences.end());
  open_tapped(context);
}

}  // namespace netsplit
