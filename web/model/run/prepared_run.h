#pragma once
#include <memory>

#include "core/scenario/scenario.h"
#include "core/timeline/timeline.h"
#include "web/model/run/run_index.h"

namespace netsplit {

/// A scenario, and the options with which it was loaded from its text.
struct OpenedScenario {
  Scenario scenario;
  LoadOptions how;
};

/// A run together with its scenario. A new one stands at its start.
struct PreparedRun {
  explicit PreparedRun(std::shared_ptr<const OpenedScenario> opened)
      : of(std::move(opened)),
        timeline(
            std::make_unique<Timeline>(of->scenario.spec, TimelineLimits{of->scenario.limits(of->scenario.until)})) {}

  std::shared_ptr<const OpenedScenario> of;
  std::unique_ptr<Timeline> timeline;
  RunIndex index;  ///< of the records read so far
};

}  // namespace netsplit
