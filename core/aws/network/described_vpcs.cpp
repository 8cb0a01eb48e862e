// What descriptions say of VPCs, their routes and their filters.
#include <fmt/format.h>

#include <algorithm>

#include "core/aws/network/descriptions.h"

namespace netsplit::aws::network {
namespace {

void add_range(Vpc& vpc, std::optional<Range> range) {
  if (range && std::find(vpc.ranges.begin(), vpc.ranges.end(), *range) == vpc.ranges.end())
    vpc.ranges.push_back(*range);
}

void note_blocked_access(const Item& item, Vpc& vpc) {
  const Node& mode = item["BlockPublicAccessStates"]["InternetGatewayBlockMode"];
  if (mode && mode.text != "off")
    vpc.gateway_doubt =
        fmt::format("Block Public Access is on ({}), and is not modelled.", format_source({item.file, mode.line}));
}

void read_ranges(const std::vector<std::string>& blocks, PrefixList& list) {
  std::vector<Range> ranges;
  for (const std::string& block : blocks) {
    if (const auto range = parse_cidr(block))
      ranges.push_back(*range);
    else if (block.find(':') == std::string::npos)
      return;
  }
  list.ranges = std::move(ranges);
}

void read_permissions(const Item& item, std::string_view field, std::vector<Rule>& rules) {
  if (!item[field]) rules.push_back({.doubt = doubt_if_missing(item, field)});
  for (const Node& permission : item[field].each()) {
    const Rule shared = Fields(item.file, permission).group_rule();
    // The command prints these lists even if they are empty.
    for (const std::string_view kind : {"IpRanges", "UserIdGroupPairs", "PrefixListIds"})
      if (!permission[kind]) rules.emplace_back(shared).doubt = doubt_if_missing(item.part(permission, "A rule"), kind);
    for (const std::string_view kind : {"IpRanges", "UserIdGroupPairs", "PrefixListIds", "Ipv6Ranges"}) {
      for (const Node& peer : permission[kind].each()) {
        Fields fields(item.file, peer, shared.doubt);
        Rule& rule = rules.emplace_back(shared);
        if (kind == "IpRanges") rule.addresses = fields.cidr("CidrIp").value_or(Range{});
        if (kind == "UserIdGroupPairs") rule.group = fields.text("GroupId");
        if (kind == "PrefixListIds") rule.prefix_list = fields.text("PrefixListId");
        rule.ipv6 = kind == "Ipv6Ranges";
        rule.source = fields.source();
        rule.doubt = fields.doubt();
      }
    }
  }
}

}  // namespace

void Descriptions::vpc(const Item& item) {
  Vpc& vpc = network_.vpcs[item.id];
  static_cast<Resource&>(vpc) = item.fields().resource(item.id);
  add_range(vpc, parse_cidr(item["CidrBlock"].text));
  for (const Node& block : item["CidrBlockAssociationSet"].each())
    if (block["CidrBlockState"]["State"].text == "associated") add_range(vpc, parse_cidr(block["CidrBlock"].text));
  note_blocked_access(item, vpc);
}

void Descriptions::subnet(const Item& item) {
  Fields fields = item.fields();
  Subnet subnet{.vpc = fields.text("VpcId"),
                .zone = item["AvailabilityZone"].text,
                .public_on_launch = item["MapPublicIpOnLaunch"].is_true(),
                .ipv6 = !item["Ipv6CidrBlockAssociationSet"].items.empty()};
  subnet.public_doubt = doubt_if_missing(item, "MapPublicIpOnLaunch");
  if (item["Ipv6Native"].is_true()) fields.add_doubt(item.id + " has only IPv6, which is not modelled.");
  subnet.range = item["Ipv6Native"].is_true() ? Range{0, 0} : fields.cidr("CidrBlock").value_or(Range{});
  static_cast<Resource&>(subnet) = fields.resource(item.id);
  network_.vpcs[subnet.vpc].lists_subnets |= item.whole;
  note_blocked_access(item, network_.vpcs[subnet.vpc]);
  network_.subnets[item.id] = std::move(subnet);
}

void Descriptions::internet_gateway(const Item& item) {
  network_.internet_gateways[item.id] = item.fields().resource(item.id);
  for (const Node& attachment : item["Attachments"].each())
    if (!one_of(item, attachment["State"], "available attached attaching detaching detached").starts_with("detach"))
      network_.vpcs[attachment["VpcId"].text].internet_gateway = item.id;
  if (item["Attachments"]) attachments_[item.id] = {item.file, item.node.line};
}

void Descriptions::prefix_list(const Item& item) {
  PrefixList& list = network_.prefix_lists[item.id];
  static_cast<Resource&>(list) = item.fields().resource(item.id);
  list.name = item["PrefixListName"].text;
  if (const std::string service = service_of(list.name); service == "s3" || service == "dynamodb")
    list.service = service;
  if (item["Cidrs"]) read_ranges(ids_in(item["Cidrs"], ""), list);
}

/// `get-managed-prefix-list-entries` does not say which list it is about, so the name of the file has to.
void Descriptions::prefix_list_entries(const FileRoot& document) {
  const std::size_t at = document.file.rfind("pl-");
  if (at == std::string::npos || document.root["NextToken"]) return;
  const std::string id = document.file.substr(at, document.file.find_first_not_of("0123456789abcdef", at + 3) - at);
  network_.prefix_lists[id].id = id;
  read_ranges(ids_in(document.root["Entries"], "Cidr"), network_.prefix_lists[id]);
}

void Descriptions::route_table(const Item& item) {
  RouteTable table{item.fields().resource(item.id), item["VpcId"].text};
  table.doubt = doubt_if_missing(item, "Routes");
  Vpc& vpc = network_.vpcs[table.vpc];
  for (const Node& entry : item["Routes"].each()) {
    auto route = Fields(item.file, entry).route(network_);
    if (!route) continue;
    if (route->kind != Target::local && route->doubt.empty())
      route->doubt = doubt_if_missing(item.part(entry, "A route"), "State");
    // Routes tell what the listings of VPCs, gateways and prefix lists would.
    if (route->kind == Target::local && entry["Origin"].text != "CreateRoute") add_range(vpc, route->destination);
    if (route->kind == Target::internet_gateway && !route->blackhole) note_gateway(*route, vpc);
    if (route->kind == Target::endpoint && !network_.prefix_lists[route->prefix_list].service) {
      const GatewayEndpoint* endpoint = by_id(network_.endpoints, route->target);
      network_.prefix_lists[route->prefix_list].service = endpoint ? endpoint->service : "";
    }
    table.routes.push_back(*std::move(route));
  }
  std::string unplaced = doubt_if_missing(item, "Associations");
  for (const Node& association : item["Associations"].each()) {
    const std::string state = one_of(item, association["AssociationState"]["State"],
                                     "associated associating disassociating disassociated failed");
    if (state.starts_with("disassoc") || state == "failed") continue;
    if (!association["Main"].is_true() && !association["GatewayId"] && !association["PublicIpv4Pool"] &&
        unplaced.empty())
      unplaced = doubt_if_missing(item.part(association, "An association"), "SubnetId");
    // On a page that is missing, a subnet could have a table of its own.
    if (association["Main"].is_true() && item.whole) vpc.main_route_table = item.id;
    if (association["GatewayId"].text.starts_with("igw-")) vpc.gateway_route_table = item.id;
    if (Subnet* subnet = by_id(network_.subnets, association["SubnetId"].text)) subnet->route_table = item.id;
  }
  if (!unplaced.empty()) {
    table.doubt = unplaced;
    unplaced_tables_[table.vpc] = item.id;
  }
  network_.route_tables[item.id] = std::move(table);
}

void Descriptions::acl(const Item& item) {
  Filter acl{item.fields().resource(item.id)};
  acl.doubt = doubt_if_missing(item, "Entries");
  for (const Node& entry : item["Entries"].each()) {
    Fields(item.file, entry).add_acl_entry(acl);
    if (acl.doubt.empty()) acl.doubt = doubt_if_missing(item.part(entry, "An entry"), "Egress");
  }
  for (const Node& association : item["Associations"].each())
    if (Subnet* subnet = by_id(network_.subnets, association["SubnetId"].text)) subnet->acl = item.id;
  if (item["IsDefault"].is_true()) default_acls_[item["VpcId"].text] = item.id;
  network_.acls[item.id] = std::move(acl);
}

void Descriptions::group(const Item& item) {
  Filter group{item.fields().resource(item.id)};
  if (group.name.empty()) group.name = item["GroupName"].text;
  read_permissions(item, "IpPermissions", group.inbound);
  read_permissions(item, "IpPermissionsEgress", group.outbound);
  network_.groups[item.id] = std::move(group);
}

void Descriptions::peering(const Item& item) {
  network_.peerings[item.id] = {item.fields().resource(item.id), item["RequesterVpcInfo"]["VpcId"].text,
                                item["AccepterVpcInfo"]["VpcId"].text,
                                idle_state(item, item["Status"]["Code"],
                                           "active initiating-request pending-acceptance "
                                           "provisioning deleting deleted rejected failed expired")};
  std::string& doubt = network_.peerings[item.id].doubt;
  doubt = doubt_if_missing(item, "Status", "Code");
  for (const std::string_view side : {"RequesterVpcInfo", "AccepterVpcInfo"})
    if (doubt.empty()) doubt = doubt_if_missing(item, side, "VpcId");
  for (const std::string_view side : {"RequesterVpcInfo", "AccepterVpcInfo"})
    for (const Node& block : item[side]["CidrBlockSet"].each())
      add_range(network_.vpcs[item[side]["VpcId"].text], parse_cidr(block["CidrBlock"].text));
}

/// A described subnet always names its ACL, so only the new subnets of templates fall back to the default one.
void Descriptions::finish(bool lists_endpoints) {
  for (auto& [id, subnet] : network_.subnets)
    if (subnet.acl.empty()) subnet.acl = "the network ACL of " + id;
  for (const auto& [vpc, acl] : default_acls_) network_.vpcs[vpc].default_acl = acl;
  for (auto& [id, vpc] : network_.vpcs) {
    vpc.lists_endpoints = lists_endpoints && !vague_endpoints_;
    // Such a table may be that of any subnet that has no other, or that of the gateway.
    const std::string* table = by_id(unplaced_tables_, unplaced_tables_.contains(id) ? id : "");
    if (!table) continue;
    vpc.main_route_table = *table;
    if (vpc.gateway_route_table.empty()) vpc.gateway_route_table = *table;
  }
}

void Descriptions::note_gateway(const Route& route, Vpc& vpc) const {
  const Source* listed = by_id(attachments_, route.target);
  if (listed && vpc.internet_gateway != route.target)
    vpc.gateway_doubt =
        fmt::format("{} is not attached to the VPC ({}), but a route to it is active ({}). Describe both again.",
                    route.target, format_source(*listed), format_source(route.source));
  vpc.internet_gateway = route.target;
}

}  // namespace netsplit::aws::network
