#pragma once
#include <optional>
#include <string>
#include <vector>

#include "web/base/time_window.h"
#include "web/model/dashboard/alert_watch.h"
#include "web/model/dashboard/panel_reading.h"
#include "web/model/dashboard/rule_answers.h"
#include "web/model/view_ids.h"
#include "web/views/common/view.h"
#include "web/views/dashboard/query_line.h"

namespace netsplit {

/// What the run's monitoring shows at the moment shown, beside what is true: panels, a line for PromQL, and the alerts.
class DashboardView final : public View {
 public:
  static constexpr std::string_view kImported = "imported";  ///< for `choose`: the imported dashboard
  static constexpr std::string_view kAlerts = "alerts";      ///< and the alert timeline. A number is a panel, from 1.

  void draw(const PanelContext& context) override;
  void draw_tools(const PanelContext& context, float right, float y) override;
  void choose(std::string_view what) override;
  ImVec2 padding() const override { return {16, 4}; }
  std::vector<std::string> lines() const override { return lines_; }
  std::span<const Box> taken() const override { return {&bar_, 1}; }
  std::string probe() const override;
  /// Keeps them for as long as this scenario is open. `in_front`: they are shown in place of the run's monitoring.
  void take_rules(dashboard::RuleAnswers answers, const Scenario& scenario, bool in_front);
  bool shows_rules() const { return shows_rules_; }

 private:
  void draw_without_monitoring(const PanelContext& context);
  void draw_rules(const PanelContext& context);
  void draw_bar(const PanelContext& context);
  void draw_variables(const PanelContext& context);
  void draw_with_controls(const PanelContext& context);
  void draw_alerts(const PanelContext& context);
  void draw_grid(const PanelContext& context, std::size_t from, std::size_t to, float height);
  void draw_panel(const PanelContext& context, std::size_t number, Rect rect);
  void write_lines(const World& world);

  dashboard::LiveDashboard dashboard_;
  dashboard::AlertWatch alerts_;
  dashboard::QueryLine query_;
  std::optional<dashboard::RuleAnswers> rules_;
  std::string rules_scenario_;
  bool shows_rules_ = false;  ///< Only while there are `rules_`.
  TimeWindow window_;
  std::string scenario_;
  Box bar_{};                         ///< The query and the switches, which a notice should not cover.
  std::optional<Time> hovered_;       ///< in the last frame
  std::optional<Time> next_hovered_;  ///< in this one
  std::optional<bool> truth_before_;  ///< while a lesson shows only the panels
  bool all_alerts_ = false;
  bool to_alerts_ = false;
  bool to_top_ = false;
  std::string to_panel_;  ///< Its number, until it has been scrolled to.
  bool working_ = false;
  std::vector<std::string> lines_;
  double lines_due_ = 0;  ///< While the run plays, `lines_` are written only now and then.
};

}  // namespace netsplit
