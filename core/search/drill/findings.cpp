#include "core/search/drill/findings.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "core/base/sort_stably.h"
#include "core/search/drill/parts.h"
#include "core/text/plain_text.h"
#include "core/timeline/health.h"

namespace netsplit::drill {
namespace {

constexpr std::size_t kMostUnknown = 50;

template <class T>
void add_once(std::vector<T>& list, const T& value) {
  if (std::find(list.begin(), list.end(), value) == list.end()) list.push_back(value);
}

std::string id_word(std::string text) {
  for (char& c : text) c = c == ' ' ? '-' : c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return text;
}

/// Without a family's knowledge, harms count as having one cause if they break one claim, or follow the fault of one part.
Weakness weakness_of_unexplained(const Harm& harm, const World& world) {
  const std::string part = harm.fault ? harm.fault->part : "";
  if (!harm.claim.empty()) return {{"claim", id_word(harm.claim), {"{}", harm.symptom}}};
  advice::Message problem("{}", harm.cause.empty() ? harm.symptom : harm.cause);
  if (part.empty()) return {{id_word(harm.kind), id_word(harm.subject), problem}, harm.subject};
  if (harm.cause.empty() && world.find(part) != kNobody) problem = {"there is only one {}", part};
  return {{kDependencyRule, id_word(part), problem}, harm.subject};
}

/// Whether the harm was still there when the drill ended a part of the fault.
bool lasts_with_fault(const Harm& harm, Time settled) {
  return std::any_of(harm.fault->steps.begin(), harm.fault->steps.end(), [&](const FaultStep& step) {
    const Time end = settled + step.after + step.lasts;
    return step.lasts >= 10s && harm.from < end && harm.from + harm.length >= end - 1s;
  });
}

/// A longer fault would make the others longer.
bool ends_within(const Harm& harm, Duration limit) {
  return harm.claim.empty() && !harm.ongoing && !harm.lasts_with_fault && harm.length > Duration{} &&
         harm.length <= limit;
}

}  // namespace

bool is_worse(const Harm& a, const Harm& b) {
  const auto rank = [](const Harm& h) { return std::tuple(!h.claim.empty(), h.severity, h.ongoing, h.length); };
  return rank(a) > rank(b);
}

std::string harm_words(const Harm& harm, const std::string& victim) {
  const bool is_down = harm.severity == Severity::down;
  std::string words = fmt::format("{} is {}", victim, is_down ? "down" : "degraded");
  if (harm.of_clients && victim == harm.subject)
    words = fmt::format("{}requests of {} {}", is_down || harm.kind == HealthPeriod::kSlow ? "" : "some ", victim,
                        harm.kind == HealthPeriod::kSlow ? "are slow" : "fail");
  if (harm.length == Duration{}) return words;
  if (harm.lasts_with_fault && !harm.ongoing)
    return fmt::format("{} until the fault ends ({})", words, health_time_text(harm.length));
  return fmt::format("{} for {}{}", words, harm.ongoing ? "more than " : "", health_time_text(harm.length));
}

bool Survey::happens_anyway(const Harm& harm) const {
  // A fault can make worse what is bad without it.
  return std::any_of(without_fault_.begin(), without_fault_.end(), [&](const Harm& calm) {
    return calm.alarm && calm.claim == harm.claim && calm.kind == harm.kind && calm.subject == harm.subject &&
           calm.severity >= harm.severity &&
           (calm.ongoing || harm.from <= calm.from + calm.length || !calm.claim.empty());
  });
}

void Survey::take(Task task, RunResult result) {
  for (const Unknown& each : result.unknown)
    if (unknown_.size() < kMostUnknown) add_once(unknown_, each);
  if (task.fault == 0) without_fault_ = result.harms;
  for (Harm& harm : result.harms) {
    harm.fault = task.fault == 0 ? nullptr : &plan_.script.faults[task.fault];
    harm.run = &result.harms;
    harm.lasts_with_fault = harm.fault && lasts_with_fault(harm, plan_.script.settled);
  }
  for (const Harm& harm : result.harms)
    if (harm.alarm && !ends_within(harm, risks_.tolerated) && !(harm.fault && happens_anyway(harm)))
      judge(harm, task, result);
}

void Survey::judge(const Harm& harm, Task task, const RunResult& result) {
  using Judgement = Drill::Judgement;
  std::vector<Weakness> weaknesses;
  Judgement judgement = Judgement::unexplained;
  for (const Drill* family : plan_.families)
    if (judgement == Judgement::unexplained)
      judgement =
          family->judge({sources_.files, plan_.script.scenario, *plan_.settled, sources_.overrides, plan_.assumptions},
                        harm, weaknesses);
  // No set-up makes a slow part fast. What counts is that requests fail, or stay slow afterwards.
  if (judgement == Judgement::unexplained && harm.kind == HealthPeriod::kSlow && harm.fault &&
      harm.fault->kind == kSlowPart && !harm.ongoing &&
      harm.from + harm.length <= plan_.script.settled + kFaultLasts + 5s)
    judgement = Judgement::ordinary;
  if (judgement == Judgement::unexplained) weaknesses = {weakness_of_unexplained(harm, *plan_.settled)};
  if (judgement == Judgement::unknown)
    for (const Weakness& weakness : std::exchange(weaknesses, {}))
      add_once(unknown_, {weakness.problem.text(), weakness.victim});
  if (judgement == Judgement::ordinary && harm.of_clients && harm.fault && harm.length > ordinary_length_) {
    ordinary_length_ = harm.length;
    ordinary_ = fmt::format("{}: {}, for {}", harm.fault->name, harm.symptom, health_time_text(harm.length));
  }
  for (Weakness& weakness : weaknesses) add(std::move(weakness), harm, task, result);
}

void Survey::add(Weakness weakness, const Harm& harm, Task task, const RunResult& result) {
  auto known = std::find_if(findings_.begin(), findings_.end(),
                            [&](const Finding& f) { return f.weakness.id() == weakness.id(); });
  const bool is_new = known == findings_.end();
  Finding& finding = is_new ? findings_.emplace_back() : *known;
  if (is_new || is_worse(harm, finding.worst)) {
    finding.weakness = std::move(weakness);
    finding.weakness.level = harm.severity == Severity::down ? ReportLevel::error : ReportLevel::warning;
    finding.worst = harm;
    finding.worst.fault = nullptr;
    finding.worst.run = nullptr;
    finding.task = task;
    finding.end = result.end;
    finding.records_hash = result.records_hash;
  }
  finding.may_last = finding.may_last || harm.ongoing || harm.lasts_with_fault;
  add_once(finding.faults, task.fault);
  add_once(finding.seeds, task.seed);
  if (!harm.claim.empty()) add_once(finding.claims, harm.claim);
}

std::vector<Finding> Survey::findings() const {
  std::vector<Finding> sorted = findings_;
  for (Finding& finding : sorted) {
    const Harm& harm = finding.worst;
    for (const AcceptedRisks::Risk& risk : risks_.risks)
      if (risk.names(finding.weakness.id()) && (!risk.up_to || (!finding.may_last && ends_within(harm, *risk.up_to))))
        finding.accepted = &risk;
  }
  sort_stably(sorted, [](const Finding& a, const Finding& b) {
    return !a.accepted != !b.accepted ? !a.accepted : is_worse(a.worst, b.worst);
  });
  return sorted;
}

}  // namespace netsplit::drill
