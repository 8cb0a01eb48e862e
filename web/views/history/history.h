#pragma once
#include <memory>
#include <optional>
#include <vector>

#include "web/views/common/view.h"
#include "web/views/history/lanes.h"
#include "web/views/history/order_strip.h"
#include "web/views/timeline/timeline_pane.h"

namespace netsplit {

/// The clients' operations over time: a lane for each client, a bar from invocation to completion. Or as a list; or in the
/// order that explains what they saw of one key.
class HistoryView final : public View {
 public:
  explicit HistoryView(std::shared_ptr<TimeWindow> window)
      : pane_("history", {24, 48}, TimelinePane::Wheel::scrolls_rows, std::move(window)) {}

  void draw(const PanelContext& context) override;
  void draw_tools(const PanelContext& context, float right, float y) override;
  ImVec2 padding() const override { return mode_ == Mode::list ? ImVec2(12, 4) : ImVec2(0, 0); }
  std::optional<std::pair<Time, Time>> stretch() const override {
    return std::pair(pane_.window().from(), pane_.window().to());
  }
  bool pinch(const TwoFingers::Move& move) override { return pane_.pinch(move); }
  std::vector<std::string> lines() const override;

 private:
  enum class Mode : std::uint8_t { bars, list, order };

  void change_to(const PanelContext& context, Mode mode);
  TimelinePane::Content gather(const PanelContext& context);
  diagram::timeline::Bar bar_of(const PanelContext& context, const OperationGroup& group, NodeId line,
                                bool has_words) const;
  void add_order(TimelinePane::Content& content) const;
  std::string explain(const PanelContext& context, const TimelinePane::Pick& pick) const;
  void click(const PanelContext& context, const TimelinePane::Pick& pick);

  TimelinePane pane_;
  Lanes lanes_;
  std::uint32_t run_ = 0;               ///< The run whose operations the lanes hold.
  std::vector<OperationGroup> groups_;  ///< By bar. Their operations are valid only during `draw`.
  Mode mode_ = Mode::bars;
  OrderStrip strip_;
};

}  // namespace netsplit
