#include "web/views/tabs/shrink_story.h"

#include <fmt/format.h>

#include <algorithm>

#include "icons.h"
#include "web/base/format.h"
#include "web/base/words.h"
#include "web/views/common/moments.h"
#include "web/views/tabs/why.h"

namespace netsplit {
namespace {

using ShrinkWhat = request::Shrink::What;

void progress_line(const PanelContext& context, float share) {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const float width = ImGui::GetContentRegionAvail().x;
  ImGui::Dummy({width, 6});
  ImDrawList& out = *ImGui::GetWindowDrawList();
  out.AddRectFilled({at.x, at.y + 1}, {at.x + width, at.y + 4}, context.colours().hairline, 1.5f);
  out.AddRectFilled({at.x, at.y + 1}, {at.x + width * share, at.y + 4}, context.colours().accent, 1.5f);
}

std::string smallest_so_far(const search::Size& size) {
  if (size.choices > 0)
    return trf("The smallest so far: {} nodes, {} choices, {} events", size.nodes, size.choices, size.events);
  return trf("The smallest so far: {} nodes, {} faults, {} events", size.nodes, size.faults, size.events);
}

/// The buttons are above the text, whose length changes.
void draw_search(const PanelContext& context, const Shrinking& shrinking) {
  heading(context.ui, tr("Shrinking this run"));
  const search::FailingRun* smallest = shrinking.smallest_yet();
  progress_line(context, shrinking.share());
  if (button(context.ui, "shrink.enough",
             {.label = tr("Use this one"), .tip = tr("Open the smallest run so far"), .enabled = smallest != nullptr}))
    context.ask(request::Shrink{ShrinkWhat::enough});
  ImGui::SameLine(0, 8);
  if (button(context.ui, "shrink.cancel", {.label = tr("Cancel"), .kind = ButtonKind::quiet}))
    context.ask(request::Shrink{ShrinkWhat::cancel});
  paragraph(context.ui, context.fonts().regular14, context.colours().text,
            smallest ? smallest_so_far(smallest->size) : std::string(tr("Running it once first")));
}

void draw_story(const PanelContext& context, const search::Story& story, const std::string& cause) {
  heading(context.ui, tr("How it happened"));
  if (!cause.empty()) {
    paragraph(context.ui, context.fonts().regular14, context.colours().text, with_plain_times(cause));
    context.ui.log.add("shrink.cause." + cause, ImGui::GetItemRectMin(), ImGui::GetItemRectMax());
  }
  for (const std::string& line : story.setting)
    paragraph(context.ui, context.fonts().regular14, context.colours().muted, line);
  float time_width = 0;
  for (const search::StoryStep& step : story.steps)
    time_width = std::max(time_width, text_width(context.fonts().mono12, format_moment(step.at)));
  ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, ImVec2(8, 2));
  for (std::size_t i = 0; i < story.steps.size(); ++i) {
    const search::StoryStep& step = story.steps[i];
    draw_moment(context, fmt::format("story.{}", i + 1), step.at, step.record, format_moment(step.at), step.what,
                time_width);
  }
  ImGui::PopStyleVar();
}

}  // namespace

bool ShrinkStory::draw(const PanelContext& context) const {
  if (shrinking_.working()) {
    draw_search(context, shrinking_);
    return true;
  }
  if (shrinking_.made_of() && button(context.ui, "shrink.back",
                                     {.icon = ICON_UNDO_2,
                                      .label = tr("Back to the whole run"),
                                      .tip = tr("Open the run that this one was made from")}))
    context.ask(request::Shrink{ShrinkWhat::back});
  if (has_story()) draw_story(context, *shrinking_.story(), shrinking_.cause());
  return has_story();
}

}  // namespace netsplit
