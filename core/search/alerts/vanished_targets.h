#pragma once
#include <string>

#include "core/search/alerts/rule_survey.h"

namespace netsplit {

/// A job that lost all its targets in this time, while a paging rule without `absent` read its series.
struct VanishedJob {
  std::string job;
  std::string rule;
};
std::optional<VanishedJob> find_vanished_job(const World& world, const RuleSurvey& survey, Time from, Time to);

}  // namespace netsplit
