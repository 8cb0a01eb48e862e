// The blast radius in a network that was read from files, which do not say what calls what.
#include <fmt/format.h>

#include <algorithm>

#include "core/aws/cloud/spread.h"
#include "core/aws/network/ends.h"
#include "core/aws/stack_names.h"

namespace netsplit::aws {
namespace {

/// What becomes of a subnet's routes without these hosts.
Impact impact_on_routes(const network::Network& network, const network::Subnet& subnet,
                        const std::map<std::string, bool>& is_lost, std::vector<std::string>& limits) {
  using network::Target;
  const auto doubt = [&](const std::string& text) {
    if (!text.empty()) network::append_once(limits, text);
  };
  const network::RouteTable* table = network::by_id(network.route_tables, subnet.route_table);
  if (!table) {
    doubt(network::missing("the route tables of all subnets", "route-tables"));
    return {};
  }
  doubt(table->doubt);
  Impact impact;
  for (const network::Route& route : table->routes) {
    doubt(route.doubt);
    if (route.kind == Target::other) doubt(network::unread_gateway(route.target));
    if (route.blackhole || (route.kind != Target::nat_gateway && route.kind != Target::appliance)) continue;
    const auto target = is_lost.find(route.target);
    if (target == is_lost.end())
      doubt(fmt::format("The files do not say where {} is, through which some routes lead.", route.target));
    else if (target->second && route.destination == network::Range{})
      worsen(impact, Impact::Level::failing, "its way out passes " + route.target);
    else if (target->second)
      worsen(
          impact, Impact::Level::degraded,
          fmt::format("its route to {} passes {}",
                      route.destination ? network::format_cidr(*route.destination) : route.prefix_list, route.target));
  }
  return impact;
}

/// These only answer, and an answer takes no NAT gateway.
bool needs_way_out(const network::Host& host) {
  using enum network::HostKind;
  return host.kind != database && host.kind != load_balancer && host.kind != endpoint;
}

/// Of a database that loses some of the subnets where it may be, but not all.
Impact impact_on_database(const network::Host& host, const TreeItem& chosen, const std::string& lost_zone,
                          std::vector<std::string>& limits) {
  using enum Impact::Level;
  if (!host.has_standby) {
    limits.push_back(fmt::format("{} counts as lost: it {}, and no file says whether it is in {}.{}",
                                 without_cdk_hash(host.id),
                                 host.standby_doubt.empty() ? "has no standby" : "may have no standby", chosen.name,
                                 host.standby_doubt.empty() ? "" : ' ' + host.standby_doubt));
    return {lost, "it may be in " + chosen.name};
  }
  if (host.primary_zone.empty()) return {degraded, "it fails over to another zone if its primary is in " + chosen.name};
  return {degraded, host.primary_zone == lost_zone ? "it fails over to its standby" : "it loses its standby"};
}

}  // namespace

void spread_in_network(const network::Network& network, const Tree& tree, std::size_t item, BlastRadius& radius) {
  using enum Impact::Level;
  std::map<std::string, std::size_t> subnets;  // Their items, by id.
  std::vector<Impact> hosts(network.hosts.size());
  for (std::size_t i = 0; i < tree.size(); ++i) {
    if (tree[i].kind == TreeItem::Kind::subnet) subnets[tree[i].key.substr(tree[i].key.find(':') + 1)] = i;
    for (const std::size_t host : tree[i].hosts) hosts[host] = radius.impacts[i];
  }
  std::map<std::string, bool> is_lost;  // By each name that a route may have for a host.
  for (std::size_t i = 0; i < hosts.size(); ++i) {
    const network::Host& host = network.hosts[i];
    const auto subnet = subnets.find(host.subnet);
    if (subnet == subnets.end()) {
      if (hosts[i].level != lost)
        network::append_once(radius.limits, "Some resources are in no known subnet, and may be lost as well.");
      continue;
    }
    if (radius.impacts[subnet->second].level == lost) worsen(hosts[i], lost, "it is in " + tree[item].name);
    for (const std::string& alias : host.aliases) is_lost[alias] |= hosts[i].level == lost;
    is_lost[host.id] |= hosts[i].level == lost;
  }
  std::map<Impact::Level, std::size_t> counts;
  for (const auto& [id, subnet] : network.subnets) {
    Impact& impact = radius.impacts[subnets[id]];
    if (impact.level != lost) impact = impact_on_routes(network, subnet, is_lost, radius.limits);
    if (impact.level != lost && subnet.zone.empty() && tree[item].kind != TreeItem::Kind::resource)
      network::append_once(radius.limits, "The zones of some subnets are not known, so they may be lost as well.");
    ++counts[impact.level];
  }
  for (std::size_t i = 0; i < tree.size(); ++i) {
    std::vector<const Impact*> members;
    const network::Host* database = nullptr;  // In a lost subnet.
    for (const std::size_t index : tree[i].hosts) {
      const network::Host& host = network.hosts[index];
      members.push_back(&hosts[index]);
      const auto subnet = subnets.find(host.subnet);
      if (subnet == subnets.end()) continue;
      const Impact& around = radius.impacts[subnet->second];
      if (around.level != failing || needs_way_out(host)) worsen(hosts[index], around.level, around.reason);
      if (around.level == lost && host.kind == network::HostKind::database) database = &host;
    }
    Impact impact = impact_on_all(members, "interfaces");
    if (database && impact.level != lost)
      impact = impact_on_database(*database, tree[item], network.subnets.at(database->subnet).zone, radius.limits);
    worsen(radius.impacts[i], impact.level, std::move(impact.reason));
  }
  const std::size_t cut_off = counts[failing] + counts[degraded];
  radius.summary = fmt::format("Of {}, {}, and {}.", count_of(network.subnets.size(), "subnet", "subnets"),
                               count_of(counts[lost], "is lost", "are lost"),
                               cut_off == 0 ? "no other is known to lose a route"
                                            : count_of(cut_off, "other loses a route", "others lose a route"));
  radius.limits.insert(radius.limits.end(), network.doubts.begin(), network.doubts.end());
  for (const Assumption& assumed : network.assumed)
    if (assumed.id() == "whole-descriptions") radius.limits.push_back("Assumed: " + assumed.text());
  radius.limits.emplace_back(
      "The files do not say what calls what. Callers, quorums and capacity are not judged, so more may "
      "fail.");
}

}  // namespace netsplit::aws
