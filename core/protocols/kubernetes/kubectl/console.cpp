#include "core/protocols/kubernetes/kubectl/console.h"

#include <array>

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

constexpr std::array<std::string_view, 6> kUsualLines{"get pods -o wide", "get nodes",    "get deployments",
                                                      "get events",       "get services", "get all -A"};

}  // namespace

constexpr Console kConsole{"kubernetes.node"};
constexpr ConsoleCommands kConsoleCommands{kUsualLines, &answer_line, &change_of_line};

}  // namespace netsplit::kubernetes
