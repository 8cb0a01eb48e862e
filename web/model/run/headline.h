#pragma once
#include <string>

#include "web/model/run/run_index.h"
#include "web/model/run/story.h"

namespace netsplit {

/// What the system's users see at the moment shown, and why.
struct Headline {
  Tone tone = Tone::plain;
  std::string text;
};

/// It is never better than the verdict: it begins with a broken claim, and what is unknown or went wrong earlier follows the present.
Headline headline_of(const Timeline& timeline, const Scenario& scenario, const RunIndex& index,
                     const RunVerdict& verdict);

}  // namespace netsplit
