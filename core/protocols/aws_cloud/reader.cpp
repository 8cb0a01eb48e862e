#include "core/protocols/aws_cloud/reader.h"

#include <fmt/format.h>

#include "core/protocols/aws_cloud/agent.h"
#include "core/protocols/aws_cloud/organization.h"

namespace netsplit::aws_cloud {
namespace {

/// Each host has an agent.
const Setup& setup_of(const World& world) { return *world.instrument<Agent>(node_id(0))->setup; }

CloudState state_of(const World& world) {
  const Setup& setup = setup_of(world);
  const PolicyState policies = world.role(setup.organization).as<Organization>()->policies();
  CloudState state{.switched_off = {policies.switched_off.begin(), policies.switched_off.end()},
                   .bill = bill_of(setup, world)};
  if (!state.bill.empty()) state.bill += '.';
  for (std::size_t i = 0; i < world.nodes(); ++i)
    for (const auto& [key, entry] : world.instrument<Agent>(node_id(i))->state.refusals.entries)
      state.refusals.push_back({index_of(key.from), index_of(key.to), entry.count, entry.last,
                                std::string(label_of(key.error).name), entry.cause, entry.action, entry.resource});
  return state;
}

/// The most readable name that stands for this statement alone.
std::string name_of_statement(const aws::Cloud& cloud, std::uint32_t id) {
  for (const aws::SharedPolicy& policy : cloud.iam.policies)
    for (const aws::Statement& statement : policy->statements) {
      if (statement.id != id) continue;
      for (const std::string& name : {statement.sid, fmt::format("{}#{}", policy->name, statement.number)})
        if (name.size() <= 200 && statements_called(cloud, name).size() == 1) return name;
    }
  return fmt::format("#{}", id);
}

Command switch_statement(const World& world, std::uint32_t statement, bool on) {
  const Setup& setup = setup_of(world);
  const std::string name = name_of_statement(*setup.cloud, statement);
  return command::Tell{setup.organization, on ? Value::of(AddStatement{name}) : Value::of(RemoveStatement{name})};
}

}  // namespace

std::string bill_of(const Setup& setup, const World& world) {
  Traffic all;
  std::int64_t nat_gateways = 0;
  for (std::size_t i = 0; i < world.nodes(); ++i) {
    const Traffic& sent = world.instrument<Agent>(node_id(i))->state.sent;
    all.across_zones += sent.across_zones;
    all.through_nat += sent.through_nat;
    if (setup.is(node_id(i), aws::ResourceType::nat_gateway) && world.state(node_id(i)) != HostState::absent)
      ++nat_gateways;
  }
  return bill_text(all, nat_gateways, world.now());
}

CloudReader cloud_reader() {
  return {.cloud = [](const World& world) { return setup_of(world).cloud; },
          .state = &state_of,
          .switch_statement = &switch_statement,
          .account_name = &aws::account_name};
}

}  // namespace netsplit::aws_cloud
