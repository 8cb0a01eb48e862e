#include "web/model/dashboard/alert_watch.h"

#include <algorithm>
#include <utility>

#include "web/base/format.h"
#include "web/base/words.h"

namespace netsplit::dashboard {
namespace {

RunHealth health_until(RunHealth health, Time now) {
  if (health.at <= now) return health;
  health.at = now;
  for (std::vector<HealthPeriod>* periods : {&health.periods, &health.causes}) {
    std::erase_if(*periods, [&](const HealthPeriod& period) { return period.from > now; });
    for (HealthPeriod& period : *periods) {
      period.ongoing = period.ongoing || period.to > now;
      period.to = std::min(period.to, now);
    }
  }
  return health;
}

}  // namespace

bool AlertWatch::follow(const Timeline& timeline, const Scenario& scenario, const RunHealth& health,
                        RunIndex::Edition edition) {
  const World& world = timeline.world();
  const bool same_run = edition_ == edition && commands_ == timeline.commands().size();
  if (!same_run) {
    edition_ = edition;
    commands_ = timeline.commands().size();
    controls_.emplace(scenario, timeline.commands());
  } else if (judged_) {
    play_controls();
  }
  const auto began = std::chrono::steady_clock::now();
  if (same_run && (world.now() <= until_ || began < due_)) return judged_ || world.now() > until_;
  until_ = world.now();
  RunHealth so_far = health_until(health, until_);
  report_ = controls_->report(world, so_far);
  judged_.reset();
  if (controls_->behind()) judged_.emplace(Judged{world, std::move(so_far)});
  due_ = began + 20 * (std::chrono::steady_clock::now() - began);  // At most a twentieth of the time.
  return judged_.has_value();
}

void AlertWatch::play_controls() {
  constexpr std::uint64_t kEventsInASlice = 200;
  constexpr Duration kTimeInAFrame = 6ms;
  const auto end = std::chrono::steady_clock::now() + kTimeInAFrame;
  while (controls_->behind() && std::chrono::steady_clock::now() < end) controls_->advance(kEventsInASlice);
  if (controls_->behind()) return;
  report_ = controls_->report(judged_->world, judged_->health);
  if (!controls_->behind()) judged_.reset();
}

std::optional<int> AlertWatch::control_percent() const {
  return judged_ ? std::optional(controls_->percent_done()) : std::nullopt;
}

std::vector<AlertMoment> moments_of(const OutageTimeline& outage) {
  std::vector<AlertMoment> moments{{later("began"), outage.began},      {later("scraped"), outage.scraped},
                                   {later("pending"), outage.pending},  {later("firing"), outage.firing},
                                   {later("paged"), outage.paged},      {later("ended"), outage.ended},
                                   {later("resolved"), outage.resolved}};
  std::erase_if(moments, [](const AlertMoment& moment) { return moment.at == kForever; });
  return moments;
}

std::string moment_words(const OutageTimeline& outage, const AlertMoment& moment) {
  if (std::string_view(moment.name) == "began") return trf("began at {}", short_duration(moment.at));
  const Duration after = moment.at - outage.began;
  return fmt::format("{} {}{}", tr(moment.name), after < Duration{} ? "\xe2\x88\x92" : "+",
                     short_duration(std::chrono::abs(after)));
}

std::string outage_words(const OutageTimeline& outage) {
  using Verdict = OutageTimeline::Verdict;
  if (outage.verdict == Verdict::paged)
    return trf("Paged by {}. {}", outage.alert + (outage.reason.empty() ? "" : "; " + outage.reason), outage.symptom);
  if (outage.verdict == Verdict::missed) return trf("Missed: {}. {}", outage.reason, outage.symptom);
  if (outage.open)
    return trf("Unknown: {}. A longer run may settle it: play on, or raise \"until\" under The run. {}", outage.reason,
               outage.symptom);
  return trf("Unknown: {}. {}", outage.reason, outage.symptom);
}

std::string false_page_words(const FalsePage& page) {
  return trf("False page: {} at {}", page.alert, short_duration(page.at)) +
         (page.remark.empty() ? "" : "; " + page.remark);
}

std::string alert_summary(const AlertWatch& watch) {
  const AlertReport& report = watch.report();
  const auto count = [&](OutageTimeline::Verdict verdict) {
    return std::count_if(report.outages.begin(), report.outages.end(),
                         [&](const OutageTimeline& outage) { return outage.verdict == verdict; });
  };
  using Verdict = OutageTimeline::Verdict;
  const std::string outages = report.outages.empty()
                                  ? tr("no outage")
                                  : trf("outages: {} paged, {} missed, {} unknown", count(Verdict::paged),
                                        count(Verdict::missed), count(Verdict::unknown));
  const std::string rules = report.rules == 0 ? tr("There is no alerting rule; drop a rule file here.")
                                              : trf("Rules that can be judged: {} of {}.",
                                                    report.rules - report.unjudged.size(), report.rules);
  const std::optional<int> percent = watch.control_percent();
  return trf("Up to {}, {}. False pages: {}. {}", short_duration(watch.until()), outages, report.false_pages.size(),
             rules) +
         (percent ? trf(" Control runs: {} %.", *percent) : "");
}

std::vector<std::string> alert_lines(const AlertWatch& watch) {
  std::vector<std::string> lines{alert_summary(watch)};
  for (const OutageTimeline& outage : watch.report().outages) {
    std::string& line = lines.emplace_back(outage_words(outage));
    for (const AlertMoment& moment : moments_of(outage)) line += "; " + moment_words(outage, moment);
  }
  for (const FalsePage& page : watch.report().false_pages) lines.push_back(false_page_words(page));
  for (const UnjudgedRule& rule : watch.report().unjudged)
    lines.push_back(trf("{} cannot be judged: {}", rule.name, rule.reason));
  return lines;
}

}  // namespace netsplit::dashboard
