#include "core/protocols/kubernetes/manifests/loading.h"

#include <set>

#include "core/protocols/kubernetes/cluster_autoscaler/cluster_autoscaler.h"
#include "core/protocols/kubernetes/kubectl/kubectl.h"
#include "core/protocols/kubernetes/manifests/cross_checks.h"
#include "core/protocols/kubernetes/manifests/manifest_objects.h"
#include "core/protocols/kubernetes/manifests/policy_checks.h"
#include "core/protocols/kubernetes/manifests/storage.h"
#include "core/protocols/kubernetes/network/ingress.h"
#include "core/protocols/kubernetes/node/worker_node.h"
#include "core/protocols/kubernetes/objects/workloads.h"
#include "core/protocols/parts/service/binding.h"

namespace netsplit::kubernetes {
namespace {

/// The kubelet and the cloud's node controller still set each of these labels under its old name, too.
constexpr std::pair<std::string_view, std::string_view> kDeprecatedNodeLabels[] = {
    {"kubernetes.io/os", "beta.kubernetes.io/os"},
    {"kubernetes.io/arch", "beta.kubernetes.io/arch"},
    {kZoneLabel, "failure-domain.beta.kubernetes.io/zone"},
    {kRegionLabel, "failure-domain.beta.kubernetes.io/region"}};

void police_ingress(const NetworkPolicies& policies, const HostSpec& host, Role& role) {
  Ingress ingress = *role.as<Ingress>();
  const auto at = policies.backends.find({Kind::service, ingress.config.space, ingress.config.service});
  if (at == policies.backends.end()) return;
  const NetworkPolicies::Verdict verdict = policies.to_service(NetworkPolicies::ingress(host.name), at->second);
  if (verdict.passes == NetworkPolicies::Passes::no) ingress.config.blocked = verdict.why;
  role = Role::of(std::move(ingress));
}

std::optional<NodeProblem> read_files(Kubectl::Config& config) {
  if (auto problem = read_manifest_file(config.first))
    return NodeProblem{.path = "manifests", .message = problem->message, .quotes_file = true};
  for (std::size_t i = 0; i < config.files.size(); ++i)
    if (auto problem = read_manifest_file(config.files[i]))
      return NodeProblem{
          .path = "files/" + std::to_string(i) + "/manifests", .message = problem->message, .quotes_file = true};
  std::vector<ManifestFile*> files{&config.first};
  for (ManifestFile& file : config.files) files.push_back(&file);
  bind_claims(files);
  return std::nullopt;
}

std::optional<NodeProblem> bind_images(std::span<const Role> roles, Kubectl::Config& config) {
  for (std::size_t i = 0; i < config.images.size(); ++i) {
    if (auto problem = service::bind_steps(roles, config.images[i].service))
      return NodeProblem{.path = "images/" + std::to_string(i) + '/' + problem->path, .message = problem->message};
    for (const service::Step& step : config.images[i].service.steps)
      if (step.action == service::Step::Do::crash)
        return NodeProblem{.path = "images/" + std::to_string(i) + '/' + step.bound.option + "/do",
                           .message = R"(found "crash" in an image, expected it only on a node with its own process)"};
  }
  return std::nullopt;
}

std::optional<NodeProblem> complete_kubectl(std::span<const Role> roles, Kubectl::Config& config) {
  if (auto problem = read_files(config)) return problem;
  return bind_images(roles, config);
}

std::optional<NodeProblem> complete_kubectls(std::span<Role> roles) {
  // The nodes of one entry are alike, and their manifests are read once.
  Role written;
  for (std::size_t i = 0; i < roles.size(); ++i) {
    if (!roles[i].as<Kubectl>()) continue;
    Kubectl kubectl = *roles[i].as<Kubectl>();
    const bool alike = i > 0 && roles[i - 1].as<Kubectl>() && written.as<Kubectl>()->config == kubectl.config;
    written = roles[i];
    if (auto problem = alike ? std::nullopt : complete_kubectl(roles, kubectl.config)) {
      problem->node = node_id(i);
      return problem;
    }
    roles[i] = alike ? roles[i - 1] : Role::of(std::move(kubectl));
  }
  return std::nullopt;
}

}  // namespace

std::vector<const ManifestFile*> manifest_files_of(std::span<const Role> roles) {
  std::vector<const ManifestFile*> all;
  for (const Role& role : roles) {
    const auto* kubectl = role.as<Kubectl>();
    if (!kubectl) continue;
    all.push_back(&kubectl->config.first);
    for (const ManifestFile& file : kubectl->config.files) all.push_back(&file);
  }
  return all;
}

Images images_of(std::span<const Role> roles) {
  std::vector<Image> all;
  for (const Role& role : roles)
    if (const auto* kubectl = role.as<Kubectl>())
      all.insert(all.end(), kubectl->config.images.begin(), kubectl->config.images.end());
  return Images(std::move(all));
}

std::vector<std::string> ignored_by(std::span<const Role> roles) {
  std::set<std::string> all;
  for (const ManifestFile* file : manifest_files_of(roles)) all.insert(file->ignored.begin(), file->ignored.end());
  return {all.begin(), all.end()};
}

void add_standard_labels(const HostSpec& host, Labels& labels) {
  labels.emplace(kHostnameLabel, host.name);
  labels.emplace("kubernetes.io/os", "linux");
  labels.emplace("kubernetes.io/arch", "amd64");
  if (!host.zone.empty()) labels.emplace(kZoneLabel, host.zone);
  if (!host.region.empty()) labels.emplace(kRegionLabel, host.region);
  for (const auto& [label, deprecated] : kDeprecatedNodeLabels)
    if (const auto at = labels.find(label); at != labels.end()) labels.emplace(deprecated, at->second);
}

std::optional<NodeProblem> complete_roles(std::span<Role> roles, std::span<const HostSpec> hosts) {
  if (auto problem = complete_kubectls(roles)) return problem;
  const Images images = images_of(roles);
  const Frozen policies(policies_of(roles));
  for (std::size_t i = 0; i < roles.size(); ++i) {
    if (roles[i].as<Ingress>()) police_ingress(*policies, hosts[i], roles[i]);
    if (!roles[i].as<WorkerNode>()) continue;
    WorkerNode node = *roles[i].as<WorkerNode>();
    Machine& machine = node.config.machine;
    machine.name = hosts[i].name;
    machine.images = images;
    machine.policies = policies;
    add_standard_labels(hosts[i], machine.labels);
    roles[i] = Role::of(std::move(node));
  }
  return complete_node_groups(roles, hosts);
}

void bind_claims(const std::vector<ManifestFile*>& files) {
  const std::vector<const ManifestFile*> all(files.begin(), files.end());
  ClaimFindings findings;
  for (ManifestFile* file : files) {
    std::vector<Ref> objects = *file->objects;
    for (Ref& object : objects) {
      std::vector<VolumeClaim> claims = claims_of(*object, all, findings);
      if (!pod_spec_in(*object) || claims == pod_spec_in(*object)->claims.value) continue;
      PodSpec pod = *pod_spec_in(*object);
      pod.claims.value = std::move(claims);
      Object bound = *object;
      WorkloadSpec workload = workload_spec(bound);
      workload.pod.spec = Stanza::of(std::move(pod));
      bound.spec = bound.key.kind == Kind::pod ? workload.pod.spec : Stanza::of(workload);
      object = Ref(std::move(bound));
    }
    file->objects = Frozen(std::move(objects));
  }
}

}  // namespace netsplit::kubernetes
