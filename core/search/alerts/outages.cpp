#include "core/search/alerts/outages.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <span>

#include "core/base/sort_stably.h"
#include "core/protocols/parts/monitoring/monitoring.h"
#include "core/protocols/trace_store.h"

namespace netsplit {
namespace {

/// Under a light load, a lasting fault has pauses in which no request happens to meet it.
constexpr Duration kLongestPause = 15s;
/// A few errors for no longer than this are the beginning or the end of the severe outage beside them.
constexpr Duration kLongestFringe = 30s;

using Extent = OutageTimeline::Extent;

Extent extent_of(const HealthPeriod& period) {
  if (period.severity == Severity::down) return Extent::severe;
  if (period.kind != HealthPeriod::kErrors || period.failed == 0) return Extent::partial;
  if (5 * period.failed >= period.requests) return Extent::severe;
  return 20 * period.failed < period.requests ? Extent::few_errors : Extent::partial;
}

/// Whether these are a few errors that touch a severe outage of clients, and go on for long before or after it.
bool surrounds_severe_outage(const HealthPeriod& period, const RunHealth& health) {
  return extent_of(period) == Extent::few_errors &&
         std::any_of(health.periods.begin(), health.periods.end(), [&](const HealthPeriod& other) {
           return other.alarm && other.of_clients() && extent_of(other) == Extent::severe &&
                  other.from <= period.to + kLongestPause && period.from <= other.to + kLongestPause &&
                  (period.from < other.from - kLongestFringe || period.to > other.to + kLongestFringe);
         });
}

/// Appends the parts of a period that lie between the outages.
void add_parts_between(HealthPeriod rest, const std::vector<Outage>& outages, std::vector<HealthPeriod>& parts) {
  for (const Outage& outage : outages) {
    if (outage.timeline.ended < rest.from || outage.timeline.began > rest.to) continue;
    if (outage.timeline.began - rest.from > kLongestFringe) {
      HealthPeriod& before = parts.emplace_back(rest);
      before.to = outage.timeline.began;
      before.ongoing = false;
    }
    if (outage.timeline.ended >= rest.to - kLongestFringe) return;
    rest.from = outage.timeline.ended;
  }
  parts.push_back(std::move(rest));
}

void add_clients(const HealthPeriod& period, OutageTimeline& outage) {
  if (!period.of_clients() || std::count(outage.clients.begin(), outage.clients.end(), period.subject) > 0) return;
  outage.clients.push_back(period.subject);
  outage.widened = period.from;
}

/// Without clients, one fault often takes several workloads down, and none of them is the main one.
void name_other_subjects(const RunHealth& health, std::string_view named_first, OutageTimeline& outage) {
  constexpr std::size_t kMostNamed = 4;
  std::vector<std::string_view> others;
  for (const HealthPeriod& period : health.periods)
    if (period.alarm && period.severity == Severity::down && period.from >= outage.began &&
        period.from <= outage.ended && period.subject != named_first &&
        std::count(others.begin(), others.end(), period.subject) == 0)
      others.push_back(period.subject);
  if (others.empty()) return;
  const std::span named(others.data(), std::min(others.size(), kMostNamed));
  outage.symptom += fmt::format("; also down: {}", fmt::join(named, ", "));
  if (others.size() > kMostNamed) outage.symptom += fmt::format(" and {} more", others.size() - kMostNamed);
}

/// `alarms` is in the order of their beginnings.
std::vector<Outage> merged(const std::vector<HealthPeriod>& alarms) {
  std::vector<Outage> outages;
  Severity worst = Severity::none;
  const HealthPeriod* first = alarms.data();  // The alarm with which the latest outage begins.
  for (const HealthPeriod& period : alarms) {
    const Time end = period.ongoing ? kForever : period.to;
    const auto comes_back = [&](const HealthPeriod& earlier) {
      return ((earlier.node == period.node && earlier.kind == period.kind) || earlier.subject == period.subject) &&
             period.from - kLongestPause <= earlier.to;
    };
    if (outages.empty() || (period.from > outages.back().timeline.ended && std::none_of(first, &period, comes_back))) {
      first = &period;
      Outage& outage = outages.emplace_back();
      outage.node = period.node;
      outage.timeline.began = outage.timeline.widened = period.from;
      outage.timeline.ended = end;
      worst = Severity::none;
    }
    OutageTimeline& outage = outages.back().timeline;
    outage.ended = std::max(outage.ended, end);
    if (period.of_clients() || period.severity == Severity::down) outage.felt_until = std::max(outage.felt_until, end);
    if (period.severity > worst) {
      outage.symptom = period.symptom;
      outages.back().subject = period.subject;
    }
    if (period.ongoing && (outage.lasting.empty() || period.severity > worst)) outage.lasting = period.symptom;
    worst = std::max(worst, period.severity);
    outage.extent = std::max(outage.extent, extent_of(period));
    add_clients(period, outage);
  }
  for (Outage& outage : outages)
    if (outage.timeline.lasting == outage.timeline.symptom) outage.timeline.lasting.clear();
  return outages;
}

}  // namespace

bool is_standing(const HealthPeriod& period, Time settled) {
  return period.alarm && period.from < settled && !period.of_clients() && period.severity != Severity::down;
}

std::vector<Outage> outages_of(const World& world, const RunHealth& health, Time settled) {
  std::vector<HealthPeriod> alarms;
  std::vector<HealthPeriod> surrounding;
  const HealthPeriod* objective = nullptr;
  for (const HealthPeriod& period : health.periods) {
    const bool has_node = index_of(period.node) < world.nodes();
    // An anomaly is a wrong answer at one moment, and no time in which users went unserved.
    if (!period.alarm || period.kind == "anomaly" || is_standing(period, settled) ||
        (has_node && (is_monitoring(world.host(period.node)) || is_tracing(world.host(period.node)))))
      continue;
    if (period.kind == "objective missed")
      objective = &period;
    else
      (surrounds_severe_outage(period, health) ? surrounding : alarms).push_back(period);
  }
  std::vector<Outage> outages = merged(alarms);
  std::vector<HealthPeriod> between;
  for (const HealthPeriod& period : surrounding) add_parts_between(period, outages, between);
  sort_stably(between, [](const HealthPeriod& a, const HealthPeriod& b) { return a.from < b.from; });
  for (Outage& outage : merged(between)) outages.push_back(std::move(outage));
  sort_stably(outages, [](const Outage& a, const Outage& b) { return a.timeline.began < b.timeline.began; });
  for (Outage& outage : outages)
    if (outage.timeline.clients.empty()) name_other_subjects(health, outage.subject, outage.timeline);
  if (objective && outages.empty()) {
    Outage& outage = outages.emplace_back();
    outage.has_beginning = false;
    outage.timeline.extent = Extent::partial;
    outage.timeline.symptom = objective->symptom;
    outage.timeline.began = outage.timeline.widened = Time{};
    outage.timeline.ended = outage.timeline.felt_until = objective->to;
  }
  return outages;
}

}  // namespace netsplit
