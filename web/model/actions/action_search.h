#pragma once
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "web/base/fuzzy.h"
#include "web/model/actions/actions.h"

namespace netsplit {

/// What the palette lists for what was typed.
struct FoundActions {
  std::vector<FuzzyFind> list;  ///< the best fit first
  std::string missing;          ///< as in Findings: the subject has no lesson, and the scenarios listed are the closest
};
/// Finds scenarios by the gallery's search, and all other actions by a fuzzy match of their labels.
FoundActions find_actions(std::string_view typed, std::span<const Action> actions,
                          std::span<const GalleryEntry> scenarios);

}  // namespace netsplit
