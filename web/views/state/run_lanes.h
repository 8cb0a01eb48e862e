#pragma once
#include <optional>
#include <string>
#include <vector>

#include "core/search/compare/side_run.h"
#include "core/timeline/first_difference.h"
#include "web/base/time_window.h"
#include "web/views/common/panel.h"
#include "web/views/common/time_track.h"

namespace netsplit {

/// Two runs, one below the other on one time axis, with each node's standings, faults, notes and broken claims. A line
/// through both marks their first difference.
class RunLanes {
 public:
  struct Runs {
    const search::SideRun& left;
    const search::SideRun& right;
    const FirstDifference& difference;
    std::string_view right_title;
  };
  void draw(const PanelContext& context, const Runs& runs);
  /// Two other runs are to be drawn.
  void forget() { *this = RunLanes(); }

 private:
  struct Mark {
    RecordId id = kNoRecord;
    Time at{};
    float x = 0;
  };
  /// One of the two, as it is drawn.
  struct Lane {
    const search::SideRun& run;
    bool is_left;
    Time faded_until{};  ///< up to there it is the same as the other one
  };

  void choose_nodes(const Runs& runs);
  float draw_lane(const PanelContext& context, const TimeTrack& track, const Lane& lane, std::string_view title,
                  float left, float top);
  void draw_node(const PanelContext& context, const TimeTrack& track, const Lane& lane, NodeId node, float top);
  void draw_words(const PanelContext& context, const TimeTrack& track, const Lane& lane, NodeId node,
                  const std::vector<float>& icons, float top);
  std::vector<std::vector<float>> draw_marks(const PanelContext& context, const TimeTrack& track, const Lane& lane,
                                             float top);
  std::size_t row_of(const World& world, NodeId node) const;
  void note_mouse(const Mark& mark, float y, bool on_left);
  void draw_lines(const PanelContext& context, const TimeTrack& track, const Runs& runs, float top, float bottom);
  void take_pointer(const PanelContext& context, const TimeTrack& track, const Runs& runs, float top, float bottom);

  TimeWindow window_;
  std::vector<std::string> nodes_;  ///< the names of those that have a row, in both
  std::size_t left_out_ = 0;        ///< and how many have none
  std::size_t known_ = 0;           ///< identifies the data from which they were chosen
  std::optional<Mark> under_mouse_;
  bool mouse_on_left_ = false;
};

/// What a record tells, with its subject: a command as what it does.
std::string tell_of(const search::SideRun& run, const Record& record);

}  // namespace netsplit
