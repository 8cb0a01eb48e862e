#pragma once
#include <iterator>
#include <string_view>
#include <variant>
#include <vector>

#include "core/protocols/family.h"
#include "core/scenario/scenario.h"
#include "scenarios_embedded.h"

namespace netsplit {

/// False in the programs of the quick pass.
inline bool has_all_families() {
  constexpr std::string_view kAll[] = {
#define FAMILY(name) #name,
#include "core/protocols/families.def"
#undef FAMILY
  };
  return families().size() == std::size(kAll);
}

/// The built-in scenarios that this program's families can run. With all families these are all scenarios, also one that does not
/// load, so that the test fails on it.
inline const std::vector<EmbeddedScenario>& runnable_scenarios() {
  static const std::vector<EmbeddedScenario> runnable = [] {
    std::vector<EmbeddedScenario> found;
    for (const EmbeddedScenario& embedded : embedded_scenarios())
      if (has_all_families() || std::holds_alternative<Scenario>(load_scenario(embedded.text, embedded.name)))
        found.push_back(embedded);
    return found;
  }();
  return runnable;
}

}  // namespace netsplit
