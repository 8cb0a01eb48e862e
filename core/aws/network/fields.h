#pragma once
#include "core/aws/network/node.h"

namespace netsplit::aws::network {

/// Reads the fields that the EC2 API and CloudFormation share. A field that is missing, unresolved or malformed gives the widest
/// value, and the first such field leaves a doubt.
class Fields {
 public:
  Fields(const std::string& file, const Node& object, std::string inherited_doubt = {});

  const Node& operator[](std::string_view name) const { return object_[name]; }
  const Source& source() const { return source_; }
  const std::string& doubt() const { return doubt_; }
  void add_doubt(const std::string& doubt);

  std::string text(const Node& value, std::string_view what);
  std::string text(std::string_view name) { return text(object_[name], name); }
  std::optional<Range> cidr(std::string_view name);
  std::optional<Range> address(std::string_view name);
  std::optional<std::uint32_t> number(const Node& value, std::string_view what, std::uint32_t most);
  /// False if the field is missing.
  bool flag(std::string_view name);

  /// With the Name tag, and the doubt so far.
  Resource resource(std::string id) const;
  /// Protocol and ports of a security group's rule, with the doubt so far.
  Rule group_rule();
  /// A rule for a port that a load balancer or a database listens on.
  Rule listener(const Node& protocol, const Node& port);
  void add_acl_entry(Filter& acl);
  /// Nothing for a route of IPv6.
  std::optional<Route> route(const Network& network);

 private:
  void expected(const Node& value, std::string_view what, std::string_view kind);
  void read_ports(Rule& rule, const Node& first, const Node& last);
  int protocol(std::string_view name);

  const Node& object_;
  Source source_;
  std::string doubt_;
};

/// "s3" of "com.amazonaws.eu-west-1.s3". Empty for a service that is not AWS's own.
std::string service_of(std::string_view service_name);

}  // namespace netsplit::aws::network
