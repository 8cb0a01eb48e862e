#include "web/workbench/second_stage.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "core/timeline/brief.h"
#include "icons.h"
#include "web/base/format.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

constexpr float kHead = 34;
constexpr float kLeastBeside = 300;      ///< Minimum width of each of two stages side by side.
constexpr std::size_t kMostNodes = 200;  ///< Most nodes compared in each frame.

/// How clients fared in the second before `now`. Empty if there are no clients.
std::string service_words(const RunIndex& index, Time now) {
  constexpr Duration kRecentWindow = std::chrono::seconds{1};
  const auto bins = index.bins();
  const auto [ok, bad] = served(index, now - kRecentWindow, now);
  const bool any = std::any_of(bins.begin(), bins.end(), [](const RunIndex::Bin& b) { return b.ok + b.fail > 0; });
  return any ? trf("{} served, {} failed in the last second", format_count(ok), format_count(bad)) : std::string();
}

}  // namespace

/// Both halves have the same size, so that their nodes have the same positions.
SecondStage::Halves SecondStage::divide(Rect rect) {
  if (rect.width() >= 2 * kLeastBeside) {
    const float half = std::floor(rect.width() / 2);
    return {{rect.min, {rect.min.x + half, rect.max.y}}, {{rect.max.x - half, rect.min.y}, rect.max}};
  }
  const float half = std::floor(rect.height() / 2);
  return {{rect.min, {rect.max.x, rect.min.y + half}}, {{rect.min.x, rect.max.y - half}, rect.max}};
}

Rect SecondStage::draw_head(const PanelContext& context, Rect half, bool other) {
  const ComparedRun& beside = *context.futures.beside();
  const Rect rest{{half.min.x, half.min.y + context.ui.pressable(kHead)}, half.max};
  if (begin_pane(context.ui, other ? "head.other" : "head.own", half.min, {half.max.x, rest.min.y},
                 context.colours().surface, {0, 0}, false)) {
    ImDrawList& out = *ImGui::GetWindowDrawList();
    const float y = std::round((half.min.y + rest.min.y) / 2);
    float right = half.max.x - 6;
    const auto place = [&](const char* id, const ButtonLook& look) {
      right -= button_width(context.ui, look);
      ImGui::SetCursorScreenPos({right, y - button_height(context.ui, look) / 2});
      const bool pressed = button(context.ui, id, look);
      right -= 4;
      return pressed;
    };
    if (other) {
      if (place("beside.close", {.icon = ICON_X, .tip = tr("Hide it"), .kind = ButtonKind::quiet, .height = 28}))
        context.ask(request::LayBeside{});
      if (place("beside.go_over", {.label = tr("Switch to this run"),
                                   .tip = tr("The two runs swap places"),
                                   .kind = ButtonKind::quiet,
                                   .height = 28}))
        context.ask(request::GoOver{});
    }
    const std::string& name = other ? beside.words : beside.own_words;
    const RunIndex& index = other ? beside.run.index : context.index;
    const float left = half.min.x + 12;
    draw_text_cut(out, context.fonts().semibold14, {left, y - 9}, right - left,
                  other ? context.colours().text : context.colours().accent, name);
    const float used = text_width(context.fonts().semibold14, name) + 12;
    if (used < right - left)
      draw_text_cut(out, context.fonts().regular12, {left + used, y - 8}, right - left - used, context.colours().muted,
                    service_words(index, context.world().now()));
    out.AddRectFilled({half.min.x, rest.min.y - context.ui.theme.hairline()}, {half.max.x, rest.min.y},
                      context.colours().hairline);
    context.ui.log.add(other ? "beside.head" : "beside.own", half.min, {half.max.x, rest.min.y});
  }
  end_pane();
  return rest;
}

void SecondStage::draw(const PanelContext& context, const ComparedRun& beside, Rect rect, const Frame& frame,
                       const Stage& own) {
  if (!stage_) stage_ = std::make_unique<Stage>();
  if (const std::string view = own.view(); view != view_) stage_->set_view(view_ = view);
  log_.begin_frame();
  // Record ids differ between the runs, so a selected record does not carry over.
  Selection chosen = std::holds_alternative<RecordId>(context.selection.what) ? Selection{} : context.selection;
  const Selection before = chosen;
  std::vector<Command> commands;
  if (begin_pane(context.ui, "stage.beside", rect.min, rect.max, context.colours().background, {0, 0}, false)) {
    const StageContext stage{.timeline = beside.timeline(),
                             .scenario = beside.scenario(),
                             .selection = chosen,
                             .ui = {context.ui.theme, log_, context.ui.touch},
                             .index = beside.run.index,
                             .real_seconds = frame.now,
                             .reduced_motion = frame.reduced_motion,
                             .embed = context.phone,
                             .bare = false,
                             .past = !beside.timeline().at_live_edge(),
                             .paused = !context.playback.playing()};
    stage_->draw(stage, rect.min, rect.max, commands);
    ImGui::GetWindowDrawList()->AddRectFilled(rect.min, {rect.min.x + 1, rect.max.y}, context.colours().hairline);
    mark_differences(context, beside.timeline().world());
  }
  end_pane();
  if (!(chosen == before) && !std::holds_alternative<RecordId>(chosen.what)) context.selection = chosen;
  // A command on the second stage applies to its run, so that run becomes the open one first.
  if (commands.empty()) return;
  context.ask(request::GoOver{});
  for (Command& command : commands) context.ask(request::Act{std::move(command)});
}

/// Draws a dashed ring around each node whose status differs between the two runs.
void SecondStage::mark_differences(const PanelContext& context, const World& there) const {
  const World& here = context.world();
  ImDrawList& out = *ImGui::GetWindowDrawList();
  for (std::size_t i = 0; i < std::min({here.nodes(), there.nodes(), kMostNodes}); ++i) {
    const NodeId id = node_id(i);
    const DescribedNode a = describe_briefly(here, id);
    const DescribedNode b = describe_briefly(there, id);
    if (a.standing == b.standing && a.tone == b.tone) continue;
    const ImVec2 at = stage_->node_position(id);
    if (at.x < 0) continue;
    constexpr int kDashes = 14;
    constexpr float kRadius = 34;
    constexpr float kTurn = 6.2831853f / kDashes;
    for (int dash = 0; dash < kDashes; ++dash) {
      out.PathArcTo(at, kRadius, kTurn * static_cast<float>(dash), kTurn * (static_cast<float>(dash) + 0.55f), 4);
      out.PathStroke(context.colours().accent, 0, 2);
    }
  }
}

}  // namespace netsplit
