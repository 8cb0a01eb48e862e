#include "core/timeline/health.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "core/contracts/slow_requests.h"
#include "core/scenario/measures/amount_text.h"

namespace netsplit {
namespace {

/// To three digits or so: periods are found by sampling, and nanoseconds would claim too much.
Duration rounded_for_reading(Duration d) {
  const Duration step = d >= std::chrono::seconds{100}  ? ms(1000)
                        : d >= std::chrono::seconds{10} ? ms(100)
                        : d >= std::chrono::seconds{1}  ? ms(10)
                        : d >= ms(10)                   ? ms(1)
                                                        : Duration{1000};
  return (d + step / 2) / step * step;
}

std::string without_alarm_text(const RunHealth& health) {
  if (const HealthPeriod* slow = health.mild_slowdown()) return period_text(*slow) + "; " + service_text(health);
  const auto shorter = [](const HealthPeriod& a, const HealthPeriod& b) { return a.length() < b.length(); };
  const auto longest = std::max_element(health.periods.begin(), health.periods.end(), shorter);
  if (longest == health.periods.end()) return service_text(health);
  return service_text(health) + "; too short for an alarm: " + period_text(*longest);
}

}  // namespace

std::string latency_text(const RunHealth& health) {
  const ClientHealth* slowest = nullptr;
  for (const ClientHealth& group : health.clients)
    if (!group.is_job && group.median >= (slowest ? slowest->median : kLeastSlow)) slowest = &group;
  if (!slowest) return {};
  return fmt::format(", with a median latency of {}{}", health_time_text(slowest->median),
                     health.clients.size() > 1 ? " for " + slowest->name : "");
}

std::string service_text(const RunHealth& health) {
  std::uint64_t succeeded = 0;
  std::uint64_t ended = 0;
  std::vector<std::string_view> failed_jobs;
  for (const ClientHealth& group : health.clients) {
    if (group.is_job && group.succeeded < group.ended()) failed_jobs.emplace_back(group.name);
    if (group.is_job) continue;
    succeeded += group.succeeded;
    ended += group.ended();
  }
  std::vector<std::string> parts;
  const auto count = [](std::uint64_t n) { return static_cast<std::int64_t>(n); };
  if (ended > 0)
    parts.push_back(fmt::format(
        "{} of {} request{} succeeded{}{}", grouped(count(succeeded)), grouped(count(ended)), ended == 1 ? "" : "s",
        succeeded == ended ? "" : fmt::format(" ({} failed)", percent_of(count(ended - succeeded), count(ended))),
        latency_text(health)));
  else
    parts.push_back(
        fmt::format("no client sent a request, so only {} were checked", fmt::join(health.checked, " and ")));
  if (!failed_jobs.empty()) parts.push_back(fmt::format("a single job failed: {}", fmt::join(failed_jobs, ", ")));
  return fmt::format("{}", fmt::join(parts, "; "));
}

std::string_view status_text(const RunHealth& health) {
  return health.mild_slowdown() ? "slower than before" : name_of(health.status);
}

std::string_view name_of(HealthStatus status) {
  switch (status) {
    case HealthStatus::healthy: return "healthy";
    case HealthStatus::degraded: return "degraded";
    case HealthStatus::down: return "down";
    case HealthStatus::unknown: break;
  }
  return "unknown";
}

const HealthPeriod* RunHealth::worst() const {
  const HealthPeriod* found = nullptr;
  for (const HealthPeriod& p : periods)
    if (p.alarm && (!found || std::pair(p.severity, p.length()) > std::pair(found->severity, found->length())))
      found = &p;
  return found;
}

const HealthPeriod* RunHealth::mild_slowdown() const {
  const auto is_it = [](const HealthPeriod& p) { return p.reason == HealthPeriod::kSlowerThanCalm; };
  const auto found = std::find_if(periods.begin(), periods.end(), is_it);
  return status != HealthStatus::healthy || found == periods.end() ? nullptr : &*found;
}

Duration RunHealth::bad_for() const {
  Duration total{};
  Time covered{};
  for (const HealthPeriod& p : periods) {
    if (!p.alarm || p.to <= covered) continue;
    total += p.to - std::max(p.from, covered);
    covered = p.to;
  }
  return total;
}

void RunHealth::add(HealthPeriod period) {
  if (period.alarm && status != HealthStatus::down) {
    status = period.severity == Severity::down ? HealthStatus::down : HealthStatus::degraded;
    unknown_because.clear();
  }
  std::vector<HealthPeriod>& list = period.severity == Severity::none ? causes : periods;
  const auto begins_later = [](Time from, const HealthPeriod& p) { return from < p.from; };
  list.insert(std::upper_bound(list.begin(), list.end(), period.from, begins_later), std::move(period));
}

std::string health_time_text(Duration d) { return duration_text(rounded_for_reading(d)); }

std::string times_text(const HealthPeriod& period) {
  const std::string from = period.from == Time{} ? "the start" : health_time_text(period.from);
  if (period.length() == Duration{}) return "at " + from;
  if (period.ongoing) return fmt::format("since {} ({})", from, health_time_text(period.length()));
  return fmt::format("from {} to {} ({})", from, health_time_text(period.to), health_time_text(period.length()));
}

std::string period_text(const HealthPeriod& period) { return period.symptom + ", " + times_text(period); }

std::string health_line(const RunHealth& health) {
  if (health.status == HealthStatus::unknown) return "unknown: " + health.unknown_because;
  const HealthPeriod* worst = health.worst();
  if (!worst) return fmt::format("{}: {}", status_text(health), without_alarm_text(health));
  // The worst period alone would suggest that the trouble is over.
  const auto lasts = [](const HealthPeriod& p) { return p.alarm && p.ongoing && p.of_clients(); };
  const auto lasting = std::find_if(health.periods.begin(), health.periods.end(), lasts);
  const bool told = worst->ongoing || lasting == health.periods.end();
  return fmt::format("{}: {}{}", name_of(health.status), period_text(*worst),
                     told ? "" : "; and still " + period_text(*lasting));
}

}  // namespace netsplit
