#pragma once
#include "core/aws/network/fields.h"
#include "core/aws/network/readers.h"

// The output of `aws ec2 describe-*`, and of the same commands for load balancers and databases.
namespace netsplit::aws::network {

/// One resource of a listing.
struct Item {
  const std::string& file;
  const Node& node;
  std::string id;
  bool whole;  ///< The listing has no further page, and was not cut out with --query.

  const Node& operator[](std::string_view name) const { return node[name]; }
  Fields fields() const { return {file, node}; }
  Item part(const Node& inner, const std::string& what) const { return {file, inner, what + " of " + id, whole}; }
};

/// A field that has one of these values, in lower case. Empty if it is missing.
std::string one_of(const Item& item, const Node& field, std::string_view values);
/// Empty for the first of the states, in which it works.
std::string idle_state(const Item& item, const Node& state, std::string_view states);
/// For a field that the command always prints.
std::string doubt_if_missing(const Item& item, std::string_view field, std::string_view inner = {});
/// The ids in a list of ids, or of objects that have them in this field.
std::vector<std::string> ids_in(const Node& list, std::string_view field);

class Descriptions {
 public:
  explicit Descriptions(Network& network) : network_(network) {}

  // described_vpcs.cpp
  void vpc(const Item& item);
  void subnet(const Item& item);
  void internet_gateway(const Item& item);
  void prefix_list(const Item& item);
  void prefix_list_entries(const FileRoot& document);
  void route_table(const Item& item);
  void acl(const Item& item);
  void group(const Item& item);
  void peering(const Item& item);
  void finish(bool lists_endpoints);

  // described_hosts.cpp
  void endpoint(const Item& item);
  void nat_gateway(const Item& item);
  void instance(const Item& item);
  void interface(const Item& item);
  void listener(const Item& item);
  void load_balancer(const Item& item);
  void database(const Item& item);

 private:
  void note_gateway(const Route& route, Vpc& vpc) const;
  void add_in_subnets(Host host, std::vector<std::string> subnets);
  void add_interface(const Item& item, Host host, std::string_view groups);

  Network& network_;
  ById<std::size_t> interfaces_;       ///< Indexes of hosts, for the interfaces that an earlier listing had.
  ById<std::vector<Rule>> listeners_;  ///< By the load balancer's ARN.
  ById<std::string> default_acls_;
  ById<Source> attachments_;           ///< Where an internet gateway lists its VPCs.
  ById<std::string> unplaced_tables_;  ///< By VPC, a route table whose associations are not known.
  bool vague_endpoints_ = false;       ///< An endpoint does not say which name leads to it.
};

}  // namespace netsplit::aws::network
