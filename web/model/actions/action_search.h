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
  std::string missing;          ///< as in Findings: the scenarios are only what is nearest
};
/// Scenarios are found as the gallery finds them, by all that people call them; everything else by the letters of its words.
FoundActions find_actions(std::string_view typed, std::span<const Action> actions,
                          std::span<const GalleryEntry> scenarios);

}  // namespace netsplit
