#include "web/model/run/health_words.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "core/protocols/family.h"
#include "core/text/plain_text.h"
#include "web/base/format.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

/// Health calls a start failed only when the run has ended. The badge does not wait for that.
constexpr Duration kLongStart = std::chrono::minutes{1};
constexpr std::size_t kLongestInBadge = 24;

/// In whole seconds, or hundredths of less, so that it can be read while time runs.
std::string in_seconds(Duration d) {
  if (d < ms(10)) return tr("less than 10 ms");
  const Duration step = d < std::chrono::seconds{1} ? ms(10) : std::chrono::seconds{1};
  return short_duration(d / step * step);
}

std::string moment(Time at) { return fmt::format("{:.1f} s", static_cast<double>(at.count()) / 1e9); }

/// The broken claim says only that clients are served by a deadline.
bool breaks_availability(const RunVerdict& verdict) {
  const auto all = families();
  return std::any_of(all.begin(), all.end(), [&](const Family* family) {
    return family->availability_claim && family->availability_claim->name == verdict.claim;
  });
}

/// What else there is to say of the run stays, behind what matters more: a broken promise before an outage.
void put_before(RunVerdict& verdict, std::string badge, std::string sentence) {
  if (!verdict.claim.empty() && !breaks_availability(verdict)) {
    verdict.sentence += " " + sentence;
    return;
  }
  verdict.badge = std::move(badge);
  verdict.sentence = verdict.sentence.empty() ? std::move(sentence) : std::move(sentence) + " " + verdict.sentence;
}

/// No request of a group of clients succeeded.
bool is_total_outage(const HealthPeriod& period) {
  return period.kind == HealthPeriod::kOutage && period.severity == Severity::down;
}

/// Nothing has failed, and the wait is too short for an alarm.
bool awaits_first_answer(const HealthPeriod& period) {
  return is_total_outage(period) && period.starting && !period.alarm && period.failed == 0;
}

/// The outage is also that of all other groups of clients.
bool affects_everybody(const RunHealth& health, Time now) {
  const auto out = std::count_if(health.periods.begin(), health.periods.end(), [&](const HealthPeriod& p) {
    return is_total_outage(p) && p.from <= now && (p.ongoing || now < p.to);
  });
  return out >= std::ssize(health.clients);
}

/// An outage of everybody began with that of the last group.
Time start_of(const HealthPeriod& period, const RunHealth& health, Time now) {
  Time start = period.from;
  if (!is_total_outage(period) || !affects_everybody(health, now)) return start;
  for (const HealthPeriod& other : health.periods)
    if (is_total_outage(other) && other.from <= std::min(now, period.to) && (other.ongoing || now < other.to))
      start = std::max(start, other.from);
  return start;
}

void tell_of_current(RunVerdict& verdict, const RunHealth& health, const HealthPeriod& period, Time now) {
  const Time start = start_of(period, health, now);
  const std::string length = in_seconds(std::min(now, period.to) - start);
  const std::string from = moment(start);
  const bool just_began = now - start < ms(10);
  const bool is_stuck = period.starting && period.ongoing && (period.alarm || now - period.from >= kLongStart);
  const bool silent = period.of_clients() && now > period.to;
  if (awaits_first_answer(period)) {
    put_before(verdict, tr("No answer yet"), trf("The first request of {} is still pending.", period.subject));
    if (verdict.tone == Tone::good) verdict.tone = Tone::plain;
    return;
  }
  const std::string group = one_line(period.subject, kLongestInBadge);
  if (is_total_outage(period) && !affects_everybody(health, now))
    put_before(verdict, just_began ? trf("{} not served", group) : trf("{} not served for {}", group, length),
               trf("No request of {} has succeeded for {}, since {} into the run.", period.subject, length, from));
  else if (is_total_outage(period) && silent)
    put_before(verdict, tr("Nobody was served"),
               trf("Nobody was served for {} from {} on, and nobody has asked since.", length, from));
  else if (is_total_outage(period))
    put_before(verdict, just_began ? tr("Nobody served") : trf("Nobody served for {}", length),
               trf("Nobody has been served for {}, since {} into the run.", length, from));
  else if (is_stuck && !period.alarm)
    put_before(verdict, trf("Not ready for {}", length),
               trf("Not ready since {} into the run: {}.", from, period.symptom));
  else if (period.kind == HealthPeriod::kSlow)
    put_before(verdict, just_began ? tr("Slow") : trf("Slow for {}", length),
               trf("Slow since {} into the run: {}.", from, period.symptom));
  else if (!period.alarm && !period.starting)
    put_before(verdict, trf("Disrupted: {}", one_line(period.kind, kLongestInBadge)),
               trf("Disrupted since {} into the run: {}.", from, period.symptom));
  else if (!period.alarm)
    put_before(verdict, tr("Not ready yet"), trf("Not ready yet: {}.", period.symptom));
  else if (period.severity == Severity::down)
    put_before(verdict, just_began ? tr("Down") : trf("Down for {}", length),
               trf("Down since {} into the run: {}.", from, period.symptom));
  else
    put_before(verdict, just_began ? tr("Degraded") : trf("Degraded for {}", length),
               trf("Degraded since {} into the run: {}.", from, period.symptom));
  if (!period.cause.empty()) verdict.sentence += " " + trf("The cause: {}.", period.cause);
  if (verdict.tone != Tone::bad) verdict.tone = period.alarm || is_stuck ? Tone::bad : Tone::waiting;
}

