#pragma once
#include <memory>

#include "core/scenario/scenario.h"
#include "core/timeline/timeline.h"
#include "web/model/run/run_index.h"

namespace netsplit {

/// A scenario, and what differs from its text.
struct OpenedScenario {
  Scenario scenario;
  LoadOptions how;
};

/// A run with what it was made of. It stands at its beginning.
struct PreparedRun {
  explicit PreparedRun(std::shared_ptr<const OpenedScenario> opened)
      : of(std::move(opened)),
        timeline(
            std::make_unique<Timeline>(of->scenario.spec, TimelineLimits{of->scenario.limits(of->scenario.until)})) {}

  std::shared_ptr<const OpenedScenario> of;
  std::unique_ptr<Timeline> timeline;
  RunIndex index;  ///< of its records, as far as they were gathered
};

}  // namespace netsplit
