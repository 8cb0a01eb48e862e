#pragma once
#include <string>
#include <vector>

#include "core/protocols/review.h"

namespace netsplit {

/// The assumption that is made wherever a limit cuts an input. Its argument is a sentence that says what was cut.
inline constexpr std::string_view kInputLimit = "input-limit";

/// Those sentences. An answer has to show them.
inline std::vector<std::string> input_limits(const InputReview& review) {
  std::vector<std::string> lines;
  for (const Assumption& assumption : review.assumptions)
    if (assumption.id() == kInputLimit) lines.push_back(assumption.text());
  return lines;
}

}  // namespace netsplit
