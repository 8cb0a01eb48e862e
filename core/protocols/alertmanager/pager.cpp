#include "core/protocols/alertmanager/pager.h"

#include <algorithm>
#include <array>

#include "core/protocols/alertmanager/events.h"
#include "core/protocols/parts/monitoring/monitoring.h"

namespace netsplit::alertmanager {
namespace {

constexpr Label kPagedNote{"paged"};
constexpr Label kResolvedNote{"page resolved"};

/// Servers may disagree on when a firing began. It is a later one if it began after the known one was last seen.
bool is_same_firing(const Pager::Firing& firing, const FlushedAlert& alert) {
  return alert.starts <= (firing.resolved ? firing.starts : std::max(firing.starts, firing.seen));
}

/// Returns whether this is news.
bool learn(Pager::Firings& firings, const FlushedAlert& alert, Time flushed) {
  const auto [at, is_first] = firings.try_emplace(alert.labels);
  Pager::Firing& firing = at->second;
  if (is_first || !is_same_firing(firing, alert)) {
    firing = {alert.starts, flushed, alert.resolved};
    return true;
  }
  // An alert that ran out while Prometheus was cut off can come back with its old start.
  const bool changes = alert.resolved != firing.resolved && (alert.resolved || flushed > firing.seen);
  if (changes) firing.resolved = alert.resolved;
  firing.starts = std::max(firing.starts, alert.starts);
  firing.seen = std::max(firing.seen, flushed);
  return changes;
}

}  // namespace

void PagerConfig::options(Options& o) {
  o.text("receivers", receivers, 1000,
         "The receivers whose notifications reach this person, separated by commas; all when left out.");
}

bool Pager::receive(NodeId from, const Value& message, Outbox& out) {
  return match(message, [&](const Notification& m) {
    out.send(from, Acknowledgement{m.id});
    Thread& thread = threads[m.group];
    if (std::exchange(thread.last_ids[from], m.id) == m.id) return;
    out.emit(NotificationTaken{m.id});
    read(m, thread, out);
  });
}

void Pager::read(const Notification& notification, Thread& thread, Outbox& out) {
  bool fires = false;
  bool has_news = false;
  const std::uint64_t resolved_before = resolved;
  for (const FlushedAlert& alert : notification.alerts) {
    fires = fires || !alert.resolved;
    has_news = learn(thread.firings, alert, notification.flushed) || has_news;
    const bool is_new = learn(known, alert, notification.flushed);
    if (alert.resolved && is_new) ++resolved;
    out.emit(AlertEvent{alert.resolved ? AlertEvent::Kind::page_resolved : AlertEvent::Kind::paged, alert.labels,
                        notification.receiver, !is_new});
  }
  if (resolved > resolved_before) out.note(kResolvedNote, resolved - resolved_before);
  if (!fires) return;
  out.note(kPagedNote, ++pages);
  if (has_news || out.elapsed() - thread.paged_at >= notification.repeat_interval)
    thread.paged_at = out.elapsed();
  else
    ++duplicates;
}

bool Pager::knows(const FlushedAlert& alert) const {
  const auto found = known.find(alert.labels);
  return found != known.end() && is_same_firing(found->second, alert);
}

void Pager::describe(Describer& d) const {
  const bool is_paged = std::any_of(known.begin(), known.end(), [](const auto& k) { return !k.second.resolved; });
  d.standing(is_paged ? "paged" : "on call", is_paged ? Tone::active : Tone::plain);
  d.number("pages", as_number(pages));
  d.number("duplicate pages", as_number(duplicates));
  d.number("resolved", as_number(resolved));
  if (d.fields_only()) return;
  static constexpr std::array<std::string_view, 2> kColumns{"alert", "last heard"};
  d.table("alerts", kColumns);
  for (const auto& [labels, firing] : known)
    d.row(std::array<std::string, 2>{promql::to_string(labels), firing.resolved ? "resolved" : "firing"},
          firing.resolved ? Tone::plain : Tone::active);
}

}  // namespace netsplit::alertmanager
