#include <fmt/format.h>

#include <filesystem>

#include "core/aws/network/node.h"
#include "core/base/rng.h"
#include "tests/aws/network/asking.h"
#include "tests/corpora.h"
#include "tests/thorough.h"

namespace netsplit::aws::network::reach_test {
namespace {

using namespace test;

std::string acl_rule(int number, bool egress, std::string_view action, std::string_view block, std::uint32_t first,
                     std::uint32_t last) {
  return fmt::format(R"({{"RuleNumber": {}, "Egress": {}, "RuleAction": "{}", "Protocol": "6", "CidrBlock": "{}",)"
                     R"( "PortRange": {{"From": {}, "To": {}}}}}, )",
                     number, egress, action, block, first, last);
}

/// With more rules in the ACL of the public subnet.
Network with_public_rules(const std::string& rules) {
  const std::string start = R"({"SubnetId": "subnet-public"}], "Entries": [)";
  return network_of(replaced(peered(), start, start + rules));
}

std::string without_listing(std::string text, const std::string& key) {
  return replaced(std::move(text), key, "Other");
}

std::string with_private_nat() {
  return replaced(peered(), R"(, "PublicIp": "198.51.100.5"}])", R"(}], "ConnectivityType": "private")");
}

TEST_CASE("A path has the zones and the translations that a bill needs", "[vpc]") {
  const Answer answer = answer_to(network_of(peered()), {.from = "app", .to = "internet", .port = 443});
  REQUIRE(answer.verdict == Verdict::reaches);
  std::string seen;
  for (const std::vector<Hop>* hops : {&answer.path.request, &answer.path.reply})
    for (const Hop& hop : *hops)
      if (hop.translates || hop.kind == HopKind::host)
        seen += fmt::format("{} {} {}>{}\n", hop.id, hop.zone, format_addresses(hop.packet.source),
                            format_addresses(hop.packet.destination));
  CHECK(seen ==
        "i-app eu-west-1b 10.1.1.10>0.0.0.0/0\nnat-a eu-west-1a 10.1.0.5>0.0.0.0/0\nigw-a  198.51.100.5>0.0.0.0/0\n"
        "igw-a  0.0.0.0/0>10.1.0.5\nnat-a eu-west-1a 0.0.0.0/0>10.1.1.10\ni-app eu-west-1b 0.0.0.0/0>10.1.1.10\n");
}

TEST_CASE("The internet gets only to public addresses whose replies take the gateway", "[vpc]") {
  const Network network = network_of(peered());
  CHECK(ask(network, "internet", "web", 443) == "reaches");
  CHECK(ask(network, "203.0.113.9", "198.51.100.10", 443) == "reaches");
  CHECK(ask(network, "internet", "web", 22) == "blocked at sg-web");
  CHECK(ask(network, "internet", "app", 443) == "blocked at i-app");
  CHECK(ask(network, "internet", "10.1.0.10", 443) == "blocked at ");
  CHECK(ask(network, "internet", "198.51.100.5", 443) == "blocked at nat-a");
  CHECK(ask(network, "subnet-public", "internet", 443) == "blocked at igw-a");
  CHECK(ask(network, "app", "198.51.100.10", 443) == "reaches");
  const Network moved = network_of(replaced(peered(), R"("subnet-public", "PrivateIpAddress": "10.1.0.10")",
                                            R"("subnet-private", "PrivateIpAddress": "10.1.1.11")"));
  CHECK(ask(moved, "internet", "web", 443) == "reply blocked at rtb-private");
}

TEST_CASE("Security groups are stateful, and their references cross peering", "[vpc]") {
  const Network network = network_of(peered());
  CHECK(ask(network, "app", "db", 5432) == "reaches");
  CHECK(ask(network, "10.1.1.10", "eni-db", 5432) == "reaches");
  CHECK(ask(network, "subnet-private", "db", 5432) == "blocked at sg-db");
  CHECK(ask(network, {.from = "subnet-private", .to = "db", .port = 5432, .from_groups = {"sg-app"}}) == "reaches");
  CHECK(ask(network, {.from = "app", .to = "db", .protocol = kUdp, .port = 5432}) == "blocked at sg-db");
  CHECK(ask(network, {.from = "app", .to = "web", .protocol = kIcmp}) == "reaches");
  CHECK(ask(network, {.from = "internet", .to = "web", .protocol = kIcmp}) == "blocked at sg-web");
}

TEST_CASE("Peering is not transitive, shares no gateway, and needs a route back", "[vpc]") {
  const Network network = network_of(peered());
  CHECK(ask(network, "app", "10.3.0.9", 80) == "blocked at pcx-ab");
  CHECK(ask(network, "db", "internet", 443) == "blocked at pcx-ab");
  CHECK(ask(network, "db", "s3", 443) == "blocked at pcx-ab");
  CHECK(ask(network, "db", "web", 443) == "reply blocked at rtb-public");
  CHECK(ask(network, "app", "10.2.9.9", 80) == "blocked at vpc-b");
  CHECK(ask(network_of(replaced(peered(), R"("Code": "active")", R"("Code": "pending-acceptance")")), "app", "db",
            5432) == "blocked at pcx-ab");
}

TEST_CASE("The longest prefix wins, also if it is a blackhole", "[vpc]") {
  const Network network =
      network_of(replaced(peered(), R"("10.1.1.0/24", "State": "active")", R"("10.1.1.0/24", "State": "blackhole")"));
  CHECK(ask(network, "app", "db", 5432) == "reply blocked at rtb-data");
  CHECK(answer_to(network, {.from = "app", .to = "db", .port = 5432}).path.decisive()->source.line == 8);
}

TEST_CASE("Network ACLs go by number, and see replies and a NAT gateway's ports", "[vpc]") {
  CHECK(ask(with_public_rules(acl_rule(99, false, "deny", "0.0.0.0/0", 443, 443)), "internet", "web", 443) ==
        "blocked at acl-public");
  CHECK(ask(with_public_rules(acl_rule(101, false, "deny", "0.0.0.0/0", 443, 443)), "internet", "web", 443) ==
        "reaches");
  CHECK(ask(with_public_rules(acl_rule(1, true, "deny", "0.0.0.0/0", 1024, 65535)), "internet", "web", 443) ==
        "reply blocked at acl-public");
  CHECK(ask(with_public_rules(acl_rule(1, false, "deny", "203.0.113.0/24", 443, 443)), "internet", "web", 443) ==
        "only for the source addresses 0.0.0.0-203.0.112.255, 203.0.114.0-255.255.255.255");
  CHECK(ask(with_public_rules(acl_rule(1, false, "deny", "10.0.0.0/8", 443, 443)), "internet", "web", 443) ==
        "reaches");
  CHECK(ask(with_public_rules(acl_rule(1, false, "deny", "10.1.1.0/24", 443, 443)), "app", "internet", 443) ==
        "blocked at acl-public");
  const Network linux_only = with_public_rules(acl_rule(1, false, "deny", "0.0.0.0/0", 1024, 32767));
  CHECK(ask(linux_only, "web", "internet", 443) == "only for source ports 32768-65535");
  CHECK(ask(linux_only, {.from = "web", .to = "internet", .port = 443, .source_ports = {32768, 60999}}) == "reaches");
  CHECK(ask(linux_only, {.from = "app", .to = "internet", .port = 443, .source_ports = {32768, 60999}}) ==
        "only for the NAT gateway's source ports 32768-65535");
  CHECK(ask(linux_only, "app", "s3", 443) == "reaches");
  CHECK(ask(with_public_rules(acl_rule(1, false, "deny", "0.0.0.0/0", 0, 65535)), "subnet-public", "web", 443) ==
        "reaches");
}

TEST_CASE("An answer about many packets agrees with trying the rules on each", "[vpc]") {
  Rng rng{52};
  for (int round = 0; round < thorough(2000, 60); ++round) {
    std::string rules;
    std::vector<Rule> made(6);
    for (std::size_t i = 0; i < made.size(); ++i) {
      const auto first = static_cast<std::uint32_t>(2000 + rng.below(8));
      const std::string block = fmt::format("10.1.1.{}/{}", rng.below(256), 24 + rng.below(3));
      made[i] = {.ports = {first, first + static_cast<std::uint32_t>(rng.below(9))},
                 .addresses = *parse_cidr(block),
                 .allows = rng.below(2) == 0};
      rules.insert(0, acl_rule(static_cast<int>(i) + 1, true, made[i].allows ? "allow" : "deny", block, first,
                               made[i].ports.last));
    }
    const Range ports{2005, 2005 + static_cast<std::uint32_t>(rng.below(4))};
    const Range hosts = usable_addresses(*parse_cidr("10.1.1.0/24"));
    bool some[2] = {};
    for (std::uint32_t address = hosts.first; address <= hosts.last; ++address) {
      for (std::uint32_t port = ports.first; port <= ports.last; ++port) {
        const auto rule = std::find_if(made.begin(), made.end(), [&](const Rule& r) {
          return r.addresses.contains({address, address}) && r.ports.contains({port, port});
        });
        some[rule == made.end() || rule->allows] = true;
      }
    }
    const Question question{.from = "subnet-private", .to = "web", .port = 443, .source_ports = ports};
    CHECK(answer_to(with_public_rules(rules), question).verdict == (!some[0]  ? Verdict::reaches
                                                                    : some[1] ? Verdict::partly
                                                                              : Verdict::blocked));
  }
}

TEST_CASE("A NAT gateway needs a way out of its own subnet", "[vpc]") {
  const std::string nat = R"("subnet-public", "State": "available")";
  CHECK(ask(network_of(replaced(peered(), nat, R"("subnet-private", "State": "available")")), "app", "internet", 80) ==
        "blocked at rtb-private");
  CHECK(ask(network_of(replaced(peered(), nat, R"("subnet-public", "State": "failed")")), "app", "internet", 80) ==
        "blocked at nat-a");
  const Network closed = network_of(with_private_nat());
  CHECK(ask(closed, "app", "internet", 80) == "blocked at igw-a");
  CHECK(ask(closed, "app", "s3", 443) == "reaches");
  CHECK(ask(closed, "app", "dynamodb", 443) == "blocked at igw-a");
  CHECK(ask(closed, "app", "192.0.2.1", 443).starts_with("only for an address in the gateway endpoint's prefix list"));
  CHECK(ask(network_of(peered()), {.from = "app", .to = "internet", .protocol = 50}) == "blocked at nat-a");
}

TEST_CASE("Prefix lists decide once their entries are given", "[vpc]") {
  const Question question{.from = "web", .to = "app", .protocol = kUdp, .port = 53};
  CHECK(cannot_tell(ask(network_of(peered()), question), "pl-0f.json"));
  CHECK(ask(loaded({{"a", peered()}, {"pl-0f.json", R"({"Entries": [{"Cidr": "10.1.0.0/24"}]})"}}), question) ==
        "reaches");
  CHECK(ask(loaded({{"a", peered()}, {"pl-0f.json", R"({"Entries": [{"Cidr": "10.9.0.0/24"}]})"}}), question) ==
        "blocked at sg-app");
  const Network closed = network_of(
      with_private_nat() +
      R"({"PrefixLists": [{"PrefixListId": "pl-53", "PrefixListName": "com.amazonaws.eu-west-1.s3", "Cidrs": ["192.0.2.0/24"]}]})");
  CHECK(ask(closed, "app", "192.0.2.1", 443) == "reaches");
  CHECK(ask(closed, "app", "s3", 443) == "reaches");
  CHECK(ask(closed, "app", "203.0.113.1", 443) == "blocked at igw-a");
}

TEST_CASE("What is not modelled or not given is named, if it could change the answer", "[vpc]") {
  const Network network = network_of(peered());
  CHECK(cannot_tell(ask(network, "app", "172.16.0.9", 80), "tgw-a"));
  CHECK(cannot_tell(ask(network, "192.168.0.9", "app", 80), "VPN"));
  CHECK(cannot_tell(ask(network, "app", "2001:db8::1", 80), "IPv6"));
  CHECK(cannot_tell(ask(network, "app", "10.1.0.2", 53), "DNS"));
  CHECK(cannot_tell(ask(network, "app", "10.1.0.77", 80), "describe-network-interfaces"));
  CHECK(cannot_tell(ask(network_of(replaced(peered(), R"("NatGatewayId": "nat-a")", R"("GatewayId": "vpce-wall")")),
                        "app", "internet", 80),
                    "firewall"));
  for (const auto& [key, command] :
       {std::pair("Subnets", "subnets"), std::pair("RouteTables", "route-tables"),
        std::pair("NetworkAcls", "network-acls"), std::pair("SecurityGroups", "security-groups"),
        std::pair("NatGateways", "nat-gateways"), std::pair("VpcEndpoints", "vpc-endpoints")})
    CHECK(cannot_tell(ask(network_of(without_listing(peered(), key)), "app", "sqs", 443),
                      std::string("describe-") + command));
  CHECK(cannot_tell(ask(network_of(without_listing(peered(), "VpcPeeringConnections")), "app", "db", 5432), "pcx-ab"));
  CHECK(ask(network_of(without_listing(peered(), "NetworkAcls")), "app", "db", 22) == "blocked at sg-db");
  CHECK(cannot_tell(ask(network_of(replaced(peered(), R"({"RouteTables")", R"({"NextToken": "a", "RouteTables")")),
                        "app", "db", 5432),
                    "whole output"));
  const Network inspected = network_of(
      peered() +
      R"({"RouteTables": [{"RouteTableId": "rtb-edge", "VpcId": "vpc-a", "Associations": [{"GatewayId": "igw-a"}],)"
      R"("Routes": [{"DestinationCidrBlock": "10.1.0.0/24", "State": "active", "GatewayId": "vpce-wall"}]}]})");
  CHECK(cannot_tell(ask(inspected, "internet", "web", 443), "vpce-wall"));
  CHECK(cannot_tell(ask(inspected, "app", "internet", 443), "vpce-wall"));
  const Network shut = network_of(replaced(
      peered(), R"("CidrBlock": "10.1.0.0/24")",
      R"("CidrBlock": "10.1.0.0/24", "BlockPublicAccessStates": {"InternetGatewayBlockMode": "block-ingress"})"));
  CHECK(cannot_tell(ask(shut, "internet", "web", 443), "Block Public Access"));
}

TEST_CASE("A port that only IPv6 may get to is not called closed", "[vpc]") {
  std::string text = replaced(peered(), R"("eni-web",)", R"("eni-web", "Ipv6Addresses": [{}],)");
  text = replaced(text, R"("IpPermissions": [)",
                  R"("IpPermissions": [{"IpProtocol": "tcp", "FromPort": 22, "ToPort": 22, "IpRanges": [], )"
                  R"("UserIdGroupPairs": [], "PrefixListIds": [], "Ipv6Ranges": [{"CidrIpv6": "::/0"}]}, )");
  const Network network = network_of(text);
  CHECK(cannot_tell(ask(network, "internet", "web", 22), "IPv6"));
  CHECK(ask(network, {.from = "internet", .to = "web", .port = 22, .only_ipv4 = true}) == "blocked at sg-web");
  CHECK(ask(network, "internet", "web", 23) == "blocked at sg-web");
}

TEST_CASE("Described load balancers, databases and endpoints are hosts", "[vpc]") {
  const std::string more = R"(
    {"LoadBalancers": [{"LoadBalancerArn": "arn:1", "LoadBalancerName": "front", "Scheme": "internet-facing", "SecurityGroups": ["sg-web"],
      "Type": "application", "State": {"Code": "active"},
      "AvailabilityZones": [{"SubnetId": "subnet-public"}, {"SubnetId": "subnet-private"}]}]}
    {"DBInstances": [{"DBInstanceIdentifier": "orders", "Endpoint": {"Port": 5432}, "VpcSecurityGroups": [{"VpcSecurityGroupId": "sg-db"}],
      "DBInstanceStatus": "available", "DBSubnetGroup": {"Subnets": [{"SubnetIdentifier": "subnet-data"}]}}]}
    {"VpcEndpoints": [{"VpcEndpointId": "vpce-q", "VpcEndpointType": "Interface", "ServiceName": "com.amazonaws.eu-west-1.sqs",
      "State": "available", "PrivateDnsEnabled": true, "SubnetIds": ["subnet-private"], "Groups": [{"GroupId": "sg-db"}]}]})";
  const Network network = network_of(peered() + more);
  CHECK(ask(network, "app", "orders", 5432) == "reaches");
  CHECK(cannot_tell(ask(network_of(peered() + replaced(more, "DBInstanceStatus", "Cut")), "app", "orders", 5432),
                    "Status"));
  CHECK(cannot_tell(ask(network_of(peered() + replaced(more, "Code", "Cut")), "internet", "front", 443), "no State"));
  CHECK(ask(network, "app", "sqs", 443) == "blocked at sg-db");
  CHECK(cannot_tell(ask(network, "internet", "front", 443), "describe-listeners"));
  const Network listening = network_of(
      peered() + more +
      R"({"Listeners": [{"ListenerArn": "l", "LoadBalancerArn": "arn:1", "Protocol": "HTTPS", "Port": 443}]})");
  CHECK(ask(listening, "internet", "front", 443) == "only for a destination in subnet-public");
  for (const char* state : {"stopped", "terminated"})
    CHECK(ask(network_of(replaced(peered(), "running", state)), "app", "i-web", 443) == "blocked at i-web");
}

TEST_CASE("A name that is wrong or ambiguous is refused", "[vpc]") {
  const auto refusal = [](const std::string& text, const std::string& to) {
    return std::get<InputError>(reach(network_of(text), {.from = "app", .to = to})).message;
  };
  CHECK(refusal(peered(), "subnet-dta").ends_with("did you mean \"subnet-data\"?"));
  CHECK(refusal(peered(), "10.2.0.0/24").ends_with("did you mean \"subnet-data\"?"));
  CHECK(refusal(peered(), "sg-db").ends_with("--to-group"));
  CHECK(
      refusal(replaced(peered(), R"("Value": "db")", R"("Value": "web")"), "web").ends_with("use an id: i-db, i-web"));
}

TEST_CASE("The packets of Batfish's tests end where they end there", "[vpc]") {
  const std::string folder = corpus_folder("aws") + "/vpc/";
  const std::vector<Node> packets = parse_documents("expected.json", text_of(folder + "expected.json"));
  CHECK(packets.size() == 13);
  for (const Node& packet : packets) {
    std::vector<InputFile> files;
    for (const auto& entry : std::filesystem::directory_iterator(folder + packet["network"].text))
      files.push_back({entry.path().string(), text_of(entry.path().string()), true});
    const Question question{.from = packet[packet["source_address"] ? "source_address" : "from"].text,
                            .to = packet["to"].text,
                            .protocol = packet["tcp"]           ? kTcp
                                        : packet["ip_protocol"] ? 107
                                                                : 0,
                            .port = parse_number(packet["tcp"].text, kLastPort).value_or(0)};
    const Network network = loaded(files);
    const Answer answer = answer_to(network, question);
    INFO(answer_text(question, answer));
    const bool leaves = packet["end"].text == "EXITS_NETWORK" || packet["end"].text.starts_with("goes out");
    CHECK(answer.verdict == (leaves ? Verdict::reaches : Verdict::blocked));
    // Batfish's hops are machines, gateways, subnets and VPCs. Ours name the rules, and say where they are.
    const Hop& last = answer.path.request.back();
    const std::string& end = packet["hops"].items.back().text;
    CHECK((end == "internet" ? last.kind == HopKind::internet
           : end.starts_with("i-")
               ? last.kind == HopKind::security_group && last.subnet == packet["hops"].items.end()[-2].text
               : last.id == end || (end.starts_with("subnet-") && last.subnet == end)));
    for (const Node& place : packet["hops"].items)
      CHECK(std::any_of(answer.path.request.begin(), answer.path.request.end(), [&](const Hop& hop) {
        return place.text == end || hop.id == place.text || hop.subnet == place.text || hop.vpc == place.text ||
               (place.text == "internet" && hop.kind == HopKind::internet);
      }));
  }
}

}  // namespace
}  // namespace netsplit::aws::network::reach_test
