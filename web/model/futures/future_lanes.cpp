#include "web/model/futures/future_lanes.h"

#include <fmt/format.h>

#include <algorithm>

#include "web/base/format.h"
#include "web/base/words.h"
#include "web/model/run/story.h"

namespace netsplit {
namespace {

/// Describes a branch by the first command that only it, or only this run, has.
std::string words_of_branch(const Timeline& timeline, const Timeline::Branch& branch) {
  const auto& own = timeline.commands();
  const auto [here, there] = std::mismatch(own.begin(), own.end(), branch.commands.begin(), branch.commands.end());
  if (here != own.end()) return trf("without \"{}\"", tell(timeline, here->command, here->at));
  if (there != branch.commands.end()) return trf("with \"{}\"", tell(timeline, there->command, there->at));
  return trf("earlier run, left at {}", short_duration(branch.cut_at));
}

}  // namespace

std::vector<FutureLane> future_lanes(const Timeline& timeline, const Futures& futures, std::size_t most) {
  std::vector<FutureLane> lanes;
  const ComparedRun* beside = futures.beside();
  const auto& branches = timeline.branches();
  const auto id_of = [](std::size_t branch) { return fmt::format("branch.{}", branch); };
  bool is_branch = false;
  for (std::size_t i = 0; i < branches.size(); ++i) is_branch = is_branch || (beside && beside->id == id_of(i));
  // The label names the setting that was left, and must not read as the one that holds.
  const bool names_old_setting = beside && beside->id == "before" && beside->words != tr("the previous run");
  if (beside && !is_branch)
    lanes.push_back({beside->id, names_old_setting ? trf("before the change: {}", beside->words) : beside->words,
                     beside->parted_at().value_or(beside->timeline().furthest()), beside->timeline().furthest(),
                     beside->staged});
  for (std::size_t i = branches.size(); i > 0 && lanes.size() < most; --i) {
    const Timeline::Branch& branch = branches[i - 1];
    const std::string id = id_of(i - 1);
    lanes.push_back({id, words_of_branch(timeline, branch), branch.cut_at, branch.reached,
                     beside && beside->staged && beside->id == id});
  }
  return lanes;
}

}  // namespace netsplit
