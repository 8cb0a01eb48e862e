#pragma once
#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/timeline/client_health.h"

// What the search for failures (client_health.cpp) and that for slowness (client_slowness.cpp) share.
namespace netsplit::group_periods {

using checkers::Gap;

inline constexpr std::uint64_t kLeastForUsual = 20;  ///< requests, to show the usual latency
inline constexpr std::uint64_t kLeastInPeriod = 5;   ///< requests; fewer are no period of errors or slowness
/// Clients retry, so they notice a little later than a probe that a failover is over.
inline constexpr Duration kRetryDelay = ms(2000);

inline Duration overlap_of(const HealthPeriod& period, Gap gap) {
  return std::max(Duration{}, std::min(period.to, gap.to) - std::max(period.from, gap.from));
}

inline Duration mean_latency(std::int64_t sum_us, std::uint64_t requests) {
  return Duration{sum_us / static_cast<std::int64_t>(requests) * 1000};
}

/// Consecutive buckets in which requests fail.
struct ErrorRun {
  Gap sent{kForever, {}};  ///< from the first failed request to the last, by when they were sent
  Time last_seen{};
  std::uint64_t requests = 0;
  std::uint64_t failed = 0;
  std::uint64_t clean = 0;  ///< requests since the last bucket with errors

  void add(const RequestBucket& b) {
    sent = {std::min(sent.from, b.first_failure), std::max(sent.to, b.last_failure)};
    last_seen = b.to;
    requests += std::exchange(clean, 0) + b.succeeded + b.failed;
    failed += b.failed;
  }
  /// At the rate so far, six of the clean requests would have failed. The 20 keeps one failure from counting as a rate of 100 %.
  bool has_ended() const { return clean * failed >= 6 * (requests + 20); }
};

/// The requests of one group of clients, and the periods of trouble that have been found in them so far.
struct GroupPeriods {
  const RequestGroup& group;
  const std::vector<HostSpec>& hosts;
  const HealthLimits& limits;
  const ExpectedGaps& expected;
  Time now;
  bool ended;
  Duration median;
  std::vector<RequestBucket> buckets;
  std::string name;
  std::vector<HealthPeriod> periods;

  GroupPeriods(const RequestGroup& requests, const std::vector<HostSpec>& all_hosts, const HealthLimits& run_limits,
               const ExpectedGaps& gaps, Time at, bool has_ended);
  ClientHealth totals() const;
  /// A new period, which is an alarm if it is long and not expected.
  HealthPeriod period(std::string_view kind, Severity severity, Gap times, bool ongoing,
                      std::uint64_t failed = 0) const;
  /// A failover excuses requests that wait, and the few that were under way when it began. It excuses no further failures.
  bool is_expected(const HealthPeriod& p) const;
  /// The period says little that those found earlier do not.
  bool repeats_others(const HealthPeriod& p) const;
  bool has_alarm() const;
};

}  // namespace netsplit::group_periods
