#pragma once
#include <string_view>

#include "core/scenario/scenario.h"

namespace netsplit {

/// Whether this program can also load the other part of the scenario's lesson, and the runs of its steps. A setting may bring in another family.
bool loads_all_settings(const Scenario& scenario);

/// What the player can show of a scenario without the workbench.
struct Playable {
  bool figure = false;
  bool lesson = false;
  bool stage = false;    ///< in an embed
  bool address = false;  ///< whatever its name alone opens outside an embed
};
/// REQUIRES: none of its files is missing.
Playable playable_parts(std::string_view built_in_name);

}  // namespace netsplit
