#include "web/model/run/headline.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "core/scenario/measures/amount_text.h"
#include "core/text/words.h"
#include "core/timeline/command_words.h"
#include "web/base/format.h"
#include "web/base/time_axis.h"
#include "web/base/words.h"
#include "web/model/run/health_words.h"
#include "web/model/run/key_moments.h"

namespace netsplit {
namespace {

constexpr std::size_t kMostNodesNamed = 3;

void add_sentence(std::string& text, std::string_view sentence) {
  sentence = trimmed(sentence);
  if (!sentence.empty()) text.append(text.empty() ? "" : " ").append(sentence);
}

std::string few_names(const std::vector<NodeId>& nodes, const World& world) {
  return nodes.size() > kMostNodesNamed ? trf("{} nodes", nodes.size()) : search::names_of(nodes, world);
}

std::string cut_sentence(const Network::ActiveCut& cut, const World& world) {
  const bool first_is_smaller = cut.one_way || cut.from.size() <= cut.to.size();
  const std::vector<NodeId>& few = first_is_smaller ? cut.from : cut.to;
  const std::vector<NodeId>& many = first_is_smaller ? cut.to : cut.from;
  const bool is_rest = many.size() > kMostNodesNamed && few.size() + many.size() == world.nodes();
  const std::string one = few_names(few, world);
  const std::string other = is_rest ? tr("the rest") : few_names(many, world);
  if (cut.one_way) return trf("Nothing passes from {} to {}.", one, other);
  return few.size() == 1 ? trf("{} is cut off from {}.", one, other) : trf("{} are cut off from {}.", one, other);
}

/// The faults that are in force, in sentences.
std::string standing_faults(const World& world) {
  std::vector<NodeId> down;
  std::vector<NodeId> paused;
  std::vector<NodeId> slow;
  for (std::size_t i = 0; i < world.nodes(); ++i) {
    const NodeId node = node_id(i);
    if (world.state(node) == HostState::down) down.push_back(node);
    if (world.state(node) == HostState::paused) paused.push_back(node);
    if (world.state(node) == HostState::up && world.slowness(node) > Ratio::one()) slow.push_back(node);
  }
  std::string text;
  const auto add = [&](const std::vector<NodeId>& nodes, const char* state) {
    if (nodes.empty()) return;
    const std::string names = few_names(nodes, world);
    add_sentence(text, nodes.size() == 1 ? trf("{} is {}.", names, state) : trf("{} are {}.", names, state));
  };
  add(down, tr("down"));
  add(paused, tr("paused"));
  add(slow, tr("slow"));
  const auto& cuts = world.network().cuts();
  if (!cuts.empty())
    add_sentence(text,
                 cuts.size() == 1 ? cut_sentence(cuts.front(), world) : trf("The network has {} cuts.", cuts.size()));
  return text;
}

/// The requests that ended in the last twentieth of the scenario, or in all the time so far if there are none.
struct RecentRequests {
  RunIndex::Bin ended;
  std::string when;
  std::uint32_t failed() const { return ended.fail + ended.unknown; }
  std::uint32_t all() const { return ended.ok + failed(); }
};

RecentRequests recent_requests(const RunIndex& index, Time now, Time end) {
  const Duration window = tick_step(std::max(end, now), 20);
  const auto since = [&](Time from, std::string when) {
    RecentRequests recent{{}, std::move(when)};
    const auto last = std::min(static_cast<std::size_t>(now / index.bin_width()), index.bins().size() - 1);
    for (auto i = static_cast<std::size_t>(from / index.bin_width()); i <= last; ++i)
      recent.ended.merge(index.bins()[i]);
    return recent;
  };
  if (now > window && (served(index, now - window, now).ok > 0 || served(index, now - window, now).bad > 0))
    return since(now - window, trf("in the last {}", short_duration(window)));
  return since(Time{}, tr("so far"));
}

/// To two digits, so that it can be read while time runs.
std::string typical_latency(const RecentRequests& recent) {
  const std::int64_t median = recent.ended.latency.quantile_ppm(500'000);
  std::int64_t unit = 1;
  while (median / unit >= 100) unit *= 10;
  return short_duration(Duration{(median + unit / 2) / unit * unit});
}

/// REQUIRES: a request has ended.
Headline service_headline(const RecentRequests& recent, bool is_slow) {
  constexpr std::uint32_t kMostCounted = 50;
  if (recent.failed() == 0 && is_slow)
    return {Tone::waiting, trf("Users are served slowly, typically in {}.", typical_latency(recent))};
  if (recent.failed() == 0) return {Tone::good, trf("Users are served, typically in {}.", typical_latency(recent))};
  if (recent.ended.ok == 0) return {Tone::waiting, trf("Every request of users has failed {}.", recent.when)};
  const std::string share = recent.all() <= kMostCounted ? trf("{} of {}", recent.failed(), recent.all())
                                                         : trf("{} of", percent_of(recent.failed(), recent.all()));
  return {Tone::waiting, trf("{} requests have failed {}.", share, recent.when)};
}

/// A period of errors or slowness is described by its last requests, since its totals include what is still to come.
Headline trouble_headline(const HealthPeriod& period, const RecentRequests& recent, const RunHealth& health,
                          const Timeline& timeline) {
  const RunVerdict told = with_health({}, health, timeline);
  const bool is_slow = period.kind == HealthPeriod::kSlow;
  if (is_slow ? recent.all() == 0 : period.kind != HealthPeriod::kErrors || recent.failed() == 0)
    return {told.tone, std::string(trimmed(told.sentence))};
  std::string text = service_headline(recent, is_slow).text;
  if (!period.cause.empty()) add_sentence(text, trf("The cause: {}.", period.cause));
  return {told.tone, std::move(text)};
}

/// A broken claim does not say whether users still get answers.
std::string service_despite_claim(const RecentRequests& recent, const HealthAt& health) {
  if (recent.all() == 0) return {};
  if (health.current) return tr("Service is disrupted, and a claim is broken. ");
  return recent.failed() == 0 ? tr("Users get answers, but a claim is broken. ")
                              : tr("Some requests fail, and a claim is broken. ");
}

/// The last command and the last election up to the moment shown.
struct LatestMoments {
  std::optional<KeyMoment> command;
  std::optional<KeyMoment> election;
};

LatestMoments latest_of(const std::vector<KeyMoment>& moments, Time now) {
  LatestMoments latest;
  for (const KeyMoment& moment : moments) {
    if (moment.at > now || moment.kind == KeyMoment::Kind::broken_claim) continue;
    std::optional<KeyMoment>& slot = moment.command ? latest.command : latest.election;
    if (!slot || moment.at >= slot->at) slot = moment;
  }
  return latest;
}

}  // namespace

Headline headline_of(const Timeline& timeline, const Scenario& scenario, const RunIndex& index,
                     const RunVerdict& verdict) {
  if (!verdict.health || timeline.recorder().divergence()) return {verdict.tone, verdict.sentence};
  const Time now = timeline.world().now();
  const HealthAt health = health_at(*verdict.health, now);
  const RecentRequests recent = recent_requests(index, now, scenario.until);
  if (!verdict.claim.empty()) return {verdict.tone, service_despite_claim(recent, health) + verdict.sentence};
  const std::vector<KeyMoment> moments = key_moments(timeline, scenario, index, verdict);
  const LatestMoments latest = latest_of(moments, now);
  const std::string faults = standing_faults(timeline.world());
  const bool is_doubtful = verdict.tone == Tone::waiting || verdict.tone == Tone::bad;
  const Served since_fault = served(index, latest.command ? latest.command->at + index.bin_width() : Time{}, now);

  Headline line;
  if (health.current)
    line = trouble_headline(*health.current, recent, *verdict.health, timeline);
  else if (recent.all() == 0 && verdict.health->clients.empty())
    line = {verdict.tone, is_doubtful ? "" : verdict.sentence};
  else if (recent.all() == 0)
    line = {Tone::plain, tr("No user has an answer yet.")};
  else if (latest.command && !faults.empty() && since_fault.ok + since_fault.bad == 0)
    line = {Tone::plain, tr("No request has ended since the last fault.")};
  else
    line = service_headline(recent, false);

  const bool suffers = line.tone == Tone::waiting || line.tone == Tone::bad;
  add_sentence(line.text, faults);
  // Trouble can outlast the fault that began it. A period begins with the last good request, so a little before that fault.
  const Time began = health.current ? std::min(now, health.current->from + scenario.until / 100) : now;
  if (const auto trigger = latest_of(moments, began).command;
      trigger && faults.empty() && suffers && !line.text.empty())
    add_sentence(line.text, trf("At {}, {}.", short_duration(trigger->at), tell(timeline, *trigger)));
  if (latest.election && latest.command && latest.election->at >= latest.command->at && !faults.empty())
    add_sentence(line.text, trf("{} was elected {} later.", node_name(timeline.world(), latest.election->elected),
                                short_duration(latest.election->at - latest.command->at)));
  if (health.current || !is_doubtful) return line;
  add_sentence(line.text, health.past ? trf("Earlier, {}.", period_text(*health.past)) : verdict.sentence);
  line.tone = verdict.tone;
  return line;
}

}  // namespace netsplit
