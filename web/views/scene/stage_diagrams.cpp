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

std::optional<DiagramKind> diagram_under_nodes(const StageContext& context) {
  if (context.strip) return context.strip;
  if (has_own_layout(context.picture.get()) || !(context.in_lesson || context.embed)) return std::nullopt;
  return diagram_of_contents(context.timeline.world());
}

}  // namespace

void Stage::Scene::take_from(const DiagramBoard& from, const DiagramInput& input, const StageContext& context) {
  words.insert(words.begin(), from.meaning().sentences.begin(), from.meaning().sentences.end());
  if (input.seek || input.tapped != kNobody) diagram_input = input;
  if (context.read_only || input.tapped == kNobody) return;
  context.selection.node(diagram_input.tapped);
  if (context.asked && !diagram_input.query.empty() && console_of(context.timeline.world().hosts()))
    *context.asked = diagram_input.query;
  else if (!context.has_verb_bar || !ImGui::IsMouseReleased(0))
    menus.open({Pick::Kind::node, diagram_input.tapped, kNobody, kNoRecord});
}

void Stage::Scene::draw_diagrams(const StageContext& context, std::vector<Command>& commands) {
  strip.hide();
  if (pane.size().x < 8 || pane.size().y < 8) return;
  take_from(board, board.draw(context, lesson, pane), context);
  taken.clear();
  for (const auto& mark : board.meaning().marks) taken.push_back(mark.box);
  for (const auto& mark : side.meaning().marks) taken.push_back(mark.box);
  if (!context.read_only) menus.draw(context, network.load, commands);
}

/// Takes its room from the bottom of the pane.
void Stage::Scene::draw_strip(const StageContext& context) {
  const Point size = pane.size();
  const std::optional<DiagramKind> kind = diagram_under_nodes(context);
  if (!kind) return strip.hide();
  StageContext own = context;
  own.picture = picture_of(*kind, false);
  own.pointed = kNobody;
  strip.follow(own);
  strip_picture.follow(own.picture, context.scenario, context.timeline, context.index.edition());
  constexpr float kRoomForNodes = 250;
  constexpr float kLeastStrip = 140;
  const float height = std::min({320.0f, size.y / 2, std::max(kLeastStrip, size.y - kRoomForNodes)});
  const Box room{{pane.min.x, std::round(pane.max.y - height)}, pane.max};
  pane.max.y = room.min.y;
  ImGui::GetWindowDrawList()->AddRectFilled(px(room.min), {room.max.x, room.min.y + context.ui.theme.hairline()},
                                            context.ui.theme.colours.hairline);
  take_from(strip, strip.draw(own, strip_picture, room), context);
}

/// Takes its room from the right of a wide pane, and else from the bottom. In a figure it gives way to the nodes.
void Stage::Scene::draw_side(const StageContext& context) {
  constexpr float kLeastForNodes = 150;
  constexpr float kLeastWidthForBoth = 560;
  const LessonPicture* picture = context.picture.get();
  const bool has_tables = picture ? picture->exhibits && !picture->diagrams
                                  : context.strip || context.in_lesson || context.embed || context.has_verb_bar;
  if (const std::pair wanted{context.picture, has_tables}; std::exchange(side_made_for, wanted) != wanted)
    side_picture =
        side_picture_of(picture ? std::span(picture->cards) : std::span<const LessonPicture::Card>(), has_tables);
  StageContext own = context;
  own.picture = side_picture;
  own.pointed = kNobody;
  const Point size = pane.size();
  const float height = side.follow(own) ? side.least_height(own, lesson, size) : 0;
  const bool is_tight = size.y - height < kLeastForNodes;
  const bool is_beside = size.x >= kLeastWidthForBoth && size.x > (is_tight ? 1.4f : 1.9f) * size.y;
  const float below = std::min({height, std::round(size.y / 2), size.y - kLeastForNodes + 30});
  // A step that asks for the logs is about them, so its cards give way.
  const bool is_crowded = context.strip && size.y - below < 2 * kLeastForNodes;
  if (height == 0 || (!is_beside && (is_crowded || (context.in_figure ? is_tight : below < std::min(height, 70.0f)))))
    return side.leave_out();
  Box room = pane;
  if (is_beside) {
    pane.max.x = room.min.x = room.max.x - std::min(420.0f, std::round(size.x * 0.46f));
    room = diagram::box_around(room.centre(),
                               {room.size().x, std::min(size.y, side.least_height(own, lesson, room.size()))});
  } else {
    pane.max.y = room.min.y = room.max.y - below;
  }
  take_from(side, side.draw(own, lesson, room), context);
}

}  // namespace netsplit
