#include "core/protocols/own_code/history_monitor.h"

#include <algorithm>

#include "core/protocols/own_code/claims.h"
#include "core/text/plain_text.h"

namespace netsplit::own_code {

void HistoryMonitor::observe(NodeId, const Role&, Emitted events, Time, std::vector<Finding>& findings) {
  for (const Value& event : events) {
    if (event.as<Call>()) calls_.push_back(event);
    if (!event.as<Finished>()) continue;
    has_finished_ = true;
    judgement_ = judge_(observed());
    if (judgement_.answer == checkers::Answer::broken)
      findings.push_back(literal_finding(claim_, one_line(judgement_.why, 800)));
    if (waits()) deadline_ = kForever;
  }
}

void HistoryMonitor::hear(const Record& record, Outcome) {
  const Cluster& cluster = *config_->cluster.value;
  faults_.lost_messages += record.kind == RecordKind::dropped;
  faults_.pauses += record.kind == RecordKind::paused;
  faults_.restarts += record.kind == RecordKind::restarted;
  faults_.partitions += record.kind == RecordKind::command && record.label == &label_of(command::Cut{});
  if (record.kind == RecordKind::sent) {
    messages_ += !has_finished_ && record.node != cluster.clients && record.peer != cluster.clients;
  } else if (record.kind == RecordKind::delivered && config_->workload == Workload::election) {
    for (Downtime& down : downtimes_)
      if (down.to == kForever && down.node == cluster.number_of(record.peer))
        down.late_deliveries.emplace_back(cluster.number_of(record.node), record.time);
  } else if (record.kind == RecordKind::crashed || record.kind == RecordKind::paused) {
    downtimes_.push_back({cluster.number_of(record.node), record.time});
  } else if (record.kind == RecordKind::restarted || record.kind == RecordKind::resumed) {
    for (Downtime& down : downtimes_)
      if (down.node == cluster.number_of(record.node)) down.to = std::min(down.to, record.time);
  }
}

Observed HistoryMonitor::observed() const {
  Observed seen{*config_, {}, messages_, downtimes_, faults_.lost_messages > 0};
  calls_.for_each([&](const Value& call) { seen.calls.push_back(call.as<Call>()); });
  return seen;
}

}  // namespace netsplit::own_code

namespace netsplit {

std::string why_unjudged(const World& world) {
  for (const Monitor& monitor : world.monitors())
    if (const auto* history = monitor.as<own_code::HistoryMonitor>(); history && history->waits())
      return history->judgement().why;
  return {};
}

}  // namespace netsplit
