#include "core/timeline/client_health.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "core/scenario/measures/amount_text.h"

// web/manual/reference/health.md states these rules for users.
namespace netsplit {
namespace {

using checkers::Gap;

constexpr int kTimesMedianForOutage = 4;
/// Of the first requests, which show the usual latency.
constexpr std::uint64_t kLeastForUsual = 20;
constexpr std::uint64_t kMostForUsual = 200;
constexpr std::uint64_t kErrorPercent = 2;  ///< a bucket with fewer failures is clean
constexpr std::uint64_t kDownPercent = 90;
constexpr std::uint64_t kLeastInPeriod = 5;     ///< requests; fewer are no period of errors or slowness
constexpr std::uint64_t kLeastAfterOutage = 3;  ///< requests that succeed in a row, and so show that it is over
constexpr std::uint64_t kRequestsPerRareFailure = 200;
constexpr std::uint64_t kLeastBursts = 3;
constexpr std::uint64_t kBurstPercent = 5;  ///< of all requests
constexpr std::uint64_t kSlowTailPercent = 5;
/// A group with no more requests than this is a job, if another has had at least so many answered.
constexpr std::uint64_t kMostRequestsOfJob = 2;
constexpr std::uint64_t kLeastServedBesideJob = 20;
/// A lasting slowdown against the calm is told from the first two on, and is an alarm from the second two on.
constexpr int kTimesCalmForSlowdown = 3;
constexpr Duration kLeastSlowdown = ms(20);
constexpr int kTimesCalmForAlarm = 10;
constexpr Duration kLeastSlowdownForAlarm = ms(200);
/// Clients retry, so they notice a little later than a probe that a failover is over.
constexpr Duration kRetryDelay = ms(2000);
/// A refused client that has been silent for this long has stopped asking, as in checkers::Gaps.
constexpr Duration kStillAsking = ms(10'000);

std::string count_text(std::uint64_t n) { return grouped(static_cast<std::int64_t>(n)); }

Duration overlap_of(const HealthPeriod& period, Gap gap) {
  return std::max(Duration{}, std::min(period.to, gap.to) - std::max(period.from, gap.from));
}

/// `gaps` is sorted by beginning.
bool lies_within(const HealthPeriod& period, const std::vector<Gap>& gaps) {
  Time covered = period.from;
  for (const Gap gap : gaps)
    if (gap.from - kRetryDelay <= covered) covered = std::max(covered, gap.to + kRetryDelay);
  return covered > period.from && covered >= period.to;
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

/// "c1..c3", even if the scenario lists c3 first. The names of a group differ only in their numbers.
std::string name_of(const RequestGroup& group, const std::vector<HostSpec>& hosts) {
  const std::string& first = hosts[index_of(group.first)].name;
  const std::string& last = hosts[index_of(group.last)].name;
  if (group.members == 1) return first;
  const bool ascending = first.size() != last.size() ? first.size() < last.size() : first < last;
  return ascending ? first + ".." + last : last + ".." + first;
}

/// Finds the periods of one group.
class GroupJudge {
 public:
  GroupJudge(const RequestGroup& group, const std::vector<HostSpec>& hosts, const HealthLimits& limits,
             const ExpectedGaps& expected, Time now, bool ended)
      : group_(group),
        hosts_(hosts),
        limits_(limits),
        expected_(expected),
        now_(now),
        ended_(ended),
        median_(group.latency.quantile_ppm(500'000)),
        buckets_(group.buckets.begin(), group.buckets.end()) {
    if (group.newest.succeeded + group.newest.failed > 0) buckets_.push_back(group.newest);
    name_ = name_of(group, hosts);
  }

  ClientHealth totals() const {
    return {.name = name_,
            .node = group_.first,
            .succeeded = group_.succeeded,
            .failed = group_.failed,
            .unanswered = group_.unanswered,
            .pending = group_.pending,
            .median = median_,
            .p99 = Duration{group_.latency.quantile_ppm(990'000)}};
  }

  std::vector<HealthPeriod> periods(const std::vector<RequestGroup::ClientOutage>& client_outages) {
    find_outages();
    find_sparse_outages();
    find_errors();
    for (const auto& outage : client_outages) add_client_outage(outage);
    if (!group_.long_polls) {
      find_slow_tails();
      find_slowness();
    }
    add_up_short_periods();
    add_up_failures();
    if (ended_ && !group_.long_polls) find_long_tail();
    if (!group_.long_polls && !has_alarm()) find_lasting_slowdown();
    for (HealthPeriod& p : periods_) {
      if (p.brief.empty()) p.brief = p.symptom;
      p.symptom = name_ + ": " + p.symptom;
    }
    return std::move(periods_);
  }

 private:
  std::string_view noun() const { return group_.long_polls ? "poll" : "request"; }

  HealthPeriod period(std::string_view kind, Severity severity, Gap times, bool ongoing,
                      std::uint64_t failed = 0) const {
    HealthPeriod p{.kind = std::string(kind), .subject = name_, .severity = severity};
    p.from = times.from;
    p.to = times.to;
    p.ongoing = ongoing;
    p.node = group_.first;
    p.failed = failed;
    p.alarm = p.length() > (ongoing && ended_ ? limits_.unfinished : limits_.tolerated) && !is_expected(p);
    return p;
  }

  /// A failover excuses requests that wait, and the few that were under way when it began. It excuses no further failures.
  bool is_expected(const HealthPeriod& p) const {
    const bool few_failed = p.failed < kLeastInPeriod && std::cmp_less_equal(p.failed, group_.members);
    return lies_within(p, few_failed ? expected_.all : expected_.starts) && !(p.ongoing && ended_);
  }

  /// The period says little that those found earlier do not.
  bool repeats_others(const HealthPeriod& p) const {
    Duration shared{};
    bool touches = false;
    bool alarmed = false;
    for (const HealthPeriod& other : periods_) {
      if (other.from > p.to || other.to < p.from) continue;
      shared += overlap_of(p, {other.from, other.to});
      touches = true;
      alarmed = alarmed || other.alarm;
    }
    const Duration own = p.length() - shared;
    return touches && (alarmed || !p.alarm) &&
           own <= std::max(limits_.noticed, std::min(p.length() / 5, 3 * limits_.tolerated));
  }

  void word_failures(HealthPeriod& p) const {
    const std::string share = percent_of(static_cast<std::int64_t>(p.failed), static_cast<std::int64_t>(p.requests));
    p.symptom = fmt::format("{} of {} {}{} failed ({})", count_text(p.failed), count_text(p.requests), noun(),
                            p.requests == 1 ? "" : "s", share);
    p.brief = fmt::format("{} of {}s failed", share, noun());
  }

  /// A job that retries its only transaction until it commits, like a migration with a lock timeout, is one slow request.
  bool precedes_only_request(Gap gap) const {
    return group_.succeeded == 1 && group_.failed + group_.unanswered + group_.pending == 0 &&
           gap.to <= group_.newest.from;
  }

  /// Requests that an outage has held up raise the median of the run, so the latency before it counts as well.
  bool is_usual_wait(Gap gap) const {
    if (gap.length() >= kTimesMedianForOutage * median_) return false;
    RequestBucket before;
    for (auto b = buckets_.begin(); b != buckets_.end() && b->to <= gap.from && before.succeeded < kMostForUsual; ++b) {
      before.succeeded += b->succeeded;
      before.latency_us += b->latency_us;
    }
    return before.succeeded < kLeastForUsual || gap.length() <= limits_.tolerated ||
           gap.length() < kTimesUsualForSlow * mean_latency(before.latency_us, before.succeeded);
  }

  void add_outage(Gap gap, bool ongoing) {
    if (precedes_only_request(gap)) return;
    if (gap.length() < limits_.noticed || gap.length() == Duration{} || is_usual_wait(gap)) return;
    std::uint64_t failed = 0;
    const auto ends_before = [](const RequestBucket& b, Time at) { return b.to <= at; };
    for (auto b = std::lower_bound(buckets_.begin(), buckets_.end(), gap.from, ends_before);
         b != buckets_.end() && b->from <= gap.to; ++b)
      failed += b->failed;
    HealthPeriod p = period(HealthPeriod::kOutage, Severity::down, gap, ongoing, failed);
    p.requests = failed;
    p.starting = ongoing && group_.succeeded == 0;
    p.symptom = fmt::format("no {} {}", noun(), p.starting ? "has ever succeeded" : "succeeded");
    periods_.push_back(std::move(p));
  }

  void find_outages() {
    for (const Gap gap : group_.outages) add_outage(gap, false);
    const auto [first, second] = group_.gaps.open(now_);
    // A client whose requests keep failing is out of service between them, too.
    if (now_ - first.to <= std::min(kStillAsking, first.length() / 2)) return add_outage({first.from, now_}, true);
    add_outage(first, second == Gap{});
    add_outage(second, true);
  }

  /// Requests that are further apart than checkers::Gaps allows still show one outage if they all fail.
  void find_sparse_outages() {
    for (auto first = buckets_.begin(); first != buckets_.end();) {
      const auto last = std::find_if(first, buckets_.end(), [](const RequestBucket& b) { return b.succeeded > 0; });
      const bool ongoing = last == buckets_.end();
      if (last - first >= (ongoing ? 2 : 3)) {
        const Gap gap{first->first_failure, std::min(std::prev(last)->to, now_)};
        const auto within = [&](const HealthPeriod& p) { return p.from <= gap.to && gap.from <= p.to; };
        const auto explains = [&](const HealthPeriod& p) { return within(p) && 2 * p.length() >= gap.length(); };
        if (gap.length() > kStillAsking && std::none_of(periods_.begin(), periods_.end(), explains)) {
          std::erase_if(periods_, within);
          add_outage(gap, ongoing);
        }
      }
      first = ongoing ? last : std::next(last);
    }
  }

  /// Counts the buckets that lie wholly in this time.
  std::uint64_t succeeded_in(Gap time) const {
    const auto begins_before = [](const RequestBucket& b, Time at) { return b.from < at; };
    std::uint64_t succeeded = 0;
    for (auto b = std::lower_bound(buckets_.begin(), buckets_.end(), time.from, begins_before);
         b != buckets_.end() && b->to <= time.to; ++b)
      succeeded += b->succeeded;
    return succeeded;
  }

  /// The part of a run that was sent in this time, if it is long and most of its requests succeeded; else an empty one.
  ErrorRun mild_part(const ErrorRun& run, Gap time) const {
    if (time.length() <= limits_.tolerated) return {};
    const auto holds = [&](Time at) { return time.from <= at && at <= time.to; };
    ErrorRun part;
    for (const RequestBucket& b : buckets_) {
      const bool first = holds(b.first_failure);
      const bool last = holds(b.last_failure);
      if (b.failed == 0 || b.to > run.last_seen || (!first && !last)) continue;
      // Of a bucket that also has failures from outside, only one is known to be from this time.
      part.failed += first && last ? b.failed : 1;
      part.sent = {std::min(part.sent.from, first ? b.first_failure : b.last_failure),
                   std::max(part.sent.to, last ? b.last_failure : b.first_failure)};
      part.last_seen = b.to;
    }
    part.requests = part.failed + succeeded_in(part.sent);
    return 2 * part.failed < part.requests ? part : ErrorRun{};
  }

  /// A low rate of errors before or after a long outage is a period of its own, since one rate for both would describe neither.
  void split_and_add_errors(ErrorRun run, bool is_last) {
    Gap out{kForever, {}};
    for (const HealthPeriod& p : periods_)
      if (p.alarm && overlap_of(p, run.sent) > Duration{}) out = {std::min(out.from, p.from), std::max(out.to, p.to)};
    if (out.from == kForever) return add_errors(run, is_last);
    const ErrorRun before = mild_part(run, {run.sent.from, out.from - Duration{1}});
    const ErrorRun after = mild_part(run, {out.to + Duration{1}, run.sent.to});
    if (before.failed > 0) run.sent.from = out.from;
    if (after.failed > 0) run.sent.to = out.to;
    if (const std::uint64_t apart = before.failed + after.failed; apart > 0) {
      run.failed -= std::min(run.failed, apart);
      run.requests = run.failed + succeeded_in(run.sent);
    }
    add_errors(before, false);
    add_errors(run, is_last && after.failed == 0);
    add_errors(after, is_last);
  }

  void add_errors(ErrorRun run, bool is_last) {
    if (run.failed < kLeastInPeriod) return;
    const auto is_down = [&](std::uint64_t requests) { return 100 * run.failed >= kDownPercent * requests; };
    // Requests that time out are counted long after the successful ones that were sent with them.
    if (const std::uint64_t sent = run.failed + succeeded_in(run.sent); is_down(run.requests) && !is_down(sent))
      run.requests = sent;
    const Duration between = run.sent.length() / static_cast<std::int64_t>(run.failed);
    // A few single failures, such as the probes of a circuit breaker, can span a long time.
    const bool is_rare = run.failed < 2 * kLeastInPeriod && run.failed * kRequestsPerRareFailure < run.requests;
    const bool has_recovered = is_down(run.requests) && run.clean >= kLeastAfterOutage;
    const bool ongoing =
        is_last && !is_rare && !has_recovered && now_ - run.last_seen <= std::max(limits_.interval, 3 * between);
    HealthPeriod p = period(HealthPeriod::kErrors, is_down(run.requests) ? Severity::down : Severity::degraded,
                            {run.sent.from, ongoing ? now_ : run.sent.to}, ongoing, run.failed);
    p.requests = run.requests;
    word_failures(p);
    p.alarm = p.alarm && !is_rare;
    if (!repeats_others(p)) errors_.push_back(std::move(p));
  }

  /// Requests were served between the outage in which this run ends and the one in which this bucket's errors begin.
  /// Without an alarm, short outages count together.
  bool is_next_outage(const ErrorRun& run, const RequestBucket& b) const {
    const auto in_outage = [&](Time at) {
      return std::any_of(periods_.begin(), periods_.end(),
                         [&](const HealthPeriod& p) { return p.from - kRetryDelay <= at && at <= p.to; });
    };
    return b.failed > 0 && run.clean >= kLeastAfterOutage && has_alarm() && in_outage(run.sent.to) &&
           in_outage(b.first_failure);
  }

  void find_errors() {
    const Duration longest_silence = std::max(kStillAsking, limits_.span / 10);
    std::optional<ErrorRun> run;
    Time previous{};
    for (const RequestBucket& b : buckets_) {
      const std::uint64_t requests = std::uint64_t{b.succeeded} + b.failed;
      const bool clean = 100 * std::uint64_t{b.failed} < kErrorPercent * requests;
      if (run && clean) run->clean += requests;
      if (run && (run->has_ended() || b.from - previous > longest_silence || is_next_outage(*run, b)))
        split_and_add_errors(*std::exchange(run, {}), false);
      if (!clean) (run ? *run : run.emplace()).add(b);
      previous = b.to;
    }
    if (run) split_and_add_errors(*run, true);
    periods_.insert(periods_.end(), errors_.begin(), errors_.end());
  }

  void add_client_outage(const RequestGroup::ClientOutage& outage) {
    HealthPeriod p = period(HealthPeriod::kOutage, Severity::degraded, outage.gap, outage.gap.to == now_);
    p.node = outage.client;
    p.symptom = fmt::format("some were not served, {} first", hosts_[index_of(outage.client)].name);
    if (!repeats_others(p)) periods_.push_back(std::move(p));
  }

  static Duration mean_latency(std::int64_t sum_us, std::uint64_t requests) {
    return Duration{sum_us / static_cast<std::int64_t>(requests) * 1000};
  }

  /// Some requests take far longer than any did before the first fault. Where most do, the mean tells it better.
  void find_slow_tails() {
    ErrorRun run;  // Its failures are the slow requests.
    const auto finish = [&](bool is_last) {
      if (run.failed >= kLeastInPeriod && 100 * run.failed >= kSlowTailPercent * run.requests &&
          2 * run.failed < run.requests)
        add_slow_tail(run, is_last);
      run = {};
    };
    for (const RequestBucket& b : buckets_) {
      if (b.slow > 0)
        run.add({.to = std::min(b.to, now_),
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

  void add_slow_tail(const ErrorRun& run, bool is_last) {
    const Duration between = run.sent.length() / static_cast<std::int64_t>(run.failed);
    const bool ongoing = is_last && now_ - run.last_seen <= std::max(2 * limits_.interval, 5 * between);
    HealthPeriod p =
        period(HealthPeriod::kSlow, Severity::degraded, {run.sent.from, ongoing ? now_ : run.sent.to}, ongoing);
    p.requests = run.requests;
    p.symptom = fmt::format("{} of requests took over {}, where 99 % took at most {} before",
                            percent_of(static_cast<std::int64_t>(run.failed), static_cast<std::int64_t>(run.requests)),
                            health_time_text(group_.slow_above), health_time_text(group_.calm_p99));
    // The requests that an outage held up are slow, too.
    const auto overlaps = [&](const HealthPeriod& other) {
      return 2 * overlap_of(other, {p.from, p.to}) >= p.length();
    };
    if (p.alarm && std::none_of(periods_.begin(), periods_.end(), overlaps)) periods_.push_back(std::move(p));
  }

  bool is_slow_by_design() const {
    return std::count(expected_.slow_by_design.begin(), expected_.slow_by_design.end(), group_.first) > 0;
  }

  /// REQUIRES: a request has succeeded.
  Duration mean_of_run() const {
    std::int64_t sum_us = 0;
    for (const RequestBucket& b : buckets_) sum_us += b.latency_us;
    return mean_latency(sum_us, group_.succeeded);
  }

  void find_slowness() {
    std::vector<Duration> means;
    for (const RequestBucket& b : buckets_)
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
    for (const RequestBucket& b : buckets_) {
      if (b.succeeded == 0) continue;
      const Duration mean = mean_latency(b.latency_us, b.succeeded);
      // Half the limit keeps a period going, so that noise around the limit does not cut it into harmless pieces.
      if (mean < (run.succeeded > 0 ? slow / 2 : slow)) {
        finish(false);
        continue;
      }
      if (run.succeeded == 0) run.from = b.from;
      run.to = std::min(b.to, now_);
      run.succeeded += b.succeeded;
      run.latency_us += b.latency_us;
    }
    finish(true);
  }

  /// With a mix of routes, the best moments hold only the quick ones. Then the median of the earlier moments is more typical.
  Duration latency_before(Time end, Duration best) const {
    std::vector<Duration> means;
    for (const RequestBucket& b : buckets_)
      if (b.succeeded > 0 && b.to <= end) means.push_back(mean_latency(b.latency_us, b.succeeded));
    std::sort(means.begin(), means.end());
    const Duration median = means.empty() ? best : means[means.size() / 2];
    return 2 * median > 3 * best && median < kTimesUsualForVerySlow * best ? median : best;
  }

  void add_slowness(const RequestBucket& run, Duration usual, bool is_last) {
    const Duration mean = mean_latency(run.latency_us, run.succeeded);
    const bool ongoing = is_last && now_ - run.to <= std::max(limits_.interval, mean);
    HealthPeriod p = period(HealthPeriod::kSlow, Severity::degraded, {run.from, ongoing ? now_ : run.to}, ongoing);
    p.requests = run.succeeded;
    p.symptom = fmt::format("requests took {} on average instead of {}", health_time_text(mean),
                            health_time_text(latency_before(run.from, usual)));
    // Requests that were held up by an outage end in a burst after it.
    if (p.length() >= std::max(limits_.noticed, 2 * limits_.interval) && !repeats_others(p))
      periods_.push_back(std::move(p));
  }

  /// The buckets after the calm, joined so that each has enough successful requests for a mean.
  std::vector<RequestBucket> stretches_after_calm() const {
    std::vector<RequestBucket> stretches;
    for (const RequestBucket& b : buckets_) {
      if (b.to <= group_.calm_until || b.succeeded == 0) continue;
      if (stretches.empty() || stretches.back().succeeded >= kLeastForUsual) stretches.push_back({.from = b.from});
      RequestBucket& last = stretches.back();
      last.to = std::min(b.to, now_);
      last.succeeded += b.succeeded;
      last.latency_us += b.latency_us;
    }
    return stretches;
  }

  /// Quick requests can become many times as slow, and still stay below the limits of find_slowness.
  void find_lasting_slowdown() {
    RequestBucket calm;
    for (auto b = buckets_.begin(); b != buckets_.end() && b->to <= group_.calm_until; ++b) {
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
    if (longest.to - longest.from <= 2 * limits_.tolerated || longest.succeeded < 3 * kLeastForUsual) return;
    const Duration mean = mean_latency(longest.latency_us, longest.succeeded);
    const bool ongoing = run.succeeded > 0 && run.from == longest.from && now_ - run.to <= limits_.tolerated;
    HealthPeriod p =
        period(HealthPeriod::kSlow, Severity::degraded, {longest.from, ongoing ? now_ : longest.to}, ongoing);
    if (is_expected(p)) return;
    p.alarm = mean >= std::max(kTimesCalmForAlarm * usual, usual + kLeastSlowdownForAlarm);
    p.reason = HealthPeriod::kSlowerThanCalm;
    p.requests = longest.succeeded;
    p.symptom =
        fmt::format("requests took {} on average instead of {}", health_time_text(mean), health_time_text(usual));
    periods_.push_back(std::move(p));
  }

  bool has_alarm() const {
    return std::any_of(periods_.begin(), periods_.end(), [](const HealthPeriod& p) { return p.alarm; });
  }

  /// Periods that are each harmless are an alarm if they take up a twentieth of the run.
  void add_up_short_periods() {
    if (has_alarm()) return;
    Duration total{};
    Gap times{kForever, {}};
    std::uint64_t count = 0;
    // The wait for the first success, as for a first election, disrupts nothing. It is time without service all the same.
    Duration start{};
    const auto served =
        std::find_if(buckets_.begin(), buckets_.end(), [](const RequestBucket& b) { return b.succeeded > 0; });
    for (const HealthPeriod& p : periods_) {
      if (is_expected(p)) continue;
      if (p.kind == HealthPeriod::kOutage && served != buckets_.end() && p.from < served->from) {
        start += p.length();
        continue;
      }
      total += p.length();
      times = {std::min(times.from, p.from), std::max(times.to, p.to)};
      ++count;
    }
    if (count < (start > Duration{} ? 2U : 3U) ||
        total + start <= std::max(limits_.tolerated, std::max(now_, limits_.span) / 20))
      return;
    HealthPeriod p = period(HealthPeriod::kErrors, Severity::degraded, times, false);
    p.alarm = true;
    p.requests = group_.succeeded + group_.failed + group_.unanswered;
    p.failed = group_.failed + group_.unanswered;
    p.symptom = fmt::format("{} short disruptions took {} in all", count, health_time_text(total));
    periods_.push_back(std::move(p));
  }

  /// Single requests that take very long hardly move a mean.
  void find_long_tail() {
    const Duration p99{group_.latency.quantile_ppm(990'000)};
    Duration limit = std::max(limits_.tolerated, kTimesUsualForSlow * median_);
    for (const Gap gap : expected_.all)
      limit = std::max(limit, gap.length() + std::min(gap.length(), limits_.tolerated));
    if (has_alarm() || group_.succeeded < 100 || p99 <= limit || is_slow_by_design()) return;
    Gap times{kForever, {}};
    Time first_sent = kForever;
    for (const RequestBucket& b : buckets_) {
      if (Duration{b.latency_us * 1000} <= limits_.tolerated) continue;
      times = {std::min(times.from, b.from), std::min(b.to, now_)};
      first_sent = std::min(first_sent, times.to - mean_latency(b.latency_us, b.succeeded));
    }
    if (times.from == kForever) return;
    // The buckets have the requests' ends. They began to wait in the disruption before that.
    const Time first_end = times.from;
    times.from = std::min(first_end, first_sent);
    for (const HealthPeriod& earlier : periods_)
      if (earlier.to >= first_end - limits_.tolerated) times.from = std::min(times.from, earlier.from);
    HealthPeriod p = period(HealthPeriod::kSlow, Severity::degraded, times, false);
    p.alarm = true;
    p.requests = group_.succeeded;
    p.symptom = fmt::format("one request in a hundred took {} or more, and the median is {}", health_time_text(p99),
                            health_time_text(median_));
    periods_.push_back(std::move(p));
  }

  /// Failures that are too scattered or too sudden to make a long period.
  void add_up_failures() {
    if (has_alarm() || !ended_) return;
    const std::uint64_t failed = group_.failed + group_.unanswered;
    std::uint64_t excused = 0;
    std::uint64_t scattered = 0;
    std::uint64_t bursts = 0;
    Time burst_end{};
    Gap sent{kForever, {}};
    for (const RequestBucket& b : buckets_) {
      if (b.failed == 0) continue;
      sent = {std::min(sent.from, b.first_failure), std::max(sent.to, b.last_failure)};
      const auto holds = [&](const HealthPeriod& p) { return p.from <= b.last_failure && b.first_failure <= p.to; };
      const auto within = std::find_if(periods_.begin(), periods_.end(), holds);
      if (within == periods_.end())
        scattered += b.failed;
      else if (is_expected(*within))
        excused += b.failed;
      else if (bursts == 0 || within->from > burst_end) {
        ++bursts;
        burst_end = within->to;
      }
    }
    const std::uint64_t requests = group_.succeeded + failed;
    const std::uint64_t counted = failed - excused;
    const bool a_third = counted >= (group_.succeeded == 0 ? 1U : 3U) && 3 * counted >= requests - excused;
    const bool in_bursts =
        bursts >= kLeastBursts && counted >= kLeastInPeriod && 100 * counted >= kBurstPercent * requests;
    if (!a_third && !in_bursts && (scattered < kLeastInPeriod || 100 * scattered < kErrorPercent * requests)) return;
    HealthPeriod p =
        period(HealthPeriod::kErrors, group_.succeeded == 0 ? Severity::down : Severity::degraded, sent, false);
    p.alarm = true;
    p.requests = requests;
    p.failed = failed;
    word_failures(p);
    std::erase_if(periods_, [](const HealthPeriod& other) { return other.kind == HealthPeriod::kErrors; });
    periods_.push_back(std::move(p));
  }

  const RequestGroup& group_;
  const std::vector<HostSpec>& hosts_;
  const HealthLimits& limits_;
  const ExpectedGaps& expected_;
  Time now_;
  bool ended_;
  Duration median_;
  std::vector<RequestBucket> buckets_;
  std::string name_;
  std::vector<HealthPeriod> periods_;
  std::vector<HealthPeriod> errors_;  ///< kept apart while they are found, since each is compared with the outages only
};

}  // namespace

void add_client_health(const RequestLog& log, const std::vector<HostSpec>& hosts, const HealthLimits& limits,
                       const ExpectedGaps& expected, bool ended, RunHealth& health) {
  const bool has_users = std::any_of(log.groups().begin(), log.groups().end(), [](const RequestGroup& group) {
    return !group.long_polls && group.succeeded >= kLeastServedBesideJob;
  });
  for (std::size_t i = 0; i < log.groups().size(); ++i) {
    const RequestGroup& group = log.groups()[i];
    if (group.succeeded + group.failed + group.unanswered + group.pending == 0) continue;
    GroupJudge judge(group, hosts, limits, expected, health.at, ended);
    // A worker's poll is answered even when no work gets done, so only polls that fail say something about health.
    if (!group.long_polls) health.clients.push_back(judge.totals());
    const bool is_job =
        has_users && !group.long_polls && health.clients.back().ended() + group.pending <= kMostRequestsOfJob;
    if (is_job) {
      health.clients.back().is_job = true;
      continue;
    }
    // A probe may know that the first answer cannot have come yet.
    const bool too_early = std::any_of(health.periods.begin(), health.periods.end(), [&](const HealthPeriod& p) {
      return p.kind == kNotCheckedKind && p.ongoing && p.node == group.first;
    });
    for (HealthPeriod& period : judge.periods(log.client_outages(i, health.at)))
      if (!too_early || !period.starting || period.failed > 0) health.add(std::move(period));
  }
}

}  // namespace netsplit
