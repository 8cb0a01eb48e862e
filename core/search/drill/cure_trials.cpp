#include "core/search/drill/cure_trials.h"

#include <algorithm>

#include "core/scenario/settings.h"

namespace netsplit::drill {
namespace {

constexpr std::size_t kMostFindingsAtOnce = 12;
constexpr std::int64_t kDamageOfAClaim = 1'000'000'000;

/// The user's scenario with these settings, in its own layout where that is possible. Empty if they don't apply to it.
std::string with_cure(std::string scenario, std::span<const Setting> settings) {
  for (const Setting& setting : settings) {
    if (setting.path.starts_with("/faults")) return {};
    std::optional<std::string> changed;
    if (setting.path.starts_with('/'))
      changed = patched_text(scenario, {setting});
    else if (auto set = with_settings(scenario, {&setting, 1}); std::holds_alternative<std::string>(set))
      changed = std::get<std::string>(std::move(set));
    if (!changed) return {};
    scenario = *std::move(changed);
  }
  return scenario;
}

/// In milliseconds of degradation. A run that shows nothing counts as the worst.
std::int64_t damage_of(const RunResult& result) {
  std::int64_t damage = result.unknown.empty() ? 0 : kDamageOfAClaim;
  for (const Harm& harm : result.harms)
    if (harm.alarm)
      damage +=
          !harm.claim.empty() ? kDamageOfAClaim : (harm.length / 1ms + 1) * (harm.severity == Severity::down ? 2 : 1);
  return damage;
}

}  // namespace

CureTrials::CureTrials(const Plan& plan, const UserFile& scenario, std::span<const Finding> findings)
    : scenario_(scenario), round_{plan.script} {
  round_.script.faults.clear();
  std::size_t chosen = 0;
  for (std::size_t i = 0; i < findings.size() && chosen < kMostFindingsAtOnce; ++i) {
    const Finding& finding = findings[i];
    if (finding.accepted || !finding.weakness.edits.empty()) continue;
    ++chosen;
    const DrillFault& fault = plan.script.faults[finding.task.fault];
    // The system alone: with the fault, cures that add nodes would be left out for a cut, and others would change the fault.
    std::vector<search::Candidate> cures =
        search::candidates_for(std::get<Scenario>(load_scenario(plan.script.scenario, {})));
    cures.insert(cures.begin(), search::Candidate{});
    for (search::Candidate& cure : cures) {
      std::string cured = with_cure(scenario.text, cure.settings);
      if (cured.empty()) continue;
      round_.tasks.push_back({round_.script.faults.size(), finding.task.seed});
      DrillFault& tried = round_.script.faults.emplace_back(fault);
      for (const Setting& setting : cure.settings) tried.changes.push_back(setting);
      attempts_.push_back({i, std::move(cure), std::move(cured)});
    }
  }
}

void CureTrials::take(std::size_t task, const RunResult& result) { attempts_[task].damage = damage_of(result); }

void CureTrials::add_fixes(std::span<Finding> findings) const {
  std::int64_t least = 0;
  for (const Attempt& attempt : attempts_) {
    // A cure has to take away a quarter of the damage. Of two that are as good, the first is kept.
    if (attempt.cure.settings.empty()) least = attempt.damage - attempt.damage / 4;
    if (attempt.damage >= least) continue;
    least = attempt.damage - attempt.damage / 20;
    Weakness& weakness = findings[attempt.finding].weakness;
    weakness.change = {"{}", attempt.cure.name};
    weakness.costs = attempt.cure.costs;
    weakness.edits.clear();
    for (LineEdit& edit : edits_between(scenario_.text, attempt.scenario))
      weakness.edits.push_back({scenario_.name, std::move(edit)});
    if (weakness.edits.empty()) continue;
    weakness.place.file = scenario_.name;
    weakness.place.line = weakness.edits.front().edit.line;
  }
}

}  // namespace netsplit::drill
