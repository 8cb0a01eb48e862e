#include "core/protocols/kubernetes/kubectl/console.h"

#include <algorithm>
#include <array>

#include "core/protocols/kubernetes/api_server/api_server.h"
#include "core/protocols/kubernetes/cluster_autoscaler/cluster_autoscaler.h"
#include "core/protocols/kubernetes/controllers/controller_manager.h"
#include "core/protocols/kubernetes/etcd/etcd.h"
#include "core/protocols/kubernetes/kubectl/changes.h"
#include "core/protocols/kubernetes/kubectl/queries.h"
#include "core/protocols/kubernetes/network/ingress.h"
#include "core/protocols/kubernetes/node/worker_node.h"
#include "core/protocols/kubernetes/scheduler/scheduler.h"

namespace netsplit::kubernetes {
namespace {

constexpr const char* kNoStore = "found no kubernetes.etcd in this scenario, expected one to read from";

ClusterView cluster_view(std::span<const Role* const> roles, Time now, std::size_t most) {
  ClusterView view{.now = now, .most = most};
  for (const Role* role : roles) {
    if (const auto* etcd = role->as<Etcd>(); etcd && (!view.store || etcd->store.revision > view.store->revision))
      view.store = &etcd->store;
    if (const auto* scheduler = role->as<Scheduler>()) {
      view.events.push_back(&scheduler->events);
      view.attempts.push_back(&scheduler->attempts);
    }
    if (const auto* manager = role->as<ControllerManager>()) view.events.push_back(&manager->events);
    if (const auto* node = role->as<WorkerNode>()) view.events.push_back(&node->events);
    if (const auto* ingress = role->as<Ingress>()) view.events.push_back(&ingress->events);
    if (const auto* autoscaler = role->as<ClusterAutoscaler>()) view.events.push_back(&autoscaler->events);
  }
  return view;
}

Printout answer_line(std::string_view line, std::span<const Role* const> roles, Time now, std::size_t most) {
  if (auto change = read_change(line)) return output_of_change(*std::move(change), roles);
  const ClusterView view = cluster_view(roles, now, most);
  return view.store ? answer_query(line, view) : Printout{{}, kNoStore};
}

std::optional<ConsoleChange> change_of_line(std::string_view line, std::span<const Role* const> roles, Time now) {
  auto change = read_change(line);
  if (!change) return std::nullopt;
  const ClusterView view = cluster_view(roles, now, 0);
  return view.store ? request_of_change(*std::move(change), roles, view) : ConsoleChange{.error = kNoStore};
}

/// The name of the pod's Deployment or CronJob, derived from the pod alone.
std::string owner_name_of(const Object& pod) {
  if (pod.owner.uid == 0) return pod.key.name;
  const std::string& owner = pod.owner.name;
  const std::size_t dash = owner.rfind('-');
  const bool numbered = pod.owner.kind == Kind::job && owner.find_last_not_of("0123456789") == dash;
  return numbered || pod.labels->contains(kTemplateHashLabel) ? owner.substr(0, dash) : owner;
}

Tenancy tenancy_of(const Role& machine, Time elapsed) {
  const auto* node = machine.as<WorkerNode>();
  if (!node) return {};
  const auto amounts = [](const Resources& r) { return Tenancy::Amounts{r.cpu, r.memory}; };
  Tenancy all{amounts(node->config.machine.allocatable), {}};
  for (const PodView& view : node->pod_views(elapsed)) {
    const auto& containers = pod_spec(*view.pod).containers;
    all.tenants.push_back({view.pod->key.name, owner_name_of(*view.pod), containers.empty() ? "" : containers[0].image,
                           view.state, view.tone, view.state == "Terminating", amounts(view.requests),
                           amounts(view.use), describe_line(view.pod->key)});
  }
  return all;
}

LoopPart loop_part_of(const Value& message) {
  const auto unless_lease = [](const Key& key, LoopPart part) {
    return key.kind == Kind::lease ? LoopPart::upkeep : part;
  };
  if (const auto* events = message.as<WatchEvents>())
    return changes_non_lease(events->changes) ? LoopPart::watch : LoopPart::upkeep;
  if (const auto* request = message.as<Request>())
    return unless_lease(request->object->key, request->verb == Verb::get ? LoopPart::read : LoopPart::write);
  if (const auto* response = message.as<Response>()) return unless_lease(response->object->key, LoopPart::read);
  if (const auto* txn = message.as<Txn>()) return writes_non_lease(*txn) ? LoopPart::write : LoopPart::upkeep;
  if (const auto* result = message.as<TxnResult>())
    return result->objects.empty() ? LoopPart::upkeep : unless_lease(result->objects[0]->key, LoopPart::read);
  if (const auto* proposal = message.as<Proposal>()) return loop_part_of(proposal->request);
  if (const auto* append = message.as<raft::AppendEntries>()) {
    const auto writes = [](const raft::Entry& e) { return loop_part_of(e.command) == LoopPart::write; };
    return std::any_of(append->entries.begin(), append->entries.end(), writes) ? LoopPart::write : LoopPart::upkeep;
  }
  if (message.as<Ping>() || message.as<raft::AppendReply>()) return LoopPart::upkeep;
  return message.as<List>() || message.as<Listed>() || message.as<Watch>() ? LoopPart::read : LoopPart::other;
}

std::vector<Contact> contacts_of(const Role& role) {
  const auto* etcd = role.as<Etcd>();
  const auto* api = role.as<ApiServer>();
  std::vector<Contact> all;
  if (etcd || api)
    for (const auto& [client, last] : (etcd ? etcd->watchers : api->watchers).contacts.value)
      all.push_back({client, last.told, last.wrote});
  return all;
}

constexpr std::array<std::string_view, 6> kUsualLines{"get pods -o wide", "get nodes",    "get deployments",
                                                      "get events",       "get services", "get all -A"};

}  // namespace

constexpr Console kConsole{"kubernetes.node", &tenancy_of, &loop_part_of, &contacts_of};
constexpr ConsoleCommands kConsoleCommands{kUsualLines, &answer_line, &change_of_line};

}  // namespace netsplit::kubernetes
