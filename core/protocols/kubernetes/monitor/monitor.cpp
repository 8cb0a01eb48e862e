#include "core/protocols/kubernetes/monitor/monitor.h"

#include <algorithm>
#include <array>

#include "core/protocols/kubernetes/api_server/api_server.h"
#include "core/protocols/kubernetes/claims.h"
#include "core/protocols/kubernetes/controllers/controller_manager.h"
#include "core/protocols/kubernetes/node/worker_node.h"
#include "core/protocols/kubernetes/scheduler/scheduler.h"

namespace netsplit::kubernetes {

std::vector<Monitor> ClusterMonitor::monitors(std::span<const NodeId> group) {
  ClusterMonitor monitor;
  monitor.nodes.resize(index_of(*std::max_element(group.begin(), group.end())) + 1);
  for (const NodeId member : group) monitor.nodes[index_of(member)].belongs = true;
  std::vector<Monitor> all{Monitor::of(std::move(monitor))};
  using Claim = StoreMonitor::Claim;
  for (const Claim claim : {Claim::budgets, Claim::rollouts, Claim::surplus}) {
    StoreMonitor one{.claim = claim, .servers = {group.begin(), group.end()}};
    one.digests.push_back(0);
    all.push_back(Monitor::of(std::move(one)));
  }
  return all;
}

std::span<const Label* const> ClusterMonitor::claims() {
  static constexpr std::array kClaims{&kOnePodForEachIdentity, &kNoLostUpdate, &kCachesTellTheTruth};
  return kClaims;
}

bool ClusterMonitor::joins(NodeId node, const std::vector<NodeId>& servers) {
  bool& belongs = nodes[index_of(node)].belongs;
  return belongs = belongs ||
                   (!servers.empty() && index_of(servers[0]) < nodes.size() && nodes[index_of(servers[0])].belongs);
}

void ClusterMonitor::observe(NodeId changed, const Role& role, Emitted events, Time, std::vector<Finding>& findings) {
  if (index_of(changed) >= nodes.size()) nodes.resize(index_of(changed) + 1);
  const auto check_client = [&](const Client& client) {
    if (!joins(changed, client.connection.config.servers)) return false;
    check_cache(changed, client.cache, client.reflector.filter, findings);
    return true;
  };
  if (const auto* etcd = role.as<Etcd>(); etcd && nodes[index_of(changed)].belongs) {
    for (const Value& event : events) {
      const auto* applied = event.as<ChangeApplied>();
      if (!applied) continue;
      const auto& [purpose, change] = *applied;
      if (!diverged && change.revision != followed + 1) continue;
      if (!diverged) history.record(change);
      followed = change.revision;
      if (purpose.precondition != 0 && change.before && purpose.precondition != change.before->revision)
        findings.push_back({&kNoLostUpdate, change.before->key.text() + " was overwritten at revision " +
                                                std::to_string(change.before->revision) +
                                                " by somebody who had read revision " +
                                                std::to_string(purpose.precondition)});
    }
    const std::size_t before = findings.size();
    check_cache(changed, etcd->store, {kAllKinds}, findings);
    diverged = diverged || findings.size() > before;
  } else if (const auto* server = role.as<ApiServer>()) {
    if (joins(changed, server->config.etcd.servers)) check_cache(changed, server->cache, {kAllKinds}, findings);
  } else if (const auto* node = role.as<WorkerNode>()) {
    if (check_client(node->client)) check_identities(changed, *node, findings);
  } else if (const auto* manager = role.as<ControllerManager>()) {
    check_client(manager->client);
  } else if (const auto* scheduler = role.as<Scheduler>()) {
    check_client(scheduler->client);
  }
}

void ClusterMonitor::hear(const Record& r, Outcome) {
  if ((r.kind == RecordKind::crashed || r.kind == RecordKind::removed) && index_of(r.node) < nodes.size())
    forget_identities(r.node);
}

void ClusterMonitor::check_cache(NodeId node, const Cache& cache, const Filter& filter,
                                 std::vector<Finding>& findings) {
  if (diverged || std::exchange(nodes[index_of(node)].checked, cache.revision) == cache.revision) return;
  if (cache.digest != history.digest_at(filter, cache.revision))
    findings.push_back({&kCachesTellTheTruth, called(node) + " has other objects than the store had at revision " +
                                                  std::to_string(cache.revision)});
}

void ClusterMonitor::forget_identities(NodeId id) {
  nodes[index_of(id)].running_pods_version = 0;
  for (const Ref& pod : std::exchange(nodes[index_of(id)].identities, {})) {
    const auto at = hosts_by_pod.find(pod->key);
    at->second.erase(std::find(at->second.begin(), at->second.end(), id));
    if (at->second.empty()) hosts_by_pod.erase(at);
  }
}

void ClusterMonitor::check_identities(NodeId id, const WorkerNode& node, std::vector<Finding>& findings) {
  NodeState& watched = nodes[index_of(id)];
  if (watched.running_pods_version == node.running_pods_version) return;
  const std::vector<Ref> before = watched.identities;
  forget_identities(id);
  watched.running_pods_version = node.running_pods_version;
  for (const Ref& pod : node.running_pods()) {
    if (pod->owner.uid == 0 || pod->owner.kind != Kind::stateful_set) continue;
    watched.identities.push_back(pod);
    std::vector<NodeId>& hosts = hosts_by_pod[pod->key];
    const bool fresh =
        std::none_of(before.begin(), before.end(), [&](const Ref& known) { return known->uid == pod->uid; });
    if (fresh && !hosts.empty())
      findings.push_back({&kOnePodForEachIdentity, called(id) + " has started " + pod->key.name +
                                                       " while another pod of that name runs on " + called(hosts[0])});
    hosts.push_back(id);
  }
}

}  // namespace netsplit::kubernetes
