#pragma once
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/contracts/node_problem.h"
#include "core/protocols/kubernetes/kubectl/commands.h"
#include "core/protocols/kubernetes/objects/image.h"
#include "core/sim/host.h"
#include "core/sim/role.h"

namespace netsplit::kubernetes {

/// Gives each kubectl the objects of its manifests, and each node its name, its topology labels, the images and the NetworkPolicies.
std::optional<NodeProblem> complete_roles(std::span<Role> roles, std::span<const HostSpec> hosts);
/// The files of all kubectls. They point into `roles`.
std::vector<const ManifestFile*> manifest_files_of(std::span<const Role> roles);
/// The `images` of all kubectls.
Images images_of(std::span<const Role> roles);
/// The fields and kinds without effect in the manifests of all kubectls, each once.
std::vector<std::string> ignored_by(std::span<const Role> roles);

/// Adds the labels that a kubelet and the cloud give to every node.
void add_standard_labels(const HostSpec& host, Labels& labels);

/// Tells the pods what their claims are, which only all files together show.
void bind_claims(const std::vector<ManifestFile*>& files);

}  // namespace netsplit::kubernetes
