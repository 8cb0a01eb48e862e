#include "core/protocols/kubernetes/etcd/table_facts.h"

#include <fmt/format.h>

#include <utility>

#include "core/protocols/kubernetes/etcd/etcd.h"
#include "core/protocols/kubernetes/objects/pod.h"

// The pods that have no node, with the scheduler's reason.
namespace netsplit::kubernetes {
namespace {

constexpr std::size_t kPendingPodsShown = 3;

/// "1 untolerated taint, 2 Insufficient cpu" of "0/3 nodes are available: 1 node(s) had untolerated taint {a: b}, 2 Insufficient cpu."
std::string short_reason(const std::string& message) {
  const std::size_t colon = message.find(": ");
  std::string reason = colon == std::string::npos ? message : message.substr(colon + 2);
  if (reason.ends_with('.')) reason.pop_back();
  for (const std::string_view filler : {"node(s) had ", "node(s) were ", "node(s) "})
    for (std::size_t at = reason.find(filler); at != std::string::npos; at = reason.find(filler))
      reason.erase(at, filler.size());
  for (std::size_t at = reason.find(" {"); at != std::string::npos; at = reason.find(" {"))
    reason.erase(at, std::min(reason.find('}', at), reason.size()) + 1 - at);
  return reason;
}

}  // namespace

void read_tables(const World& world, std::vector<facts::Table>& all) {
  const Etcd* newest = nullptr;
  for (std::size_t i = 0; i < world.nodes(); ++i)
    if (const auto* etcd = present_role<Etcd>(world, i);
        etcd && (!newest || etcd->store.revision > newest->store.revision))
      newest = etcd;
  if (!newest) return;
  const std::int64_t pending = newest->pod_counts.value.unscheduled;
  facts::Table& table = all.emplace_back();
  table.title = fmt::format("Pods without a node: {}", pending);
  if (pending == 0) {
    table.rows.push_back({{{"No pod is waiting"}}});
    return;
  }
  bool refused = false;
  for (const auto& [key, pod] : newest->store.all(Kind::pod)) {
    if (!pod->node.empty() || !is_active(*pod)) continue;
    const std::string message = pod_status(*pod).message.substr(0, pod_status(*pod).message.find(" preemption:"));
    table.rows.push_back(
        {{{key.name}, {"Pending", Tone::waiting}, {message.empty() ? "not tried yet" : short_reason(message)}}});
    if (!message.empty() && !std::exchange(refused, true))
      table.note = facts::Table::Text{"The scheduler says: " + message};
    if (table.rows.size() == kPendingPodsShown) break;
  }
  // Every pod is without a node for a moment, which is no reason to take room from the stage.
  if (refused) table.room = table.rows.size();
}

}  // namespace netsplit::kubernetes
