#pragma once
#include <array>
#include <optional>
#include <string>

#include "web/views/common/view.h"
#include "web/views/spacetime/cone.h"
#include "web/views/spacetime/marks.h"
#include "web/views/timeline/timeline_pane.h"

namespace netsplit {

/// The timeline of all records. A click on an event lights up what could have influenced it, and what it could have influenced.
class SpaceTimeView final : public View {
 public:
  void draw(const PanelContext& context) override;
  void draw_tools(const PanelContext& context, float right, float y) override;
  ImVec2 padding() const override { return {0, 0}; }
  std::optional<std::pair<Time, Time>> stretch() const override {
    return std::pair(pane_.window().from(), pane_.window().to());
  }
  bool pinch(const TwoFingers::Move& move) override { return pane_.pinch(move); }
  bool has_keys() const override { return keys_ && pane_.was_just_drawn(); }
  std::vector<std::string> lines() const override;
  std::string probe() const override;

 private:
  void follow_run(const PanelContext& context);
  void follow_selection(const PanelContext& context);
  void follow_time(const PanelContext& context);
  void read_keys();
  void gather(const PanelContext& context);
  void mark_cone(const PanelContext& context);
  std::string explain(const PanelContext& context, const TimelinePane::Pick& pick) const;
  void click(const PanelContext& context, const TimelinePane::Pick& pick);
  void paint_caption(const PanelContext& context, const Box& room);

  // What is known of the run.
  RunIndex::Edition edition_;
  EventDensity density_;
  MessageReach reach_;
  std::array<std::size_t, 3> faults_of_{};  ///< The marks, commands and script lines that the lines were made from.
  std::optional<Cone> cone_;
  RecordId second_ = kNoRecord;
  std::optional<Comparison> comparison_;

  // How it is looked at.
  TimelinePane pane_{"spacetime", {}, TimelinePane::Wheel::zooms};
  bool has_zoomed_ = false;
  bool following_ = true;
  bool comparing_ = false;
  bool keys_ = false;
  Time now_{};

  // This frame.
  TimelinePane::Content content_;
  bool dense_ = false;
  std::size_t in_sight_ = 0;  ///< Records.
  std::string caption_;
};

}  // namespace netsplit
