#include "core/aws/network/fields.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/base/ascii.h"
#include "core/text/plain_text.h"
#include "core/text/words.h"

namespace netsplit::aws::network {
namespace {

/// An ICMP type that no packet has.
constexpr Range kNoIcmpType{256, 256};

constexpr std::pair<std::string_view, Target> kTargetFields[] = {
    {"NatGatewayId", Target::nat_gateway}, {"VpcPeeringConnectionId", Target::peering},
    {"InstanceId", Target::appliance},     {"NetworkInterfaceId", Target::appliance},
    {"VpcEndpointId", Target::appliance},  {"TransitGatewayId", Target::other},
    {"LocalGatewayId", Target::other},     {"CarrierGatewayId", Target::other},
    {"CoreNetworkArn", Target::other},     {"GatewayId", Target::other}};

Target gateway_kind(const Network& network, const Route& route) {
  if (route.target == "local") return Target::local;
  if (route.target.starts_with("igw-") || by_id(network.internet_gateways, route.target))
    return Target::internet_gateway;
  if (route.target.starts_with("vpce-")) return route.prefix_list.empty() ? Target::appliance : Target::endpoint;
  return Target::other;
}

}  // namespace

Fields::Fields(const std::string& file, const Node& object, std::string inherited_doubt)
    : object_(object), source_{file, object.line}, doubt_(std::move(inherited_doubt)) {
  add_doubt(object.doubt);
}

void Fields::add_doubt(const std::string& doubt) {
  if (doubt_.empty()) doubt_ = doubt;
}

void Fields::expected(const Node& value, std::string_view what, std::string_view kind) {
  add_doubt(value.doubt);
  const std::string where = format_source({source_.file, value ? value.line : source_.line});
  if (!value) return add_doubt(fmt::format("{} is missing ({}).", what, where));
  add_doubt(fmt::format("{} is {}, expected {} ({}).", what,
                        value.shape == Node::Shape::text ? in_quotes(value.text) : "a list or a map", kind, where));
}

std::string Fields::text(const Node& value, std::string_view what) {
  if (value.doubt.empty() && !value.text.empty()) return value.text;
  expected(value, what, "a name");
  return {};
}

std::optional<Range> Fields::cidr(std::string_view name) {
  const Node& value = object_[name];
  const auto range = value.doubt.empty() ? parse_cidr(value.text) : std::nullopt;
  if (!range) expected(value, name, "a block such as 10.0.0.0/16");
  return range;
}

std::optional<Range> Fields::address(std::string_view name) {
  const Node& value = object_[name];
  const auto range = value.doubt.empty() ? parse_address(value.text) : std::nullopt;
  if (!range) expected(value, name, "an IPv4 address");
  return range;
}

std::optional<std::uint32_t> Fields::number(const Node& value, std::string_view what, std::uint32_t most) {
  const auto result = value.doubt.empty() ? parse_number(value.text, most) : std::nullopt;
  if (!result) expected(value, what, fmt::format("a number up to {}", most));
  return result;
}

bool Fields::flag(std::string_view name) {
  const Node& value = object_[name];
  if (value && !value.is_true() && (!value.doubt.empty() || lower_case(value.text) != "false"))
    expected(value, name, "true or false");
  return value.is_true();
}

int Fields::protocol(std::string_view name) {
  const Node& value = object_[name];
  const auto result = value.doubt.empty() ? parse_protocol(value.text) : std::nullopt;
  if (!result) expected(value, name, "tcp, udp, icmp or a number");
  return result.value_or(kAnyProtocol);
}

Resource Fields::resource(std::string id) const {
  Resource result{.id = std::move(id), .source = source_, .doubt = doubt_};
  for (const std::string_view tags : {"Tags", "TagSet"})
    for (const Node& tag : object_[tags].each())
      if (tag["Key"].text == "Name" && tag["Value"].doubt.empty()) result.name = tag["Value"].text;
  return result;
}

void Fields::read_ports(Rule& rule, const Node& first, const Node& last) {
  const auto is_all = [](const Node& value) { return value.doubt.empty() && value.text == "-1"; };
  if (rule.protocol == kIcmp && !is_all(first)) {
    if (const auto type = number(first, "The ICMP type", 255)) rule.ports = {*type, *type};
    // An echo request and its reply have the code 0.
    if (!is_all(last) && number(last, "The ICMP code", kLastPort).value_or(0) != 0) rule.ports = kNoIcmpType;
  } else if (rule.protocol == kTcp || rule.protocol == kUdp) {
    rule.ports = {number(first, "The first port", kLastPort).value_or(0),
                  number(last, "The last port", kLastPort).value_or(kLastPort)};
    if (rule.ports.first <= rule.ports.last) return;
    expected(last, "The last port", "at least the first");
    rule.ports = {};
  }
}

Rule Fields::group_rule() {
  Rule rule{.protocol = protocol("IpProtocol"), .source = source_};
  read_ports(rule, object_["FromPort"], object_["ToPort"]);
  rule.doubt = doubt_;
  return rule;
}

Rule Fields::listener(const Node& protocol, const Node& port) {
  add_doubt(protocol.doubt);
  const std::string name = lower_case(protocol.text);
  Rule rule{.protocol = name == "udp" || name == "quic" ? kUdp : kTcp, .source = source_};
  const bool understood = !protocol || is_one_of(name, "http https tcp tls ssl udp quic tcp_udp tcp_quic");
  if (!understood) expected(protocol, "Protocol", "HTTP, HTTPS, TCP, TLS, UDP or the like");
  if (name.starts_with("tcp_") || !understood) rule.protocol = kAnyProtocol;
  if (const auto known = number(port, "The port", kLastPort)) rule.ports = {*known, *known};
  rule.doubt = doubt_;
  return rule;
}

void Fields::add_acl_entry(Filter& acl) {
  if (object_["Ipv6CidrBlock"] && !object_["CidrBlock"]) return;
  Rule rule{.protocol = protocol("Protocol"), .addresses = cidr("CidrBlock").value_or(Range{}), .source = source_};
  const Node& icmp = object_["Icmp"] ? object_["Icmp"] : object_["IcmpTypeCode"];
  if (rule.protocol == kIcmp)
    read_ports(rule, icmp["Type"], icmp["Code"]);
  else
    read_ports(rule, object_["PortRange"]["From"], object_["PortRange"]["To"]);
  rule.number = number(object_["RuleNumber"], "RuleNumber", 32767).value_or(0);
  const std::string action = lower_case(text("RuleAction"));
  if (action != "allow" && action != "deny") expected(object_["RuleAction"], "RuleAction", "allow or deny");
  const bool egress = flag("Egress");
  const bool inbound = !egress;
  const bool outbound = egress || !object_["Egress"].doubt.empty();
  rule.doubt = doubt_;
  for (const bool allows : {true, false}) {
    if (action == (allows ? "deny" : "allow")) continue;
    rule.allows = allows;
    if (inbound) acl.inbound.push_back(rule);
    if (outbound) acl.outbound.push_back(rule);
  }
}

std::optional<Route> Fields::route(const Network& network) {
  Route result{.blackhole = object_["State"].text == "blackhole",
               .propagated = object_["Origin"].text == "EnableVgwRoutePropagation",
               .source = source_};
  if (object_["DestinationPrefixListId"] && !object_["DestinationCidrBlock"])
    result.prefix_list = text("DestinationPrefixListId");
  else if (object_["DestinationIpv6CidrBlock"] && !object_["DestinationCidrBlock"])
    return std::nullopt;
  else
    result.destination = cidr("DestinationCidrBlock");
  if (const Node& state = object_["State"]; state && !is_one_of(state.text, "active blackhole"))
    expected(state, "State", "active or blackhole");
  result.target = "an unknown target";
  result.kind = Target::appliance;
  for (const auto& [field, kind] : kTargetFields) {
    if (!object_[field]) continue;
    result.target = text(field);
    result.kind = field == "GatewayId" ? gateway_kind(network, result) : kind;
    break;
  }
  result.doubt = doubt_;
  return result;
}

std::string service_of(std::string_view service_name) {
  constexpr std::string_view kPrefix = "com.amazonaws.";
  const std::size_t prefix = service_name.find(kPrefix);
  if (prefix == std::string_view::npos || service_name.find(".vpce.") != std::string_view::npos) return {};
  const std::size_t dot = service_name.find('.', prefix + kPrefix.size());
  return dot == std::string_view::npos ? "" : std::string(service_name.substr(dot + 1));
}

}  // namespace netsplit::aws::network
