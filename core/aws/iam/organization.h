#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/aws/iam/policy.h"
#include "core/base/assumption.h"

namespace netsplit::aws {

using TagMap = std::map<std::string, std::string>;

/// A user, a group or a role.
struct Identity {
  std::string arn;
  std::string unique_id;  ///< Such as AROA...; empty if it is not known.
  Policies policies;
  bool policies_are_known = true;  ///< False if only `get-role` described it.
  std::vector<std::string> groups;
  SharedPolicy boundary;
  SharedPolicy trust;
  TagMap tags;
  bool tags_are_known = true;  ///< `list-roles` leaves them out.
  std::string logical_id;      ///< Set if a template declares it.

  /// Whether it comes from a list of all identities of its account.
  bool is_from_full_list() const { return policies_are_known && logical_id.empty(); }
};

struct Account {
  std::optional<std::size_t> node;  ///< Its place in the tree, if it is a member.
  bool is_outside = false;          ///< It is known to be in no organization.
  bool has_details = false;         ///< Account details list it. They do not say whether `--filter` left something out.
  bool looks_filtered = false;  ///< They lack the list of users, or have no managed policy, as no whole account does.
  /// By type and name, without the path: "user/alice", "group/admins", "role/deploy".
  std::map<std::string, Identity, std::less<>> identities;
};

/// The root, an organizational unit or a member account: a level at which control policies are attached.
struct TreeNode {
  std::string name;
  std::string id;  ///< Such as r-ab12, ou-ab12-11111111 or an account's; may be empty.
  std::optional<std::size_t> parent;
  Policies scps;
  Policies rcps;  ///< Without RCPFullAWSAccess, which cannot be detached.
};

/// The settings of S3 Block Public Access that refuse requests.
struct PublicAccessBlock {
  Truth restricts_buckets;
  Truth blocks_acls;
};

/// A KMS key that encrypts a resource's data.
struct EncryptionKey {
  enum class State : std::uint8_t { customer_managed, disabled, aws_managed, unknown };
  State state = State::unknown;
  std::string arn = {};  ///< Empty for an AWS managed key. For an unknown one, its alias or placeholder.
  Truth applies = true;
};

struct OwnedResource {
  std::string account;
  SharedPolicy policy;
  TagMap tags;
  bool has_grants = false;  ///< A bucket has ACLs, or a key has grants. Neither is modelled.
  bool tags_are_known = true;
  PublicAccessBlock public_access = {};
  std::string logical_id = {};  ///< Set if a template declares it.
  std::vector<EncryptionKey> keys = {};
};

/// What ECS fetches with a task's execution role before the containers start.
struct TaskStart {
  struct Fetch {
    std::string action;
    std::string arn;
    Truth happens;
  };
  bool has_role = false;
  std::string role;  ///< Its ARN; empty if that is not known.
  std::vector<Fetch> fetches;
};

struct StackResource {
  std::string id;
  std::string arn;        ///< Empty if its form is not known.
  std::string principal;  ///< The ARN of the user or role that it is, or runs as; may be empty.
  std::string
      untrusted_service;  ///< Set if that role does not trust the service that would assume it for this resource.
  TaskStart start = {};
};

/// What CloudFormation templates add beside identities and resources.
struct StackFacts {
  std::vector<StackResource> resources;
  std::map<std::string, std::string, std::less<>>
      unplaced_policies;          ///< By service, a policy whose resource is not known.
  std::vector<std::string> gaps;  ///< Why there may be more identities or policies.
  std::vector<Assumption> assumed;
};

/// All that is known of an organization and the accounts around it. Evaluations only read it, so any number can share one.
struct Organization {
  std::string id;
  std::string management_account;
  std::vector<TreeNode> tree;  ///< Parents come before their children. Empty if only accounts are known.
  std::map<std::string, Account, std::less<>> accounts;
  std::map<std::string, OwnedResource, std::less<>> resources;  ///< By ARN.
  std::vector<std::string> truncated_files;                     ///< They say that more pages follow.
  StackFacts stacks;

  const Account* account(std::string_view account_id) const;
  const Identity* identity(std::string_view account_id, std::string_view type, std::string_view name) const;
  /// The resource itself, or the bucket of an object, or the table of an index.
  const OwnedResource* resource(std::string_view arn) const;
  /// From the root down to the account; empty if it is no member.
  std::vector<const TreeNode*> path_to(std::string_view account_id) const;
};

/// Policies that are attached to nothing in the organization, and apply to the request at hand.
struct LoosePolicies {
  struct Owned {
    std::string owner;  ///< "role/deploy" or "group/admins"; empty for the caller, whoever that is.
    SharedPolicy policy;
  };
  struct AtLevel {
    std::string level;  ///< A name or id in the tree. Without a tree, any name.
    SharedPolicy policy;
  };
  struct OnResource {
    std::string arn;  ///< Of the resource that its file names, with `*` for parts that it leaves out; may be empty.
    SharedPolicy policy;
  };
  std::vector<Owned> identity;
  std::vector<AtLevel> scps;
  std::vector<AtLevel> rcps;
  Policies boundary;
  Policies session;
  Policies resource;              ///< Said to be the policy of the request's resource.
  std::vector<OnResource> found;  ///< Policies with Principal, which may be those of other resources.
  Policies endpoint;
  bool has_grants = false;  ///< As in OwnedResource.
  std::optional<PublicAccessBlock>
      public_access;  ///< Its files name no bucket, so a setting on which they differ is unknown.
};

}  // namespace netsplit::aws
