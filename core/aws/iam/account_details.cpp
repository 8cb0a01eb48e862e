// Reads the output of `aws iam get-account-authorization-details`, and of get-role, list-roles and get-user.
#include "core/aws/iam/arn.h"
#include "core/aws/iam/reader.h"

namespace netsplit::aws {
namespace {

/// The command prints these lists even if they are empty, so one that is not there was cut out.
void add_cut_lists(const Cursor& json, Identity& identity) {
  const std::string_view type = parse_arn(identity.arn).value_or(Arn{}).type();
  const char* const own = type == "user" ? "GroupList" : type == "role" ? "RolePolicyList" : "GroupPolicyList";
  for (const std::string list : {own, "AttachedManagedPolicies"})
    if (!json[list])
      identity.policies.push_back(
          missing_policy("the " + list + " of " + identity.arn + " (get the account details without --query)"));
}

constexpr const char* kDetailLists[] = {"UserDetailList", "GroupDetailList", "RoleDetailList"};

/// Details are those of one account. Empty if no ARN has its id.
std::string account_of_details(const Cursor& json) {
  for (const char* list : kDetailLists)
    for (const Cursor& identity : json.each(list)) {
      const std::string text = identity["Arn"].string();
      if (const auto arn = parse_arn(text); arn && is_account_id(arn->account)) return std::string(arn->account);
    }
  return {};
}

}  // namespace

void PolicyReader::read_account_details(const Cursor& json) {
  if (json["IsTruncated"].boolean() || json["NextToken"]) organization_.truncated_files.push_back(json.location().file);
  const bool looks_filtered = !json["UserDetailList"] || json.each("Policies").empty();
  const std::string id = account_of_details(json);
  for (const char* list : kDetailLists)
    for (const Cursor& identity : json.each(list)) {
      Account& account = read_listed_identity(identity, true, static_cast<bool>(identity["Tags"]), id);
      account.has_details = true;
      account.looks_filtered |= looks_filtered;
    }
  for (const Cursor& policy : json.each("Policies"))
    for (const Cursor& version : policy.each("PolicyVersionList"))
      if (version["IsDefaultVersion"].boolean() && version["Document"])
        define(policy.at("Arn").string(), version.at("Document"), Principals::forbidden);
}

Account& PolicyReader::read_listed_identity(const Cursor& json, bool has_policies, bool has_tags,
                                            std::string_view account) {
  Identity identity{.arn = json.at("Arn").string(),
                    .unique_id = json["UserId"].string() + json["RoleId"].string(),
                    .policies_are_known = has_policies,
                    .tags_are_known = has_tags};
  if (const std::size_t at = identity.arn.find("::aws:"); at != std::string::npos && !account.empty())
    identity.arn.replace(at + 2, 3, account);
  if (has_policies) add_cut_lists(json, identity);
  for (const char* list : {"UserPolicyList", "GroupPolicyList", "RolePolicyList"})
    for (const Cursor& policy : json.each(list))
      identity.policies.push_back(
          read_policy(policy.at("PolicyDocument"), policy.at("PolicyName").string(), Principals::forbidden));
  for (const Cursor& attached : json.each("AttachedManagedPolicies"))
    identity.policies.push_back(managed(attached.at("PolicyArn").string()));
  for (const Cursor& group : json.each("GroupList")) identity.groups.push_back(group.string());
  if (const Cursor boundary = json["PermissionsBoundary"])
    identity.boundary = managed(boundary.at("PermissionsBoundaryArn").string());
  if (const Cursor trust = json["AssumeRolePolicyDocument"])
    identity.trust = read_policy(trust, json["RoleName"].string(), Principals::required);
  for (const Cursor& tag : json.each("Tags")) identity.tags[tag.at("Key").string()] = tag["Value"].string();
  return add_identity(json, std::move(identity));
}

}  // namespace netsplit::aws
