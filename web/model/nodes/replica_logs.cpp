#include "web/model/nodes/replica_logs.h"

#include <algorithm>
#include <utility>

#include "core/timeline/description.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

std::uint64_t end_of_snapshot(const Described& role) {
  const Described* snapshot = role.find("snapshot");
  const Described* last = snapshot ? snapshot->find("last index") : nullptr;
  return last && last->number ? static_cast<std::uint64_t>(*last->number) : 0;
}

}  // namespace

ReplicaLogs replica_logs_of(const World& world) {
  if (world.nodes() > ReplicaLogs::kMostNodes) return {};
  ReplicaLogs logs;
  for (std::size_t i = 0; i < world.nodes(); ++i) {
    const NodeId node = node_id(i);
    if (world.state(node) == HostState::absent) continue;
    if (!logs.copies.empty() && world.host(node).role_name != world.host(logs.copies.front().node).role_name) continue;
    Described role = describe_node(world, node).role;
    const auto is_log = [](const Described& item) { return item.kind == Described::Kind::log; };
    const auto log = std::find_if(role.children.begin(), role.children.end(), is_log);
    if (log == role.children.end()) continue;
    const bool down = is_off(world.state(node));
    const bool lost = down && !world.durable(node);
    if (lost) log->log.clear();
    // Values are padded with dots to their configured size.
    for (Cell& entry : log->log) entry.text.erase(entry.text.find_last_not_of('.') + 1);
    if (!log->log.empty()) logs.last = std::max(logs.last, log->log.back().position);
    const std::uint64_t snapshot = lost ? 0 : end_of_snapshot(role);
    const std::string without_entries = lost           ? tr("lost in the crash")
                                        : snapshot > 0 ? trf("in a snapshot up to {}", snapshot)
                                                       : tr("empty");
    logs.copies.push_back({node, world.host(node).name, down, std::move(log->log), without_entries, snapshot});
    for (const std::string_view name : {"epoch", "view", "term"})
      if (role.find(name)) logs.group_name = name;
  }
  return logs.copies.size() > ReplicaLogs::kMostCopies ? ReplicaLogs{} : logs;
}

std::string replica_logs_in_words(const ReplicaLogs& logs) {
  std::string all;
  for (const ReplicaLogs::Copy& copy : logs.copies) {
    if (!all.empty()) all += ' ';
    const std::string name = copy.down ? trf("{} (down)", copy.name) : copy.name;
    all += copy.entries.empty() ? trf("The log of {} is {}.", name, copy.without_entries)
                                : trf("The log of {} ends with {}.", name, copy.entries.back().detail);
    if (copy.snapshot > 0 && !copy.entries.empty()) all += trf(" Its snapshot reaches to entry {}.", copy.snapshot);
  }
  return all;
}

}  // namespace netsplit
