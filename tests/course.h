#pragma once
#include <vector>

#include "core/scenario/listing.h"
#include "scenarios_embedded.h"

namespace netsplit {

inline std::vector<EmbeddedScenario> course_scenarios() {
  std::vector<EmbeddedScenario> course;
  for (const EmbeddedScenario& embedded : embedded_scenarios())
    if (is_in_course(embedded.name)) course.push_back(embedded);
  return course;
}

}  // namespace netsplit
