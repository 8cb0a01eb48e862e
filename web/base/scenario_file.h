#pragma once
#include <string>

#include "core/scenario/document/document.h"

namespace netsplit {

/// Only a document in YAML has a translation besides its text.
inline bool is_in_yaml(const ScenarioDocument& document) { return &document.json() != &document.text(); }

/// The file in which the author's text is saved: "leader_crash.json" for "raft/leader_crash".
inline std::string file_name_of(const Scenario& scenario) {
  return scenario.name.substr(scenario.name.rfind('/') + 1) + (is_in_yaml(scenario.document()) ? ".yaml" : ".json");
}

}  // namespace netsplit
