#include "core/protocols/prometheus/notifier.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/protocols/parts/monitoring/alerting.h"
#include "core/protocols/prometheus/server.h"

namespace netsplit::prometheus {
namespace {

using promql::rules::Alert;

/// An alert that is not there is as good as resolved.
Alert::State state_in(const std::vector<Alert>& alerts, const promql::Labels& labels) {
  const auto at = std::partition_point(alerts.begin(), alerts.end(), [&](const Alert& a) { return a.labels < labels; });
  return at != alerts.end() && at->labels == labels ? at->state : Alert::State::resolved;
}

std::string summary_of(const Alert& alert) {
  const auto at = alert.annotations.find("summary");
  return at == alert.annotations.end() ? std::string() : at->second;
}

}  // namespace

void Notifier::report_changes(const promql::rules::GroupEvaluator& before, const promql::rules::GroupEvaluator& after,
                              Outbox& out) const {
  std::uint64_t pending = 0;
  std::uint64_t firing = 0;
  std::uint64_t resolved = 0;
  for (std::size_t rule = 0; rule < after.group().rules.size(); ++rule) {
    const std::vector<Alert>& earlier = before.state(rule).alerts;
    const std::vector<Alert>& later = after.state(rule).alerts;
    for (const Alert& alert : earlier) {
      if (alert.state == Alert::State::resolved || state_in(later, alert.labels) != Alert::State::resolved) continue;
      resolved += alert.state == Alert::State::firing;
      out.emit(AlertEvent{AlertEvent::Kind::inactive, with_missing_labels(alert.labels, external_labels)});
    }
    for (const Alert& alert : later) {
      const Alert::State was = state_in(earlier, alert.labels);
      if (alert.state == was || alert.state == Alert::State::resolved) continue;
      // Without `for`, an alert becomes pending and fires in one evaluation.
      if (was == Alert::State::resolved)
        out.emit(AlertEvent{AlertEvent::Kind::pending, with_missing_labels(alert.labels, external_labels)});
      if (alert.state == Alert::State::firing)
        out.emit(AlertEvent{AlertEvent::Kind::firing, with_missing_labels(alert.labels, external_labels),
                            summary_of(alert)});
      ++(alert.state == Alert::State::firing ? firing : pending);
    }
  }
  if (pending > 0) out.note(kAlertPending, pending);
  if (firing > 0) out.note(kAlertFiring, firing);
  if (resolved > 0) out.note(kAlertResolved, resolved);
}

void Notifier::send(const promql::rules::GroupEvaluator& group, promql::Millis now, Duration interval,
                    std::span<const NodeId> alertmanagers, Outbox& out) {
  // Three sends in a row may be lost before an Alertmanager takes the alert for resolved.
  const Time valid_until = ms(now) + 4 * std::max(interval, kResendDelay);
  alerting::PostAlerts post;
  for (std::size_t rule = 0; rule < group.group().rules.size(); ++rule)
    for (const Alert& alert : group.state(rule).alerts) {
      if (!alert.fired_at) continue;
      const auto [sent, is_new] = last_sent.try_emplace(alert.labels, now);
      const bool has_changed = alert.resolved_at.value_or(*alert.fired_at) > sent->second;
      if (!is_new && !has_changed && ms(now - sent->second) <= kResendDelay) continue;
      sent->second = now;
      post.alerts.push_back({with_missing_labels(alert.labels, external_labels), summary_of(alert), ms(*alert.fired_at),
                             alert.resolved_at ? ms(*alert.resolved_at) : valid_until});
    }
  std::erase_if(last_sent, [&](const auto& sent) { return now - sent.second > promql::rules::kResolvedRetention; });
  if (post.alerts.empty()) return;
  const Value message = Value::of(std::move(post));
  for (const NodeId node : alertmanagers) out.send(node, message);
}

}  // namespace netsplit::prometheus
