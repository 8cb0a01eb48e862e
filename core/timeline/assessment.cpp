#include "core/timeline/assessment.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <string_view>

#include "core/protocols/assumptions.h"
#include "core/timeline/missed_faults.h"

namespace netsplit::search {
namespace {

struct RunRule {
  std::string_view id;
  Status status;
  Status if_health_is_required;
};

/// In the order of RunFinding::Rule.
constexpr std::array<RunRule, 10> kRunRules{{
    {"claim-broken", Status::violated, Status::violated},
    {"never-started", Status::violated, Status::violated},
    {"bad-health", Status::holds, Status::violated},
    {"input-not-modelled", Status::unknown, Status::unknown},
    {"run-stopped", Status::unknown, Status::unknown},
    {"claim-unknown", Status::unknown, Status::unknown},
    {"claim-open", Status::holds, Status::holds},
    {"health-unknown", Status::holds, Status::unknown},
    {"fault-missed", Status::holds, Status::unknown},
    {"drill-finding", Status::violated, Status::violated},
}};
static_assert(kRunRules.size() == static_cast<std::size_t>(RunFinding::Rule::drill_finding) + 1);

const RunRule& rule_of(const RunFinding& finding) { return kRunRules[static_cast<std::size_t>(finding.rule)]; }

void insert_finding(std::vector<RunFinding>& findings, RunFinding finding) {
  if (std::find(findings.begin(), findings.end(), finding) != findings.end()) return;
  const auto is_later = [&](const RunFinding& other) { return other.rule > finding.rule; };
  const auto place = std::find_if(findings.begin(), findings.end(), is_later);
  findings.insert(place, std::move(finding));
}

bool lists_claim(const std::vector<std::string>& claims, std::string_view claim) {
  return std::find(claims.begin(), claims.end(), claim) != claims.end();
}

}  // namespace

Status Assessment::status(Require require) const {
  Status gravest = Status::holds;
  for (const RunFinding& finding : findings)
    gravest = std::max(gravest,
                       require == Require::claims ? rule_of(finding).status : rule_of(finding).if_health_is_required);
  return gravest;
}

std::vector<std::string> Assessment::claims_with(RunFinding::Rule rule) const {
  std::vector<std::string> claims;
  for (const RunFinding& finding : findings)
    if (finding.rule == rule) claims.push_back(finding.claim);
  return claims;
}

void Assessment::add(const Assessment& other) {
  assert(&other != this);
  for (const RunFinding& finding : other.findings) insert_finding(findings, finding);
  if (input == InputReview{}) input = other.input;
}

JsonText Assessment::json(Require require) const {
  constexpr std::array<std::string_view, 3> kStatuses{"holds", "unknown", "violated"};
  JsonText json;
  json.object().put("status", kStatuses[static_cast<std::size_t>(status(require))]).array("findings");
  for (const RunFinding& finding : findings) {
    json.object().put("rule", rule_of(finding).id);
    if (!finding.claim.empty()) json.put("claim", finding.claim);
    json.end();
  }
  for (const advice::Finding& finding : input.findings) advice::put_finding(json, finding);
  json.end();
  if (!input.assumptions.empty()) json.put("assumptions", assumptions_json(input.assumptions));
  return std::move(json.end());
}

RunFacts facts_of(const Scenario& scenario, const World& world, bool stopped) {
  RunFacts facts{.stopped = stopped, .has_unsupported_input = !scenario.caveats.empty()};
  facts.has_missed_fault = has_missed_fault(scenario, world);
  for (const Violation& violation : world.violations())
    if (!lists_claim(facts.broken, violation.claim->name)) facts.broken.emplace_back(violation.claim->name);
  const auto add = [&](std::vector<std::string>& list, std::string_view claim) {
    if (!lists_claim(facts.broken, claim) && !lists_claim(facts.unknown, claim) && !lists_claim(list, claim))
      list.emplace_back(claim);
  };
  for (const Monitor& monitor : world.monitors()) {
    // A monitor that waits without a deadline has given up.
    if (monitor.waits() && (stopped || monitor.deadline() == kForever))
      add(facts.unknown, monitor.claims().front()->name);
    for (const Label* claim : monitor.made())
      if (scenario.has_caveat_about(claim->name)) add(facts.unknown, claim->name);
  }
  for (const Monitor& monitor : world.monitors())
    if (monitor.waits()) add(facts.open, monitor.claims().front()->name);
  return facts;
}

Assessment assess(const RunFacts& facts) {
  using Rule = RunFinding::Rule;
  Assessment assessment;
  const auto add_if = [&](bool found, Rule rule, const std::string& claim = {}) {
    if (found) insert_finding(assessment.findings, {rule, claim});
  };
  for (const std::string& claim : facts.broken) add_if(true, Rule::claim_broken, claim);
  for (const std::string& claim : facts.unknown) add_if(!lists_claim(facts.broken, claim), Rule::claim_unknown, claim);
  for (const std::string& claim : facts.open) add_if(!lists_claim(facts.broken, claim), Rule::claim_open, claim);
  add_if(facts.failed_to_start, Rule::never_started);
  add_if(facts.has_unsupported_input, Rule::input_not_modelled);
  add_if(facts.stopped, Rule::run_stopped);
  add_if(facts.health == HealthStatus::degraded || facts.health == HealthStatus::down, Rule::bad_health);
  add_if(facts.health == HealthStatus::unknown, Rule::health_unknown);
  add_if(facts.has_missed_fault, Rule::fault_missed);
  add_if(facts.has_drill_finding, Rule::drill_finding);
  if (facts.input) assessment.input = *facts.input;
  return assessment;
}

}  // namespace netsplit::search
