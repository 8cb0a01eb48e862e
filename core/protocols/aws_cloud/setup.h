#pragma once
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/aws/cloud/calls.h"
#include "core/contracts/node_problem.h"
#include "core/protocols/aws_cloud/config.h"
#include "core/sim/host.h"

namespace netsplit::aws_cloud {

/// What does not change during a run.
struct Setup {
  struct Machine {
    std::int64_t vcpus = 0;
    std::int64_t requests_per_second = 0;  ///< As in ResourceConfig.
    Duration credentials_last{};           ///< Those of its STS.
    NodeId launched_by = kNobody;          ///< Of an instance: EC2's control plane in its region, if there is one.
    bool is_monitoring = false;  ///< Its messages are for other instruments, so no NAT gateway can carry them.
    bool starts_absent = false;
    /// Equal for machines that the network treats alike: in the same resource and subnets, and let in by the same resources.
    std::uint64_t route_class = 0;
  };
  /// What a policy has in place of an action that some resource checks.
  struct MistypedAction {
    std::string meant;
    std::string text;
  };

  std::shared_ptr<const aws::Cloud> cloud;
  NodeId organization = kNobody;
  std::vector<Machine> machines;
  std::vector<NodeId> data_planes;  ///< The machines that check policies.
  std::vector<QuotaConfig> quotas;  ///< With accounts by id.
  Mutation mutation = Mutation::none;
  std::vector<MistypedAction> mistyped_actions;
  std::map<std::uint64_t, aws::CallRoute> open_routes;  ///< Of the calls that the scenario names, by `route_key`.

  std::uint64_t route_key(NodeId from, NodeId to) const;
  /// As route_of_call, but its path may be missing.
  aws::CallRoute route(NodeId from, NodeId to) const;
  const aws::Cloud::Machine& machine(NodeId node) const { return cloud->machines[index_of(node)]; }
  const aws::Cloud::Resource* resource(NodeId node) const { return cloud->resource_of(index_of(node)); }
  bool is(NodeId node, aws::ResourceType type) const { return resource(node) && resource(node)->type == type; }
  /// REQUIRES: both are in a resource.
  bool share_quotas(NodeId a, NodeId b) const {
    return resource(a)->type == resource(b)->type && resource(a)->account == resource(b)->account &&
           resource(a)->region == resource(b)->region;
  }
  /// The quota where this node is. REQUIRES: it is in a resource.
  std::int64_t quota(Quota quota, NodeId node) const;
  /// "shop in us-east-1". REQUIRES: the node is in a resource.
  std::string account_and_region(NodeId node) const;
};

/// The statements that a name stands for: as `statements_named` has it, or "#12" for the one with that id.
std::vector<std::uint32_t> statements_called(const aws::Cloud& cloud, std::string_view name);
/// For did_you_mean.
std::vector<std::string_view> statement_names(const aws::Cloud& cloud);

/// Gives all roles of this family their Setup.
std::optional<NodeProblem> complete_cloud(std::span<Role> roles, std::span<const HostSpec> hosts);

}  // namespace netsplit::aws_cloud
