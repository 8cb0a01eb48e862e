// The notification pipeline, stage by stage.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <limits>

#include "core/protocols/alertmanager/events.h"
#include "core/protocols/alertmanager/server.h"
#include "core/text/plain_text.h"

namespace netsplit::alertmanager {
namespace {

constexpr Label kNotificationFailed{"notification failed"};

constexpr Duration kShortestFlushTimeout = 10s;
constexpr Duration kAnswerTimeout = 1s;
constexpr Duration kFirstBackoff = 500ms;
constexpr Duration kLongestBackoff = 60s;
constexpr Duration kLogRetention = 120h;

LogEntry log_entry_of(const Flush& flush) {
  LogEntry entry;
  for (const FlushedAlert& alert : flush.alerts)
    (alert.resolved ? entry.resolved : entry.firing).push_back(alert.labels.hash());
  std::sort(entry.firing.begin(), entry.firing.end());
  std::sort(entry.resolved.begin(), entry.resolved.end());
  entry.at = flush.began;
  return entry;
}

bool needs_update(const std::optional<LogEntry>& last, const LogEntry& now, bool send_resolved, Duration repeat) {
  const auto has_all = [](const auto& known, const auto& alerts) {
    return std::includes(known.begin(), known.end(), alerts.begin(), alerts.end());
  };
  if (!last) return !now.firing.empty();
  if (!has_all(last->firing, now.firing)) return true;
  if (now.firing.empty()) return !last->firing.empty();
  if (send_resolved && !has_all(last->resolved, now.resolved)) return true;
  return last->at < now.at - repeat;
}

const promql::Labels* find_inhibitor(const Server& server, const promql::Labels& labels, Time now) {
  for (const InhibitRule& rule : server.config.routing->inhibit_rules) {
    if (!rule.target.match(labels)) continue;
    for (const auto& [source, alert] : server.alerts)
      if (alert.ends > now && rule.inhibits(source, labels)) return &source;
  }
  return nullptr;
}

const std::string* find_silence(const Server& server, const promql::Labels& labels, Time now) {
  for (const auto& [name, silence] : server.disk.silences)
    if (silence.is_active(now) && silence.matchers.match(labels)) return &name;
  return nullptr;
}

/// Empty if one of the alert's routes leads to a person.
std::string why_nobody_is_paged(const ServerConfig& config, const promql::Labels& labels) {
  const std::vector<std::size_t> routes = config.routing->match(labels);
  if (std::any_of(routes.begin(), routes.end(), [&](std::size_t route) { return !config.pagers_of(route).empty(); }))
    return {};
  const Receiver& receiver = config.routing->receiver_of(routes.front());
  return fmt::format("it is routed to the receiver {}, {}", in_quotes(receiver.name),
                     receiver.integrations.empty() ? "which has no integration" : "for which nobody is on call");
}

}  // namespace

void Server::on_group_timer(Timer timer, Outbox& out) {
  const auto found = groups.find(timer.key);
  if (found == groups.end()) return;
  Group& group = found->second;
  if (timer.is(kFlushTimer)) {
    group.overdue = group.flush.has_value();
    if (!group.overdue) begin_flush(group, out);
    return;
  }
  if (!group.flush) return;
  const Flush& flush = *group.flush;
  if (timer.is(kPeerWaitTimer) && flush.stage == Flush::Stage::waiting_for_peers) return notify(group, out);
  if (!timer.is(kRetryTimer) || flush.stage != Flush::Stage::sending) return;
  // The timer may be one that fired for the flush before, on a machine that was busy.
  if (out.elapsed() < flush.retry_at) return out.arm(timer, flush.retry_at - out.elapsed());
  if (out.elapsed() < flush.deadline) return send_notifications(group, out);
  end_flush(group, out);
}

void Server::begin_flush(Group& group, Outbox& out) {
  out.arm({kFlushTimer, group.id}, config.routing->routes[group.route].options.group_interval);
  Flush& flush = group.flush.emplace(Flush{});
  flush.began = out.now();
  for (const promql::Labels& labels : group.alerts) {
    const Alert& alert = alerts.at(labels);
    flush.alerts.push_back({labels, alert.starts, alert.ends <= out.now()});
    if (flush.alerts.back().resolved) flush.resolved.push_back(labels);
  }
  if (settled) wait_for_peers(group, out);
}

bool Server::is_muted(const promql::Labels& labels, Outbox& out) {
  const Time now = out.now();
  const auto* inhibitor = config.mutation == Mutation::skip_inhibition ? nullptr : find_inhibitor(*this, labels, now);
  const auto* silence = config.mutation == Mutation::skip_silences ? nullptr : find_silence(*this, labels, now);
  std::string why = inhibitor ? "it is inhibited by the alert " + in_quotes(inhibitor->get("alertname"))
                    : silence ? "it is silenced by " + one_line(*silence, 100)
                              : why_nobody_is_paged(config, labels);
  Alert& alert = alerts.at(labels);
  if (alert.ends > now && !why.empty() && why != alert.muted) {
    out.emit(AlertEvent{.kind = AlertEvent::Kind::muted,
                        .labels = labels,
                        .detail = why,
                        .inhibitor = std::string(inhibitor ? inhibitor->get("alertname") : "")});
    if (inhibitor || silence) out.note(inhibitor ? kInhibitedNote : kSilencedNote);
  }
  alert.muted = std::move(why);
  return inhibitor || silence;
}

void Server::wait_for_peers(Group& group, Outbox& out) {
  Flush& flush = *group.flush;
  std::erase_if(flush.alerts, [&](const FlushedAlert& alert) { return is_muted(alert.labels, out); });
  out.emit(AlertsPassed{group.id, flush.alerts, out.now(), out.elapsed()});
  if (flush.alerts.empty() || config.pagers_of(group.route).empty()) return end_flush(group, out);
  flush.stage = Flush::Stage::waiting_for_peers;
  const Duration wait = config.peer_timeout * static_cast<std::int64_t>(position);
  const Duration interval = config.routing->routes[group.route].options.group_interval;
  flush.deadline = out.elapsed() + wait + std::max(interval, kShortestFlushTimeout);
  if (wait == Duration::zero()) return notify(group, out);
  out.arm({kPeerWaitTimer, group.id}, wait);
}

void Server::notify(Group& group, Outbox& out) {
  Flush& flush = *group.flush;
  const Route& route = config.routing->routes[group.route];
  const Receiver& receiver = config.routing->receiver_of(group.route);
  const Duration repeat = route.options.repeat_interval;
  const LogEntry current = log_entry_of(flush);
  std::vector<FlushedAlert> told = flush.alerts;
  if (!receiver.sends_resolved()) std::erase_if(told, [](const FlushedAlert& alert) { return alert.resolved; });
  for (const NodeId pager : config.pagers_of(group.route)) {
    const std::uint64_t key =
        hash_of(std::array<std::uint64_t, 4>{route.key, group.labels.hash(), fnv1a(receiver.name), index_of(pager)});
    const auto logged = disk.log.find(key);
    const std::optional<LogEntry> last = logged == disk.log.end() ? std::nullopt : std::optional(logged->second);
    const bool forgets = config.mutation == Mutation::skip_notification_log;
    if (!needs_update(forgets ? std::nullopt : last, current, receiver.sends_resolved(), repeat)) continue;
    const std::uint64_t id = out.pick(std::numeric_limits<std::uint64_t>::max());
    Notification notification{id, key, receiver.name, told, flush.began, repeat};
    // An end that the receiver doesn't want to hear of is still logged, so that the next firing counts as new.
    if (told.empty() || config.mutation == Mutation::log_before_delivery) log_notification(group, notification, out);
    if (told.empty()) continue;
    out.emit(NotificationMade{notification, last});
    unacknowledged[id] = group.id;
    flush.deliveries.push_back({pager, std::move(notification)});
  }
  if (flush.deliveries.empty()) return end_flush(group, out);
  flush.stage = Flush::Stage::sending;
  flush.backoff = kFirstBackoff;
  send_notifications(group, out);
}

void Server::send_notifications(Group& group, Outbox& out) {
  Flush& flush = *group.flush;
  for (const Delivery& delivery : flush.deliveries) out.send(delivery.pager, delivery.notification);
  const Duration jitter(static_cast<std::int64_t>(out.pick(static_cast<std::uint64_t>(flush.backoff.count()))));
  const Time answer_by = out.elapsed() + kAnswerTimeout;
  flush.retry_at = std::max(answer_by, std::min(flush.deadline, answer_by + flush.backoff / 2 + jitter));
  flush.backoff = std::min(flush.backoff * 3 / 2, kLongestBackoff);
  out.arm({kRetryTimer, group.id}, flush.retry_at - out.elapsed());
}

void Server::on_acknowledgement(std::uint64_t id, Outbox& out) {
  const auto waiting = unacknowledged.extract(id);
  if (!waiting) return;
  Group& group = groups.at(waiting.mapped());
  std::vector<Delivery>& deliveries = group.flush->deliveries;
  const auto done =
      std::find_if(deliveries.begin(), deliveries.end(), [&](const Delivery& d) { return d.notification.id == id; });
  ++sent;
  log_notification(group, done->notification, out);
  deliveries.erase(done);
  if (!deliveries.empty()) return;
  out.cancel({kRetryTimer, group.id});
  end_flush(group, out);
}

void Server::log_notification(const Group& group, const Notification& notification, Outbox& out) {
  LogEntry entry = log_entry_of(*group.flush);
  entry.at = out.now();
  entry.expires = entry.at + std::min(2 * notification.repeat_interval, kLogRetention);
  if (!notification.alerts.empty()) out.emit(NotificationLogged{notification.id});
  publish({{{notification.group, entry}}, {}}, out);
}

/// May erase the group.
void Server::end_flush(Group& group, Outbox& out) {
  const Flush flush = *std::exchange(group.flush, std::nullopt);
  for (const Delivery& delivery : flush.deliveries) {
    unacknowledged.erase(delivery.notification.id);
    out.note(kNotificationFailed, ++failed);
  }
  for (const promql::Labels& labels : flush.resolved) {
    const auto alert = alerts.find(labels);
    if (!flush.deliveries.empty() || alert->second.ends > out.now()) continue;
    group.alerts.erase(labels);
    if (--alert->second.groups == 0) alerts.erase(alert);
  }
  if (!group.alerts.empty()) {
    if (std::exchange(group.overdue, false)) begin_flush(group, out);
    return;
  }
  const std::uint32_t id = group.id;
  out.cancel({kFlushTimer, id});
  group_ids.erase({group.route, group.labels});
  groups.erase(id);
}

}  // namespace netsplit::alertmanager
