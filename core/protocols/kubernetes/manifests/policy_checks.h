#pragma once
#include <span>
#include <vector>

#include "core/protocols/kubernetes/kubectl/commands.h"
#include "core/protocols/kubernetes/manifests/manifest_field.h"
#include "core/protocols/kubernetes/network/network_policies.h"
#include "core/sim/role.h"

// Reads NetworkPolicies, and finds the calls that they may block although a run does not show it.
namespace netsplit::kubernetes {

/// Notes the policy, and removes the values without effect.
void read_network_policy(const ManifestField& manifest);
/// Those that the kubectls apply at the start.
NetworkPolicies policies_of(std::span<const Role> roles);
std::vector<InputCaveat> caveats_about_policies(std::span<const Role> roles);

}  // namespace netsplit::kubernetes
