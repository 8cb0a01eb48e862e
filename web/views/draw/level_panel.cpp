#include "web/views/draw/level_panel.h"

#include <algorithm>

#include "icons.h"
#include "web/base/words.h"
#include "web/model/draw/design_words.h"
#include "web/model/tool_actions/level_actions.h"

namespace netsplit {

void draw_level_panel(const PanelContext& context, const Drawing& drawing, std::size_t& hint_for) {
  using Result = challenge::Judgement::Result;
  const Challenge& challenge = *context.scenario.challenge;
  const Challenge::Level& level = challenge.levels[challenge.level];
  const auto say = [&](std::string_view words) {
    paragraph(context.ui, context.fonts().regular14, context.colours().text, words);
  };
  if (!drawing.level.mistake.empty()) {
    badge(context.ui, Tone::waiting, Theme::tone_icon(Tone::waiting), tr("This challenge has a mistake"));
    context.ui.log.add("level.mistake." + drawing.level.mistake, ImGui::GetItemRectMin(), ImGui::GetItemRectMax());
    say(tr("It cannot be played until its author repairs this:"));
    return say(drawing.level.mistake);
  }
  if (const auto& judged = drawing.level.judgement) {
    const Tone tone = judged->result == Result::won       ? Tone::good
                      : judged->result == Result::unknown ? Tone::waiting
                                                          : Tone::bad;
    const bool is_last = challenge.level + 1 == challenge.levels.size();
    badge(context.ui, tone, Theme::tone_icon(tone),
          tone == Tone::bad       ? tr("Not yet")
          : tone == Tone::waiting ? tr("No verdict")
          : is_last               ? tr("Challenge won")
                                  : tr("Level won"));
    context.ui.log.add((tone == Tone::good ? "level.won." : "level.lost.") + judged->why, ImGui::GetItemRectMin(),
                       ImGui::GetItemRectMax());
    say(judged->why);
  }
  heading(context.ui, trf("Level {} of {}", challenge.level + 1, challenge.levels.size()));
  paragraph(context.ui, context.fonts().semibold17, context.colours().text, level.title);
  say(level.brief);
  std::string wins;
  for (const std::size_t won : drawing.level.wins) wins += (wins.empty() ? "" : ", ") + std::to_string(won + 1);
  if (!wins.empty()) {
    small_print(context, trf("Levels that you have won: {}.", wins));
    context.ui.log.add("level.wins." + wins, ImGui::GetItemRectMin(), ImGui::GetItemRectMax());
  }
  heading(context.ui, tr("To win"));
  for (const std::string& line : objective_words(context.scenario)) say(line);
  small_print(context, trf("The largest machine has {} cores.", challenge.most_cores));
  if (hint_for == challenge.level)
    say(level.hint);
  else if (!level.hint.empty() && ChipRow(context).add("level.hint", {.icon = ICON_LIGHTBULB, .label = tr("Hint")}))
    hint_for = challenge.level;
}

void draw_level_row(const PanelContext& context, Drawing& drawing, Rect row) {
  const Challenge& challenge = *context.scenario.challenge;
  float x = row.max.x;
  for (const Action& action : level_actions(context.scenario, drawing)) {
    const ButtonLook look{
        .icon = action.icon, .label = action.words, .kind = x == row.max.x ? ButtonKind::primary : ButtonKind::plain};
    x -= button_width(context.ui, look) + 4;
    ImGui::SetCursorScreenPos({x, row.min.y});
    if (button(context.ui, action.id, look)) context.ask(Request(action.request));
  }
  const std::string words = trf("Level {}: {}. Load {}", challenge.level + 1, challenge.levels[challenge.level].title,
                                request_rate_words(drawing.load()));
  ButtonLook brief{
      .icon = ICON_FLAG, .label = words, .tip = tr("Show what this level asks for"), .kind = ButtonKind::quiet};
  brief.width = std::max(40.0f, std::min(button_width(context.ui, brief), x - row.min.x));
  ImGui::SetCursorScreenPos({row.min.x - 6, row.min.y});
  if (!button(context.ui, "level.brief", brief)) return;
  context.selection.clear();
  drawing.subject = {};
  drawing.choose_request({});
}

}  // namespace netsplit
