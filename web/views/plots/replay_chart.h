#pragma once
#include <optional>
#include <string>

#include "core/search/why/episode_findings.h"
#include "web/views/plots/chart_data.h"

namespace netsplit {

/// The curve of a period of trouble, beside that of the replay which tells most.
struct ReplayChart {
  ChartData run;
  ChartData replay;
  std::string change;  ///< What is different in the replay.
  /// For a screen reader.
  std::string description() const;
};

/// Nothing if no replay went better.
std::optional<ReplayChart> replay_chart(const search::EpisodeFindings& found);

}  // namespace netsplit
