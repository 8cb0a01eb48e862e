#pragma once
#include <string>
#include <vector>

#include "core/search/drill/plan.h"

namespace netsplit::drill {

/// All patches of a drill.
struct Diff {
  std::string full;                      ///< against the bytes on disk; it repeats lines of the user's files
  std::string redacted;                  ///< for reports: without unchanged lines and comments, which may hold secrets
  std::vector<std::string> unpatchable;  ///< files that are left out, since no diff can describe their encoding
};

/// `imported`: the scenario of the report's links, from which the importers have removed all secrets.
/// REQUIRES: `after` has the files of `before` in their order, and then new ones.
Diff diff_of(const Sources& before, const Sources& after, std::string_view imported);

}  // namespace netsplit::drill
