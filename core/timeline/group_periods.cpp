#include "core/timeline/group_periods.h"

namespace netsplit::group_periods {
namespace {

/// `gaps` is sorted by beginning.
bool lies_within(const HealthPeriod& period, const std::vector<Gap>& gaps) {
  Time covered = period.from;
  for (const Gap gap : gaps)
    if (gap.from - kRetryDelay <= covered) covered = std::max(covered, gap.to + kRetryDelay);
  return covered > period.from && covered >= period.to;
}

/// "c1..c3", even if the scenario lists c3 first. The names of a group differ only in their numbers.
std::string name_of(const RequestGroup& group, const std::vector<HostSpec>& hosts) {
  const std::string& first = hosts[index_of(group.first)].name;
  const std::string& last = hosts[index_of(group.last)].name;
  if (group.members == 1) return first;
  const bool ascending = first.size() != last.size() ? first.size() < last.size() : first < last;
  return ascending ? first + ".." + last : last + ".." + first;
}

}  // namespace

GroupPeriods::GroupPeriods(const RequestGroup& requests, const std::vector<HostSpec>& all_hosts,
                           const HealthLimits& run_limits, const ExpectedGaps& gaps, Time at, bool has_ended)
    : group(requests),
      hosts(all_hosts),
      limits(run_limits),
      expected(gaps),
      now(at),
      ended(has_ended),
      median(group.latency.quantile_ppm(500'000)),
      buckets(group.buckets.begin(), group.buckets.end()),
      name(name_of(group, hosts)) {
  if (group.newest.succeeded + group.newest.failed > 0) buckets.push_back(group.newest);
}

ClientHealth GroupPeriods::totals() const {
  return {.name = name,
          .node = group.first,
          .succeeded = group.succeeded,
          .failed = group.failed,
          .unanswered = group.unanswered,
          .pending = group.pending,
          .median = median,
          .p99 = Duration{group.latency.quantile_ppm(990'000)}};
}

HealthPeriod GroupPeriods::period(std::string_view kind, Severity severity, Gap times, bool ongoing,
                                  std::uint64_t failed) const {
  HealthPeriod p{.kind = std::string(kind), .subject = name, .severity = severity};
  p.from = times.from;
  p.to = times.to;
  p.ongoing = ongoing;
  p.node = group.first;
  p.failed = failed;
  p.alarm = p.length() > (ongoing && ended ? limits.unfinished : limits.tolerated) && !is_expected(p);
  return p;
}

bool GroupPeriods::is_expected(const HealthPeriod& p) const {
  const bool few_failed = p.failed < kLeastInPeriod && std::cmp_less_equal(p.failed, group.members);
  return lies_within(p, few_failed ? expected.all : expected.starts) && !(p.ongoing && ended);
}

bool GroupPeriods::repeats_others(const HealthPeriod& p) const {
  Duration shared{};
  bool touches = false;
  bool alarmed = false;
  for (const HealthPeriod& other : periods) {
    if (other.from > p.to || other.to < p.from) continue;
    shared += overlap_of(p, {other.from, other.to});
    touches = true;
    alarmed = alarmed || other.alarm;
  }
  const Duration own = p.length() - shared;
  return touches && (alarmed || !p.alarm) &&
         own <= std::max(limits.noticed, std::min(p.length() / 5, 3 * limits.tolerated));
}

bool GroupPeriods::has_alarm() const {
  return std::any_of(periods.begin(), periods.end(), [](const HealthPeriod& p) { return p.alarm; });
}

}  // namespace netsplit::group_periods
