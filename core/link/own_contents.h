#pragma once
#include <string>
#include <vector>

#include "core/scenario/scenario.h"

namespace netsplit {

/// A kind of the user's files that a scenario holds, so that whoever gets its link can read it.
struct OwnContent {
  const char* what;        ///< A noun phrase from the table of words: "your alert rules, with ...".
  std::string files = {};  ///< Their names with commas, if the scenario has those.
};

/// Without what the built-in scenario of the same name has, too.
std::vector<OwnContent> own_contents(const Scenario& scenario);

}  // namespace netsplit
