#include "web/model/dashboard/faulty_nodes.h"

#include "core/protocols/parts/monitoring/monitoring.h"

namespace netsplit::dashboard {
namespace {

NodeId node_hit_by(const Command& command) {
  if (const auto* cut = std::get_if<command::Cut>(&command)) {
    const std::vector<NodeId>& side = cut->from.size() < cut->to.size() || cut->to.empty() ? cut->from : cut->to;
    return side.empty() ? kNobody : side.front();
  }
  if (const auto* link = std::get_if<command::Degrade>(&command)) return link->to;
  const bool is_fault =
      !std::holds_alternative<command::Tell>(command) && !std::holds_alternative<command::Create>(command);
  return is_fault ? node_of(command) : kNobody;
}

}  // namespace

std::vector<std::string> faulty_nodes_first(const Timeline& timeline, const WorldSpec& spec) {
  const World& world = timeline.world();
  std::vector<std::string> names;
  std::vector<bool> listed(world.nodes());
  const auto add = [&](NodeId node) {
    if (index_of(node) >= listed.size() || listed[index_of(node)] || is_monitoring(world.host(node))) return;
    listed[index_of(node)] = true;
    names.push_back(world.host(node).name);
  };
  for (const PlacedCommand& own : timeline.commands()) add(node_hit_by(own.command));
  for (const ScriptedCommand& line : spec.script)
    add(node_hit_by(as_it_struck(line.command, line.at, world.strikes())));
  for (std::size_t i = 0; i < world.nodes(); ++i) add(node_id(i));
  return names;
}

}  // namespace netsplit::dashboard
