#include "core/timeline/client_slowness.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/contracts/slow_requests.h"
#include "core/scenario/measures/amount_text.h"

// web/manual/reference/health.md states these rules for users.
namespace netsplit::group_periods {
namespace {

constexpr std::uint64_t kSlowTailPercent = 5;
/// A lasting slowdown against the calm is told from the first two on, and is an alarm from the second two on.
constexpr int kTimesCalmForSlowdown = 3;
constexpr Duration kLeastSlowdown = ms(20);
constexpr int kTimesCalmForAlarm = 10;
constexpr Duration kLeastSlowdownForAlarm = ms(200);

class SlownessJudge {
 public:
  explicit SlownessJudge(GroupPeriods& found) : found_(found) {}

  /// Some requests take far longer than any did before the first fault. Where most do, the mean tells it better.
  void find_slow_tails() {
    ErrorRun run;  // Its failures are the slow requests.
    const auto finish = [&](bool is_last) {
      if (run.failed >= kLeastInPeriod && 100 * run.failed >= kSlowTailPercent * run.requests &&
          2 * run.failed < run.requests)
        add_slow_tail(run, is_last);
      run = {};
    };
    for (const RequestBucket& b : found_.buckets) {
      if (b.slow > 0)
        run.add({.to = std::min(b.to, found_.now),
                 .succeeded = b.succeeded - b.slow,
                 .failed = b.slow,
                 .first_failure = b.first_slow,
                 .last_failure = b.first_slow});
      else if (run.failed > 0)
        run.clean += b.succeeded;
      if (run.failed > 0 && run.has_ended()) finish(false);
    }
    finish(true);
  }

  void find_slowness() {
    std::vector<Duration> means;
    for (const RequestBucket& b : found_.buckets)
      if (b.succeeded > 0) means.push_back(mean_latency(b.latency_us, b.succeeded));
    if (means.empty()) return;
    // Among the best, since a run may be slow for nearly all of its time.
    const auto low = means.begin() + std::ssize(means) / 50;
    std::nth_element(means.begin(), low, means.end());
    // The best moments may hold only the quick routes.
    const Duration usual = is_slow_by_design() ? std::max(*low, mean_of_run()) : *low;
    const Duration slow = slow_from(usual);
    RequestBucket run;
    const auto finish = [&](bool is_last) {
      if (run.succeeded >= kLeastInPeriod) add_slowness(run, usual, is_last);
      run = {};
    };
    for (const RequestBucket& b : found_.buckets) {
      if (b.succeeded == 0) continue;
      const Duration mean = mean_latency(b.latency_us, b.succeeded);
      // Half the limit keeps a period going, so that noise around the limit does not cut it into harmless pieces.
      if (mean < (run.succeeded > 0 ? slow / 2 : slow)) {
        finish(false);
        continue;
      }
      if (run.succeeded == 0) run.from = b.from;
      run.to = std::min(b.to, found_.now);
      run.succeeded += b.succeeded;
      run.latency_us += b.latency_us;
    }
    finish(true);
  }

  /// Quick requests can become many times as slow, and still stay below the limits of find_slowness.
  void find_lasting_slowdown() {
    RequestBucket calm;
    for (auto b = found_.buckets.begin(); b != found_.buckets.end() && b->to <= found_.group.calm_until; ++b) {
      calm.succeeded += b->succeeded;
      calm.latency_us += b->latency_us;
    }
    if (calm.succeeded < kLeastForUsual) return;
    const Duration usual = mean_latency(calm.latency_us, calm.succeeded);
    const Duration slow = std::max(kTimesCalmForSlowdown * usual, usual + kLeastSlowdown);
    RequestBucket run;
    RequestBucket longest;
    for (const RequestBucket& s : stretches_after_calm()) {
      if (mean_latency(s.latency_us, s.succeeded) < slow) {
        run = {};
        continue;
      }
      run = {run.succeeded == 0 ? s.from : run.from, s.to, run.succeeded + s.succeeded, 0,
             run.latency_us + s.latency_us};
      if (run.to - run.from > longest.to - longest.from) longest = run;
    }
    if (longest.to - longest.from <= 2 * found_.limits.tolerated || longest.succeeded < 3 * kLeastForUsual) return;
    const Duration mean = mean_latency(longest.latency_us, longest.succeeded);
    const bool ongoing =
        run.succeeded > 0 && run.from == longest.from && found_.now - run.to <= found_.limits.tolerated;
    HealthPeriod p = found_.period(HealthPeriod::kSlow, Severity::degraded,
                                   {longest.from, ongoing ? found_.now : longest.to}, ongoing);
    if (found_.is_expected(p)) return;
    p.alarm = mean >= std::max(kTimesCalmForAlarm * usual, usual + kLeastSlowdownForAlarm);
    p.reason = HealthPeriod::kSlowerThanCalm;
    p.requests = longest.succeeded;
    p.symptom =
        fmt::format("requests took {} on average instead of {}", health_time_text(mean), health_time_text(usual));
    found_.periods.push_back(std::move(p));
  }

