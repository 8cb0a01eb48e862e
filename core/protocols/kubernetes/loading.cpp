#include "core/protocols/kubernetes/loading.h"

#include "core/protocols/kubernetes/kubectl.h"
#include "core/protocols/kubernetes/worker_node.h"

namespace netsplit::kubernetes {

std::optional<ManifestProblem> complete_roles(std::span<Role> roles, std::span<const HostSpec> hosts, ParseDocuments) {
  std::vector<Image> all;
  for (const Role& role : roles)
    if (const auto* kubectl = role.as<Kubectl>())
      all.insert(all.end(), kubectl->config.images.begin(), kubectl->config.images.end());
  const Images images(std::move(all));
  for (std::size_t i = 0; i < roles.size(); ++i) {
    if (!roles[i].as<WorkerNode>()) continue;
    WorkerNode node = *roles[i].as<WorkerNode>();
    Machine& machine = node.config.machine;
    machine.name = hosts[i].name;
    machine.images = images;
    machine.labels.emplace(kHostnameLabel, hosts[i].name);
    machine.labels.emplace("kubernetes.io/os", "linux");
    machine.labels.emplace("kubernetes.io/arch", "amd64");
    if (!hosts[i].zone.empty()) machine.labels.emplace(kZoneLabel, hosts[i].zone);
    if (!hosts[i].region.empty()) machine.labels.emplace(kRegionLabel, hosts[i].region);
    roles[i] = Role::of(std::move(node));
  }
  return std::nullopt;
}

}  // namespace netsplit::kubernetes
