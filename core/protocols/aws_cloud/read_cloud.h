#pragma once
#include <span>
#include <string>

#include "core/protocols/aws_cloud/config.h"
#include "core/protocols/implied_zones.h"
#include "core/sim/host.h"
#include "core/sim/role.h"

// From a scenario's options to a Cloud. A mistake is thrown as a Refusal, with its path within the organization's config.
namespace netsplit::aws_cloud {

/// `documents` is one JSON document, or an array of them.
aws::IamFiles read_documents(const std::string& documents);
/// The id of an account that is given by name or id.
std::string account_id(const aws::Cloud& cloud, const std::string& given, const std::string& path);
/// Its resources begin with those of the config, in their order.
aws::Cloud read_cloud(const OrganizationConfig& config, NodeId organization, std::span<const Role> roles,
                      std::span<const HostSpec> hosts);

/// RoleEntry::implied_zones of an organization: those of its subnets.
std::vector<ImpliedZone> implied_zones(const Role& role, std::span<const HostSpec> hosts);

}  // namespace netsplit::aws_cloud
