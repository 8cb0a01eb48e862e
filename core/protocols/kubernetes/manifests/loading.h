#pragma once
#include "core/contracts/manifests.h"

namespace netsplit::kubernetes {

/// Gives each kubectl the objects of its manifests, and each node its name, its place and the images.
std::optional<ManifestProblem> complete_roles(std::span<Role> roles, std::span<const HostSpec> hosts,
                                              const ManifestTools& tools);
/// What changes nothing in the manifests of all kubectls.
std::vector<std::string> ignored_by(std::span<const Role> roles);

}  // namespace netsplit::kubernetes