/// A total outage before which no request of its group of clients had succeeded.
bool is_first_outage(const HealthPeriod& period, const Timeline& timeline) {
  if (!is_total_outage(period) || timeline.recorder().first_operation() > 0) return false;
  const auto group_of = [&](NodeId client) {
    const std::string_view name = timeline.world().host(client).name;
    return name.substr(0, name.find_last_not_of("0123456789") + 1);
  };
  bool has_asked = false;
  for (const Operation& op : timeline.recorder().operations()) {
    if (op.invoked > period.to) break;
    if (group_of(op.client) != group_of(period.node)) continue;
    if (op.outcome == Outcome::ok && op.completed < period.to) return false;
    has_asked = true;
  }
  return has_asked;
}

/// The reader has crashed a node since then, and would take an earlier outage for the result.
bool has_crash_since(Time since, const Timeline& timeline) {
  return std::any_of(timeline.commands().begin(), timeline.commands().end(), [&](const PlacedCommand& placed) {
    return placed.at > since && placed.at <= timeline.world().now() &&
           (std::holds_alternative<command::Crash>(placed.command) ||
            std::holds_alternative<command::Kill>(placed.command) ||
            std::holds_alternative<command::Stop>(placed.command) ||
            std::holds_alternative<command::CrashLoop>(placed.command));
  });
}

void tell_of_past(RunVerdict& verdict, const HealthPeriod& period, const Timeline& timeline) {
  const std::string length = in_seconds(period.length());
  if (is_first_outage(period, timeline))
    put_before(verdict, trf("Not served for the first {}", length), trf("At first, {}.", period_text(period)));
  else if (is_total_outage(period))
    put_before(verdict,
               has_crash_since(period.to, timeline) ? trf("Earlier outage of {}", length)
                                                    : trf("Served again after {}", length),
               trf("Clients are served again. Before that, {}.", period_text(period)));
  else if (period.length() == Duration{})
    put_before(verdict, tr("Something failed"), trf("Something failed: {}.", period_text(period)));
  else if (period.kind == HealthPeriod::kSlow)
    put_before(verdict, trf("Was slow for {}", length), trf("It was slow: {}.", period_text(period)));
  else if (period.severity == Severity::down)
    put_before(verdict, trf("Was down for {}", length), trf("It was down: {}.", period_text(period)));
  else
    put_before(verdict, trf("Was degraded for {}", length), trf("It was degraded: {}.", period_text(period)));
  verdict.tone = Tone::waiting;
}

/// Of two alarms that overlap, the worse one counts, and otherwise the one that ended last.
bool replaces_past(const HealthPeriod& period, const HealthPeriod& past) {
  if (period.from < past.to && period.severity != past.severity) return period.severity > past.severity;
  return period.to >= past.to;
}

/// For manifests, the question is whether their pods start. Claims that hold before that are no all-clear.
bool awaits_first_start(const RunHealth& health, Time now) {
  const auto never_started = [&](const HealthPeriod& p) { return p.starting && p.ongoing && p.from > now; };
  return (health.status == HealthStatus::unknown && health.checked.empty()) ||
         std::any_of(health.periods.begin(), health.periods.end(), never_started);
}

