#pragma once
#include <string>
#include <vector>

#include "core/aws/assumptions.h"
#include "core/aws/network/network.h"
#include "core/text/input_error.h"

// Whether a packet gets from here to there, and its reply back.
namespace netsplit::aws::network {

struct Question {
  /// An id, a Name tag, a logical id, an address, a subnet (for a host that would be started there), or "internet".
  std::string from;
  std::string to;  ///< The same, or a service such as "s3".
  int protocol = kTcp;
  std::uint32_t port = 0;  ///< Of TCP and UDP. ICMP is a ping.
  Range source_ports = kEphemeralPorts;
  std::vector<std::string> from_groups;  ///< Instead of the security groups that it has.
  std::vector<std::string> to_groups;
  bool only_ipv4 = false;  ///< That IPv6 might get through is no reason for doubt.
};

/// Where AWS or the client picks an address or a port, all that it may pick. All addresses stand for any public one.
struct Packet {
  int protocol = kTcp;
  Range source;
  Range destination;
  Range source_ports;
  Range ports;  ///< For ICMP, the type.
};

enum class HopKind : std::uint8_t {
  host,
  security_group,
  network_acl,
  route_table,
  vpc,
  subnet,
  nat_gateway,
  internet_gateway,
  peering,
  gateway_endpoint,
  internet,
  service
};
enum class Outcome : std::uint8_t { passes, drops, unknown };

struct Hop {
  HopKind kind = HopKind::host;
  Outcome outcome = Outcome::passes;
  std::string id;
  std::string name;
  std::string vpc;     ///< Empty outside of VPCs.
  std::string subnet;  ///< Empty, like `zone`, for what is regional.
  std::string zone;
  std::string text;  ///< What happens here, as a clause.
  Source source;     ///< Of the rule that decided, or else of the resource.
  std::string fix;   ///< If it drops, the likely fix; if that is unknown, the doubt.
  Packet packet;     ///< As it leaves this hop.
  bool translates = false;
};

/// A path goes on after a filter whose outcome is unknown, since a later hop may still drop the packet.
struct Path {
  std::vector<Hop> request;
  std::vector<Hop> reply;

  /// The hop that drops the packet, or else the first unknown one. Null if the reply arrives.
  const Hop* decisive() const;
  Outcome outcome() const { return decisive() ? decisive()->outcome : Outcome::passes; }
};

/// `partly`: for some addresses, ports or zones, and not for others.
enum class Verdict : std::uint8_t { reaches, blocked, partly, unknown };

struct Answer {
  Verdict verdict = Verdict::unknown;
  Path path;                          ///< Unless it reaches, one that fails.
  std::vector<std::string> only_for;  ///< If partly, what the working cases have in common: "source ports 32768-65535".
  std::vector<std::string> doubts;
  std::vector<Assumption> assumed;
};

/// An error is a name that the network does not have, or has twice.
Expected<Answer> reach(const Network& network, const Question& question);

}  // namespace netsplit::aws::network
