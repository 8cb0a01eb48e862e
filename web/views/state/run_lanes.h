#pragma once
#include <string>
#include <vector>

#include "core/search/compare/side_run.h"
#include "core/timeline/first_difference.h"
#include "web/views/timeline/timeline_pane.h"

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
  const std::vector<std::string>& lines() const { return pane_.meaning().sentences; }
  /// Two other runs are to be drawn.
  void forget() { *this = RunLanes(); }

 private:
  void choose_nodes(const Runs& runs);
  void add_run(const search::SideRun& run, std::string_view title, bool is_shown, Time same_until,
               TimelinePane::Content& content) const;

  static constexpr float kPitch = 26;
  TimelinePane pane_{"runs", {kPitch, kPitch}, TimelinePane::Wheel::scrolls_page};
  std::vector<std::string> nodes_;  ///< the names of those that have a row, in both
  std::size_t left_out_ = 0;        ///< and how many have none
  std::size_t known_ = 0;           ///< identifies the data from which they were chosen
};

/// What a record tells, with its subject: a command as what it does.
std::string tell_of(const search::SideRun& run, const Record& record);

}  // namespace netsplit
