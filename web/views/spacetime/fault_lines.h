#pragma once
#include <optional>
#include <span>
#include <vector>

#include "core/scenario/scenario.h"
#include "core/timeline/timeline.h"
#include "web/model/diagram/timeline_content.h"
#include "web/model/run/run_index.h"

namespace netsplit {

/// A line for each node, with all that was done to it up to the live edge, by the script and by hand. A line's value says how its
/// node is slowed or reconfigured.
std::vector<std::optional<diagram::timeline::Line>> lines_with_faults(const Timeline& timeline,
                                                                      const Scenario& scenario,
                                                                      std::span<const RunIndex::Mark> marks);

}  // namespace netsplit