  /// Single requests that take very long hardly move a mean.
  void find_long_tail() {
    const Duration p99{found_.group.latency.quantile_ppm(990'000)};
    Duration limit = std::max(found_.limits.tolerated, kTimesUsualForSlow * found_.median);
    for (const Gap gap : found_.expected.all)
      limit = std::max(limit, gap.length() + std::min(gap.length(), found_.limits.tolerated));
    if (found_.has_alarm() || found_.group.succeeded < 100 || p99 <= limit || is_slow_by_design()) return;
    Gap times{kForever, {}};
    Time first_sent = kForever;
    for (const RequestBucket& b : found_.buckets) {
      if (Duration{b.latency_us * 1000} <= found_.limits.tolerated) continue;
      times = {std::min(times.from, b.from), std::min(b.to, found_.now)};
      first_sent = std::min(first_sent, times.to - mean_latency(b.latency_us, b.succeeded));
    }
    if (times.from == kForever) return;
    // The buckets have the requests' ends. They began to wait in the disruption before that.
    const Time first_end = times.from;
    times.from = std::min(first_end, first_sent);
    for (const HealthPeriod& earlier : found_.periods)
      if (earlier.to >= first_end - found_.limits.tolerated) times.from = std::min(times.from, earlier.from);
    HealthPeriod p = found_.period(HealthPeriod::kSlow, Severity::degraded, times, false);
    p.alarm = true;
    p.requests = found_.group.succeeded;
    p.symptom = fmt::format("one request in a hundred took {} or more, and the median is {}", health_time_text(p99),
                            health_time_text(found_.median));
    found_.periods.push_back(std::move(p));
  }

 private:
  void add_slow_tail(const ErrorRun& run, bool is_last) {
    const Duration between = run.sent.length() / static_cast<std::int64_t>(run.failed);
    const bool ongoing = is_last && found_.now - run.last_seen <= std::max(2 * found_.limits.interval, 5 * between);
    HealthPeriod p = found_.period(HealthPeriod::kSlow, Severity::degraded,
                                   {run.sent.from, ongoing ? found_.now : run.sent.to}, ongoing);
    p.requests = run.requests;
    p.symptom = fmt::format("{} of requests took over {}, where 99 % took at most {} before",
                            percent_of(static_cast<std::int64_t>(run.failed), static_cast<std::int64_t>(run.requests)),
                            health_time_text(found_.group.slow_above), health_time_text(found_.group.calm_p99));
    // The requests that an outage held up are slow, too.
    const auto overlaps = [&](const HealthPeriod& other) {
      return 2 * overlap_of(other, {p.from, p.to}) >= p.length();
    };
    if (p.alarm && std::none_of(found_.periods.begin(), found_.periods.end(), overlaps))
      found_.periods.push_back(std::move(p));
  }

  bool is_slow_by_design() const {
    return std::count(found_.expected.slow_by_design.begin(), found_.expected.slow_by_design.end(),
                      found_.group.first) > 0;
  }

  /// REQUIRES: a request has succeeded.
  Duration mean_of_run() const {
    std::int64_t sum_us = 0;
    for (const RequestBucket& b : found_.buckets) sum_us += b.latency_us;
    return mean_latency(sum_us, found_.group.succeeded);
  }

  /// With a mix of routes, the best moments hold only the quick ones. Then the median of the earlier moments is more typical.
  Duration latency_before(Time end, Duration best) const {
    std::vector<Duration> means;
    for (const RequestBucket& b : found_.buckets)
      if (b.succeeded > 0 && b.to <= end) means.push_back(mean_latency(b.latency_us, b.succeeded));
    std::sort(means.begin(), means.end());
    const Duration median = means.empty() ? best : means[means.size() / 2];
    return 2 * median > 3 * best && median < kTimesUsualForVerySlow * best ? median : best;
  }

  void add_slowness(const RequestBucket& run, Duration usual, bool is_last) {
    const Duration mean = mean_latency(run.latency_us, run.succeeded);
    const bool ongoing = is_last && found_.now - run.to <= std::max(found_.limits.interval, mean);
    HealthPeriod p =
        found_.period(HealthPeriod::kSlow, Severity::degraded, {run.from, ongoing ? found_.now : run.to}, ongoing);
    p.requests = run.succeeded;
    p.symptom = fmt::format("requests took {} on average instead of {}", health_time_text(mean),
                            health_time_text(latency_before(run.from, usual)));
    // Requests that were held up by an outage end in a burst after it.
    if (p.length() >= std::max(found_.limits.noticed, 2 * found_.limits.interval) && !found_.repeats_others(p))
      found_.periods.push_back(std::move(p));
  }

  /// The buckets after the calm, joined so that each has enough successful requests for a mean.
  std::vector<RequestBucket> stretches_after_calm() const {
    std::vector<RequestBucket> stretches;
    for (const RequestBucket& b : found_.buckets) {
      if (b.to <= found_.group.calm_until || b.succeeded == 0) continue;
      if (stretches.empty() || stretches.back().succeeded >= kLeastForUsual) stretches.push_back({.from = b.from});
      RequestBucket& last = stretches.back();
      last.to = std::min(b.to, found_.now);
      last.succeeded += b.succeeded;
      last.latency_us += b.latency_us;
    }
    return stretches;
  }

  GroupPeriods& found_;
};

}  // namespace

void find_slow_periods(GroupPeriods& found) {
  SlownessJudge judge(found);
  judge.find_slow_tails();
  judge.find_slowness();
}

void find_mild_slowness(GroupPeriods& found) {
  SlownessJudge judge(found);
  if (found.ended) judge.find_long_tail();
  if (!found.has_alarm()) judge.find_lasting_slowdown();
}

}  // namespace netsplit::group_periods