/// The reader's or the script's, up to the moment shown.
std::optional<ScriptedCommand> last_command(const Timeline& timeline, const Scenario& scenario) {
  const World& world = timeline.world();
  std::optional<ScriptedCommand> last;
  const std::vector<ScriptedCommand>& script = scenario.spec.script;
  const auto next = std::partition_point(script.begin(), script.end(),
                                         [&](const ScriptedCommand& line) { return line.at <= world.now(); });
  if (next != script.begin()) last = *std::prev(next);
  for (const PlacedCommand& placed : timeline.commands())
    if (placed.at <= world.now() && placed.steps <= world.steps() && (!last || placed.at >= last->at))
      last = {placed.at, placed.command};
  return last;
}

/// What happens at a moment shows in health only when the requests that were sent right after it have ended.
bool may_show_later(Time at, const Timeline& timeline, const HealthLimits& limits) {
  const Time noticed = at + limits.noticed;
  if (timeline.furthest() < noticed) return true;
  // A request that hangs for longer than this is a finding of its own.
  if (timeline.furthest() > noticed + 2 * limits.tolerated) return false;
  const std::vector<Operation>& operations = timeline.recorder().operations();
  for (auto op = operations.rbegin(); op != operations.rend() && op->invoked >= at; ++op)
    if (op->invoked <= noticed && op->outcome == Outcome::pending) return true;
  return false;
}

}  // namespace

RunVerdict for_drawing(RunVerdict verdict, const Timeline& timeline, const Scenario& scenario) {
  if (verdict.tone != Tone::good) return verdict;
  const std::optional<ScriptedCommand> last = last_command(timeline, scenario);
  if (last && may_show_later(last->at, timeline, HealthLimits(scenario.until))) {
    put_before(
        verdict, tr("Too soon to tell"),
        trf("At {}, {}. Play on to see what that does.", moment(last->at), tell(timeline, last->command, last->at)));
    verdict.tone = Tone::plain;
  } else if (verdict.health && verdict.health->status == HealthStatus::unknown) {
    put_before(verdict, tr("Health unknown"), trf("Health is unknown: {}.", verdict.health->unknown_because));
    verdict.tone = Tone::plain;
  } else {
    verdict.badge = tr("All is well");
  }
  return verdict;
}

HealthAt health_at(const RunHealth& health, Time now) {
  const auto rank = [](const HealthPeriod& p) {
    return std::tuple(p.alarm, p.starting || is_total_outage(p) || p.alarm, p.severity, is_total_outage(p));
  };
  HealthAt at{.now = now};
  for (const HealthPeriod& p : health.periods) {
    if (p.from > now) break;
    if (!p.ongoing && p.to <= now) {
      if (p.alarm && (!at.past || replaces_past(p, *at.past))) at.past = p;
    } else if (p.alarm || p.starting || p.ongoing || is_total_outage(p)) {
      if (!at.current || rank(p) > rank(*at.current)) at.current = p;
    }
  }
  return at;
}

std::string health_headline(const RunHealth& health) {
  const auto open = std::find_if(health.periods.begin(), health.periods.end(),
                                 [](const HealthPeriod& p) { return p.ongoing && !p.starting; });
  if (health.status != HealthStatus::healthy || open == health.periods.end() || health.mild_slowdown())
    return health_line(health);
  return trf("too soon to tell: {}", period_text(*open));
}

std::string recovery_words(const HealthPeriod& ended, const Timeline& timeline) {
  const std::string length = in_seconds(ended.length());
  if (is_first_outage(ended, timeline)) return trf("Not served for the first {}", length);
  return is_total_outage(ended) ? trf("Clients are served again after {}", length) : trf("Recovered after {}", length);
}

RunVerdict with_health(RunVerdict verdict, const RunHealth& health, const Timeline& timeline, bool expects_start) {
  if (timeline.recorder().divergence()) return verdict;
  const HealthAt at = health_at(health, timeline.world().now());
  const bool late = breaks_availability(verdict);
  if (late) verdict.badge = tr("The service did not recover");
  const HealthPeriod* told = nullptr;
  if (at.current) {
    told = &*at.current;
    tell_of_current(verdict, health, *told, at.now);
  } else if (at.past && (late || verdict.claim.empty())) {
    told = &*at.past;
    tell_of_past(verdict, *told, timeline);
  }
  if (told && verdict.witness == kNoRecord) {
    if (told->of_clients() || told->length() == Duration{})
      verdict.witness = timeline.recorder().first_at(told->from);
    else
      verdict.finding = told->node;
  }
  if (expects_start && verdict.tone == Tone::good && awaits_first_start(health, at.now)) {
    put_before(verdict, tr("Not started yet"), tr("Nothing has started yet, so health is unknown."));
    verdict.tone = Tone::plain;
  }
  return verdict;
}

}  // namespace netsplit
