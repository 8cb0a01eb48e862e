#pragma once
#include <cstdint>
#include <string>

#include "core/base/distribution.h"
#include "core/contracts/health_probe.h"

// How long a consumer needs for the records of one poll, and whether that fits its timeouts. Causes, suspects and remedies all use
// these sums. How long calls and providers take is not known before a run, so they do not count.
namespace netsplit::kafka {

struct ConsumerConfig;

/// A longer fetch.max.wait.ms is a delay that users notice.
inline constexpr Duration kOrdinaryFetchWait = std::chrono::seconds{10};
/// The same for group.initial.rebalance.delay.ms and linger.ms.
inline constexpr Duration kOrdinaryRebalanceDelay = std::chrono::seconds{5};
inline constexpr Duration kOrdinaryLinger = std::chrono::seconds{1};
/// A shorter request.timeout.ms may end requests that would have succeeded.
inline constexpr Duration kOrdinaryRequestTimeout = std::chrono::seconds{1};
/// A longer retry.backoff.ms turns one failed request into an outage.
inline constexpr Duration kOrdinaryBackoff = std::chrono::seconds{5};
/// The most that Kafka's settings in milliseconds can hold.
inline constexpr Duration kLongestSetting = std::chrono::milliseconds{2'147'483'647};

/// "5 min", "100 ms".
std::string time_in_words(Duration d);
/// An estimate of the mean, the same on every call.
Duration mean_of(const Distribution& distribution);
/// The time for so many records, at most kLongest.
Duration time_for(std::int64_t records, Duration each);

/// The mean time for one record: `processing`, and the steps that work or wait.
Duration record_time(const ConsumerConfig& config);
/// A time that is ample for the records of one poll, even if each call of a step takes its whole timeout.
Duration ample_poll_time(const ConsumerConfig& config);

/// "500 records of 1 s each exceed max.poll.interval.ms (5 min)", or the same for transaction.timeout.ms. Empty if they fit.
std::string poll_overrun(const ConsumerConfig& config, std::int64_t records);
/// The same, with its reason if the limit is max.poll.interval.ms.
HealthCause poll_overrun_cause(const ConsumerConfig& config, std::int64_t records);
inline constexpr const char* kLatePollReason = "late-poll";
/// A round max.poll.records with which a poll takes at most half of its limit, if that is fewer than the consumer has. At least 1.
std::int64_t safe_poll_records(const ConsumerConfig& config);

}  // namespace netsplit::kafka
