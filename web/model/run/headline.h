#pragma once
#include <string>
#include <vector>

#include "web/model/run/run_index.h"
#include "web/model/run/story.h"

namespace netsplit {

/// What the system's users see at the moment shown, and why.
struct Headline {
  Tone tone = Tone::plain;
  std::string text;                       ///< It is short, and must be shown whole.
  std::vector<std::string> reasons = {};  ///< Sentences that follow it if there is room, the most telling first.
};

/// It is never better than the verdict: its text has the broken claim, or what is unknown or went wrong earlier.
Headline headline_of(const Timeline& timeline, const Scenario& scenario, const RunIndex& index,
                     const RunVerdict& verdict);

}  // namespace netsplit
