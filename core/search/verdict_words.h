#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "core/search/trial.h"

namespace netsplit::search {

/// Goes with every answer about imported manifests.
inline constexpr std::string_view kProgramsNotRun =
    "Your programs were not run, so a wrong image tag, command, setting or probe path may not show here.";

/// The sentences with which `why`, `cure` and the post-mortem begin: broken claims, caveats about the input, unknown claims,
/// and the run's health. They say that nothing is wrong only if every claim holds and the run is healthy.
/// REQUIRES: the trial is over.
/// `rests_on`: the lines of DecisiveDefaults.
std::vector<std::string> verdict_lines(const Trial& trial, const std::vector<std::string>& rests_on = {});

/// The one among them on health. The headlines of episodes say the same.
std::string health_sentence(const RunHealth& health);
/// A sentence for each kind of fault that was planned and did not happen, so that the run tested less than it seems to.
std::vector<std::string> missed_faults(const Trial& trial);
/// Those of them that say what was not judged, or could change the answer.
std::vector<std::string> caveat_lines(const Trial& trial);

}  // namespace netsplit::search
