// Reads our own format for a whole organization, which web/manual/reference/iam.md describes.
#include "core/aws/iam/arn.h"
#include "core/aws/iam/reader.h"
#include "core/text/plain_text.h"

namespace netsplit::aws {
namespace {

TagMap read_tag_map(const Cursor& owner) {
  TagMap tags;
  for (const Cursor& tag : owner["tags"].map()) tags[std::string(tag.key())] = tag.string();
  return tags;
}

std::string read_account_id(const Cursor& json) {
  if (!json.is(Cursor::Shape::text) || !is_account_id(json.string()))
    json.expected("an account's id: 12 digits in quotes");
  return json.string();
}

}  // namespace

void PolicyReader::read_organization(const Cursor& json) {
  json.allow_only({"id", "management_account", "policies", "root", "outside_accounts"});
  for (const Cursor& policy : json["policies"].map())
    define(std::string(policy.key()), policy, parse_arn(policy.key()) ? Principals::forbidden : Principals::either);
  if (const Cursor root = json["root"]) {
    if (!organization_.tree.empty()) root.refuse("found a second root, expected one organization in all files");
    organization_.id = json["id"].string();
    if (const Cursor management = json["management_account"])
      organization_.management_account = read_account_id(management);
    read_unit(root, std::nullopt);
  }
  for (const Cursor& account : json.each("outside_accounts")) read_account(account, std::nullopt);
}

SharedPolicy PolicyReader::read_attached(const Cursor& json, const std::string& owner, Principals principals) {
  if (!json.is(Cursor::Shape::text)) return read_policy(json, owner, principals);
  const std::string name = json.string();
  const bool needs_principals = principals == Principals::required;
  if (!needs_principals && parse_arn(name)) return managed(name);
  const auto entry = managed_.find(name);
  if (entry == managed_.end()) {
    if (name == full_access()->name && !needs_principals) return full_access();
    std::vector<std::string_view> names{full_access()->name};
    for (const auto& known : managed_) names.emplace_back(known.first);
    json.expected("a policy, or a name from \"policies\"" + did_you_mean(name, names));
  }
  if (entry->second->names_principals() != needs_principals)
    json.expected(needs_principals ? "a policy with Principal" : "a policy without Principal");
  return entry->second;
}

std::size_t PolicyReader::read_node(const Cursor& json, std::optional<std::size_t> parent) {
  TreeNode node{json["name"].string(), json["id"].string(), parent, {}, {}};
  if (node.name.empty()) node.name = parent ? node.id : "root";
  if (node.name.empty()) json.expected("a unit with a \"name\"");
  if (!json["scps"]) node.scps.push_back(full_access());
  for (const Cursor& scp : json.each("scps")) node.scps.push_back(read_attached(scp, node.name, Principals::forbidden));
  for (const Cursor& rcp : json.each("rcps")) node.rcps.push_back(read_attached(rcp, node.name, Principals::required));
  organization_.tree.push_back(std::move(node));
  return organization_.tree.size() - 1;
}

void PolicyReader::read_unit(const Cursor& json, std::optional<std::size_t> parent) {
  json.allow_only({"name", "id", "scps", "rcps", "units", "accounts"});
  const std::size_t node = read_node(json, parent);
  for (const Cursor& unit : json.each("units")) read_unit(unit, node);
  for (const Cursor& account : json.each("accounts")) read_account(account, node);
}

void PolicyReader::read_account(const Cursor& json, std::optional<std::size_t> parent) {
  json.allow_only({"id", "name", "scps", "rcps", "users", "groups", "roles", "resources"});
  const std::string id = read_account_id(json.at("id"));
  Account& account = organization_.accounts[id];
  if (account.node || account.is_outside) json.refuse("found the account " + id + " again, expected it once");
  if (parent)
    account.node = read_node(json, parent);
  else if (json["scps"] || json["rcps"])
    json.refuse("found control policies outside the organization, expected them below \"root\"");
  account.is_outside = !parent;
  for (const std::string type : {"group", "user", "role"})
    for (const Cursor& identity : json.each(type + 's')) read_identity(identity, id, type);
  for (const Cursor& resource : json.each("resources")) read_owned_resource(resource, id);
}

void PolicyReader::read_identity(const Cursor& json, const std::string& account, const std::string& type) {
  if (type == "group") json.allow_only({"name", "policies"});
  if (type == "user") json.allow_only({"name", "id", "policies", "groups", "boundary", "tags"});
  if (type == "role") json.allow_only({"name", "id", "policies", "trust", "boundary", "tags"});
  const std::string name = json.at("name").string();
  Identity identity{.arn = "arn:aws:iam::" + account + ':' + type + '/' + name,
                    .unique_id = json["id"].string(),
                    .tags = read_tag_map(json)};
  for (const Cursor& policy : json.each("policies"))
    identity.policies.push_back(read_attached(policy, name, Principals::forbidden));
  for (const Cursor& group : json.each("groups")) {
    if (!organization_.identity(account, "group", group.string())) group.expected("one of this account's \"groups\"");
    identity.groups.push_back(group.string());
  }
  if (const Cursor boundary = json["boundary"])
    identity.boundary = read_attached(boundary, name, Principals::forbidden);
  if (const Cursor trust = json["trust"]) identity.trust = read_attached(trust, name, Principals::required);
  add_identity(json, std::move(identity));
}

void PolicyReader::read_owned_resource(const Cursor& json, const std::string& account) {
  json.allow_only({"arn", "policy", "tags", "acls", "grants"});
  const std::string text = json.at("arn").string();
  const auto arn = parse_arn(text);
  if (!arn || (!arn->account.empty() && arn->account != account))
    json.at("arn").expected("the ARN of a resource of the account " + account);
  if (arn->service == "iam" || (arn->service == "s3" && arn->account.empty() && arn->type() != arn->resource))
    json.at("arn").expected("a resource that holds a policy: list an object's bucket, and a role under \"roles\"");
  OwnedResource resource{account, nullptr, read_tag_map(json), json["acls"].boolean() || json["grants"].boolean()};
  if (const Cursor policy = json["policy"])
    resource.policy = read_attached(policy, std::string(arn->resource), Principals::required);
  if (!organization_.resources.emplace(text, std::move(resource)).second)
    json.refuse("found " + one_line(text, 200) + " again, expected it once");
}

}  // namespace netsplit::aws
