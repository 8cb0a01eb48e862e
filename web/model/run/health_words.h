#pragma once
#include <optional>
#include <string>

#include "core/timeline/health.h"
#include "web/model/run/story.h"

namespace netsplit {

/// The health of a run at the moment shown. It is read off the health up to the live edge, so the beginning of an outage already
/// counts as one for a reader who has gone back to it.
struct HealthAt {
  Time now{};
  std::optional<HealthPeriod>
      current;  ///< the worst that is on: an alarm, an outage of clients, a start, or what may yet become an alarm
  std::optional<HealthPeriod> past;  ///< the alarm that ended last

  bool is_alarm() const { return current && current->alarm; }
};
HealthAt health_at(const RunHealth& health, Time now);

/// Adds health to the verdict on the claims. The result is red during an alarm, and never green after one. With `expects_start`
/// (Expectations::starts), it is not green before something has started either.
RunVerdict with_health(RunVerdict claims, const RunHealth& health, const Timeline& timeline,
                       bool expects_start = false);

/// Whoever draws a system has made no claims, so a good verdict speaks of its health instead. It waits until that is known, also for
/// the last fault.
RunVerdict for_drawing(RunVerdict verdict, const Timeline& timeline, const Scenario& scenario);

/// The first line of the report, which does not call a run healthy in the middle of a disruption.
std::string health_headline(const RunHealth& health);

/// What is said aloud when an alarm has ended.
std::string recovery_words(const HealthPeriod& ended, const Timeline& timeline);

}  // namespace netsplit
