// The part of the Dashboard view that explains a dropped rule file without the run.
#include "icons.h"
#include "web/base/words.h"
#include "web/views/dashboard/dashboard_view.h"
#include "web/views/dashboard/flow.h"

namespace netsplit {

void DashboardView::take_rules(dashboard::RuleAnswers answers, const Scenario& scenario, bool in_front) {
  shows_rules_ = shows_rules_ || in_front;
  rules_ = std::move(answers);
  rules_scenario_ = scenario.title;
}

void DashboardView::draw_rules(const PanelContext& context) {
  using dashboard::RuleAnswers;
  using Kind = RuleAnswers::Line::Kind;
  const Ui& ui = context.ui;
  working_ = rules_->work();
  if (working_) context.ask(request::Work{});
  scroll_by_finger(ui);
  if (std::exchange(to_top_, false)) ImGui::SetScrollY(0);
  ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, ImVec2{8, 4});
  {
    constexpr float kHeight = 28;
    const ImVec2 at = ImGui::GetCursorScreenPos();
    bar_ = {{at.x, at.y}, {at.x + ImGui::GetContentRegionAvail().x, at.y + kHeight}};
    dashboard::Flow flow(ui, kHeight);
    if (flow.offer("dashboard.rules.run", {.label = tr("Show them in the run")})) shows_rules_ = false;
    if (!working_ && rules_->has_cases() &&
        flow.offer("dashboard.rules.export", {.icon = ICON_SAVE, .label = tr("Save as promtool tests")})) {
      context.ask(request::SaveText{RuleAnswers::kTestsFile, rules_->export_tests()});
      context.ask(request::SaveText{RuleAnswers::kRulesFile, rules_->export_rules()});
    }
  }
  lines_.clear();
  for (const auto& [kind, text] : rules_->lines()) {
    const ImU32 ink = kind == Kind::error     ? ui.theme.tone(Tone::bad)
                      : kind == Kind::warning ? ui.theme.tone(Tone::waiting)
                                              : context.colours().text;
    if (kind == Kind::heading) ImGui::Dummy({0, 4});
    paragraph(ui, kind == Kind::heading ? context.fonts().semibold14 : context.fonts().regular14, ink, text);
    lines_.push_back(text);
  }
  ImGui::PopStyleVar();
}

}  // namespace netsplit
