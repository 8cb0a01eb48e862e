#pragma once
#include <array>
#include <memory>
#include <optional>
#include <vector>

#include "web/views/common/time_track.h"
#include "web/views/common/view.h"
#include "web/views/plots/chart.h"
#include "web/views/plots/series.h"

namespace netsplit {

/// A column of plots over one time axis: operations, messages, and the fields that roles describe. Their cursor is the
/// moment shown.
class PlotsView final : public View {
 public:
  explicit PlotsView(std::shared_ptr<TimeWindow> window);

  void draw(const PanelContext& context) override;
  void draw_tools(const PanelContext& context, float right, float y) override;
  ImVec2 padding() const override { return {0, 0}; }
  std::optional<std::pair<Time, Time>> stretch() const override { return std::pair(window_->from(), window_->to()); }
  std::vector<std::string> lines() const override { return lines_; }

 private:
  /// What was gathered for a plot last.
  struct Gathered {
    std::uint64_t stamp = 0;
    Time from{};
    Time to{};
    std::size_t parts = 0;
    ChartData data;
  };
  struct Chart {
    ChartChoice choice;
    Gathered own;
    Gathered ghost;  ///< of the run whose curves lie behind those of this one
  };
  void follow(const PanelContext& context);
  void show(const std::vector<ChartChoice>& choices);
  bool shows(const ChartChoice& choice) const;
  void toggle(const ChartChoice& choice);
  void toggle_each(const std::string& path, const FieldHistory& fields);
  void gather(Gathered& into, const ChartChoice& choice, const Timeline& timeline, const RunIndex& index,
              std::uint64_t stamp, float width) const;
  ChartAnswer draw_one(const PanelContext& context, Chart& chart, const TimeTrack& track, const std::string& id,
                       Rect rect, float corner);
  void draw_column(const PanelContext& context, const TimeTrack& track);
  float draw_buttons(const PanelContext& context, float right, float y);
  void draw_chooser(const PanelContext& context);
  void draw_run_choices(const PanelContext& context);
  void draw_field_choices(const PanelContext& context);

  std::shared_ptr<TimeWindow> window_;
  std::vector<Chart> charts_;
  bool chosen_ = false;  ///< the reader has chosen the plots, so the defaults no longer apply
  std::string scenario_;
  std::uint64_t stamp_ = 0;
  std::uint64_t ghost_stamp_ = 0;
  std::size_t usual_samples_ = 0;  ///< for how many samples the usual plots were found
  std::optional<Time> hovered_;    ///< in one of the plots: all of them tell their values then
  std::string search_;
  std::vector<std::string> lines_;  ///< one for each plot in sight
};

}  // namespace netsplit
