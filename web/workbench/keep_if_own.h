#pragma once
#include <string>

#include "core/scenario/document/document.h"
#include "web/base/own_scenarios.h"
#include "web/base/platform.h"

namespace netsplit {

/// Stores the text of the open scenario if it is one of the reader's own.
inline void keep_if_own(Platform& platform, const Scenario& scenario) {
  const std::string own = std::string(kOwnScenarios) + scenario.name;
  if (platform.kept(kPlace) == own) platform.keep(own, scenario.document().text());
}

}  // namespace netsplit
