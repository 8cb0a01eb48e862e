#include "core/protocols/alertmanager/server.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "core/promql/notation.h"
#include "core/protocols/alertmanager/config_file.h"
#include "core/protocols/alertmanager/events.h"
#include "core/protocols/alertmanager/mutations.h"
#include "core/text/plain_text.h"

namespace netsplit::alertmanager {
namespace {

constexpr Label kRequestRefused{"alertmanager request refused"};

}  // namespace

void PlannedSilence::options(Options& o) {
  o.text("name", name, 100, "Its name, by which it can be expired; its matchers when left out.");
  o.text("matchers", matchers, 1000,
         "The alerts that it mutes, such as `alertname=\"HighLatency\", job=~\"api|web\"`.");
  o.duration("from", from, {}, kLongest, "When it begins.");
  o.duration("until", until, {}, kLongest, "When it ends.");
}

void ServerConfig::options(Options& o) {
  o.text(kFileOption, file, kLongestConfigFile,
         "The text of alertmanager.yml. Without it, the next four options make one route to the receiver `default`.");
  o.text("group_by", group_by, 1000,
         "Alerts that agree on these labels share a notification. Names are separated by commas; `...` means all.");
  o.duration("group_wait", group_wait, {}, kLongest, "How long a new group waits for more alerts before it notifies.");
  o.duration("group_interval", group_interval, ms(1), kLongest,
             "How often a group is checked after that, for alerts that are new or resolved.");
  o.duration("repeat_interval", repeat_interval, ms(1), kLongest,
             "How long before a notification is repeated although nothing has changed.");
  o.list("silences", silences, 100, "Silences that exist when the run begins.");
  o.nodes("pagers", pagers, "The people whom it notifies; all of them when left out.");
  o.nodes("members", members, "The servers of its cluster, in the order of their positions; all when left out.");
  o.duration("peer_timeout", peer_timeout, {}, 1h,
             "How long it waits for each live member ahead of it to send a notification first.");
  offer_mutations(o, mutation, kServerMutations);
}

void Server::start(Outbox& out) {
  for (const PlannedSilence& planned : config.silences)
    disk.silences.try_emplace(planned.name, Silence{planned.parsed, planned.from, planned.until});
  started = true;
  join_cluster(out);
}

bool Server::receive(NodeId from, const Value& message, Outbox& out) {
  return match(
      message,
      [&](const alerting::PostAlerts& m) {
        for (const alerting::PostedAlert& alert : m.alerts) put_alert(alert, out);
      },
      [&](const Acknowledgement& m) { on_acknowledgement(m.id, out); },
      [&](const Gossip& m) { on_gossip(from, m, out); }, [&](const AddAlert& m) { add_alert(m, out); },
      [&](const AddSilence& m) { add_silence(m, out); }, [&](const ExpireSilence& m) { expire_silence(m, out); });
}

void Server::timeout(Timer timer, Outbox& out) {
  if (!on_cluster_timer(timer, out)) on_group_timer(timer, out);
}

void Server::put_alert(const alerting::PostedAlert& posted, Outbox& out) {
  const Time now = out.now();
  const bool has_own_end = posted.ends != Time{};
  Time starts = posted.starts;
  Time ends = has_own_end ? posted.ends : now + config.routing->resolve_timeout;
  const auto [at, is_new] = alerts.try_emplace(posted.labels);
  Alert& alert = at->second;
  const auto is_within = [&](Time t) { return alert.starts < t && t < alert.ends; };
  // Two reports that overlap are one firing, as when two Prometheus servers evaluate the same rule.
  if (!is_new && (is_within(starts) || is_within(ends))) {
    starts = std::min(starts, alert.starts);
    if (ends <= now ? alert.ends <= now : alert.has_own_end) ends = std::max(ends, alert.ends);
  }
  if (starts != alert.starts) alert.muted.clear();
  alert.starts = starts;
  alert.ends = ends;
  alert.has_own_end = has_own_end;
  for (const std::size_t route : config.routing->match(posted.labels)) add_to_group(route, posted.labels, out);
}

void Server::add_to_group(std::size_t route, const promql::Labels& labels, Outbox& out) {
  const RouteOptions& options = config.routing->routes[route].options;
  Alert& alert = alerts.at(labels);
  const auto [at, is_new] = group_ids.try_emplace({route, options.group_of(labels)}, last_group_id + 1);
  Group& group = groups[at->second];
  if (group.alerts.insert(labels).second) ++alert.groups;
  if (!is_new) return;
  group.id = ++last_group_id;
  group.route = route;
  group.labels = at->first.second;
  const Duration age = out.now() - alert.starts;
  const bool at_once = age > options.group_wait || config.mutation == Mutation::skip_group_wait;
  out.arm({kFlushTimer, group.id}, at_once ? Duration::zero() : options.group_wait);
  out.emit(GroupCreated{group.id, route, age, out.elapsed()});
}

void Server::add_alert(const AddAlert& request, Outbox& out) {
  const auto parsed =
      promql::parse_labels(request.labels.starts_with('{') ? request.labels : '{' + request.labels + '}');
  const auto* labels = std::get_if<promql::Labels>(&parsed);
  if (!labels || labels->empty())
    return refuse_request(
        fmt::format(R"(found {}, expected labels such as alertname="DiskFull")", in_quotes(request.labels)), out);
  refusal.clear();
  put_alert({*labels, {}, out.now(), request.duration > Duration::zero() ? out.now() + request.duration : Time{}}, out);
}

void Server::add_silence(const AddSilence& request, Outbox& out) {
  Silence silence{{}, out.now(), out.now() + request.duration, out.now()};
  if (auto problem = read_silence_matchers(request.matchers, silence.matchers))
    return refuse_request(*std::move(problem), out);
  refusal.clear();
  // A change must win over the version that it replaces, also if that came from a clock which is ahead.
  if (const auto old = disk.silences.find(request.name); old != disk.silences.end())
    silence.updated = std::max(silence.updated, old->second.updated + Duration{1});
  publish({{}, {{request.name, silence}}}, out);
}

void Server::expire_silence(const ExpireSilence& request, Outbox& out) {
  const auto found = disk.silences.find(request.name);
  if (found == disk.silences.end())
    return refuse_request(fmt::format("found {}, expected the name of a silence", in_quotes(request.name)), out);
  refusal.clear();
  Silence silence = found->second;
  silence.ends = std::min(silence.ends, out.now());
  silence.updated = std::max(out.now(), silence.updated + Duration{1});
  publish({{}, {{request.name, silence}}}, out);
}

void Server::refuse_request(std::string why, Outbox& out) {
  refusal = std::move(why);
  out.note(kRequestRefused);
}

void Server::describe(Describer& d) const {
  if (started && !settled)
    d.standing("settling", Tone::waiting);
  else if (!unacknowledged.empty())
    d.standing("notifying", Tone::active);
  else
    d.standing(alerts.empty() ? "quiet" : "has alerts", alerts.empty() ? Tone::plain : Tone::waiting);
  d.number("alerts", as_number(alerts.size()));
  d.number("groups", as_number(groups.size()));
  d.number("notifications", as_number(sent));
  d.number("failed notifications", as_number(failed), {}, failed > 0 ? Tone::bad : Tone::plain);
  if (config.members.size() > 1) {
    d.number("position", as_number(position));
    d.number("live peers", as_number(peers.size()));
  }
  if (!refusal.empty()) d.text("refused request", refusal, Tone::bad);
  if (d.fields_only()) return;
  static constexpr std::array<std::string_view, 4> kAlertColumns{"alert", "receiver", "since", "muted"};
  d.table("alerts by group", kAlertColumns);
  for (const auto& [id, group] : groups)
    for (const promql::Labels& labels : group.alerts) {
      const Alert& alert = alerts.at(labels);
      d.row(std::array{promql::to_string(labels), config.routing->receiver_of(group.route).name,
                       format_duration(alert.starts), alert.muted});
    }
  static constexpr std::array<std::string_view, 4> kSilenceColumns{"name", "matchers", "from", "until"};
  d.table("silences", kSilenceColumns);
  for (const auto& [name, silence] : disk.silences)
    d.row(std::array{name, silence.matchers.text(), format_duration(silence.starts), format_duration(silence.ends)});
}

}  // namespace netsplit::alertmanager
