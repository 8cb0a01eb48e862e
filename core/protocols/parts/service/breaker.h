#pragma once
#include <cassert>
#include <cstdint>
#include <vector>

#include "core/protocols/parts/service/policy.h"

namespace netsplit::service {

/// A circuit breaker (Nygard, "Release It!", 2007, chapter 5). While closed, it watches the last calls. When too many of them have
/// failed, it opens and lets nothing through. After a while it is half open: it lets a few calls through, and closes if all
/// succeed.
/// A cancelled call (a hedged call that got its answer elsewhere) says nothing about the server, so its permit is free again, as
/// after releasePermission in resilience4j.
struct Breaker {
  enum class State : std::uint8_t { closed, open, half_open };

  State state = State::closed;
  std::vector<std::uint8_t> last;  ///< A ring buffer: whether each of the last calls failed.
  std::uint32_t next = 0;          ///< The position in `last` for the next call.
  std::uint32_t failures = 0;      ///< Failures in `last`.
  std::uint32_t probes = 0;        ///< While half open: calls let through.
  std::uint32_t successes = 0;     ///< While half open: those that succeeded.
  Time until{};                    ///< While open: when it becomes half open.
  std::uint64_t opened = 0;        ///< How often it has opened.

  /// Whether a call may be made now. If so, call `report` or `cancelled` when it ends.
  bool admit(const CallPolicy& policy, Time now);
  /// For a call that was just admitted: the number of the opening that it probes, from 1; 0 if it is no probe.
  std::uint32_t probe() const { return state == State::half_open ? static_cast<std::uint32_t>(opened) : 0; }
  /// Returns true if this result opens the breaker.
  bool report(const CallPolicy& policy, bool failed, Time now);
  void cancelled(std::uint32_t probe);
  bool operator==(const Breaker&) const = default;

 private:
  void close();
  void open(const CallPolicy& policy, Time now);
};
std::string_view name_of(Breaker::State state);

/// Limits retries to a share of the calls (Beyer and others, "Site Reliability Engineering", 2016, chapter 21): each call adds a
/// fraction of a token, and each retry takes a whole one.
struct RetryBudget {
  static constexpr std::uint64_t kMost = 10 * Ratio::kOne;  ///< The most that can be saved, and the initial amount.
  std::uint64_t saved = kMost;

  void call(const CallPolicy& policy) {
    saved = saved + policy.retry_budget.ppb < kMost ? saved + policy.retry_budget.ppb : kMost;
  }
  bool is_bounded(const CallPolicy& policy) const {
    return policy.retry_budget < Ratio::one() && !policy.ignore_budget;
  }
  bool allows(const CallPolicy& policy) const { return !is_bounded(policy) || saved >= Ratio::kOne; }
  /// REQUIRES: allows(policy).
  void spend(const CallPolicy& policy) {
    assert(allows(policy));
    if (is_bounded(policy)) saved -= Ratio::kOne;
  }
  bool operator==(const RetryBudget&) const = default;
};

/// The wait before the next attempt. `last` is the wait before, zero before the first retry; `retry` counts from 1. The jitters
/// are those of Brooker, "Exponential backoff and jitter", AWS Architecture Blog, 2015.
struct BackoffRange {
  Duration lo{};
  Duration hi{};
  Duration beyond{};  ///< Draws extend this far above `hi`, and are then capped at `hi`.
};
BackoffRange backoff(const CallPolicy& policy, std::uint32_t retry, Duration last);

}  // namespace netsplit::service
