#pragma once
#include <utility>

#include "core/base/assumption.h"

// What `aws may`, `aws who` and `aws reach` may assume where the files are silent.
namespace netsplit::aws {

inline constexpr AssumptionKind kAssumptions[] = {
    {"same-account", "the resource belongs to the caller's account"},
    {"not-a-member", "the account {}, which the tree lacks, is not a member"},
    {"member-account", "the caller's account is a member below these SCPs, and not the management account"},
    {"full-access", "FullAWSAccess is attached beside the {}, which only deny"},
    {"no-other-identity-policies", "the caller has no identity policies but those that were given"},
    {"no-identity-deny", "the caller's identity policies that were not given have no Deny"},
    {"boundary-replaces", "the boundary that was given replaces the one in the account"},
    {"other-accounts-allow", "the identity policies in accounts that no file lists allow it"},
    {"unlisted-identities-allow", "where no file lists an account's users and roles, their identity policies allow it"},
    {"no-other-policies", "since none was given, there is no {}"},
    {"public-access-unblocked", "S3 Block Public Access does not restrict the bucket"},
    {"public-access-settings",
     "the Block Public Access settings that were given are those of this bucket or its account"},
    {"action-keys", "{} never has the key {}, as AWS's Service Authorization Reference says"},
    {"home-region", "the request goes to {}, where this global service has its endpoint"},
    {"stack-environment", "the stack is in the {} {}; --parameter {}=VALUE puts it elsewhere"},
    {"templates-are-whole", "nothing outside the templates adds policies or tags to what they create"},
    {"resource-region", "the request goes to the region in the resource's ARN"},
    {"uses-tls", "the request uses TLS, so aws:SecureTransport is true"},
    {"default-key", "the object is encrypted with its bucket's default key"},
    {"role-tags", "the session has the role's tags, and none of its own"},
    {"absent-keys", "the request lacks {}"},
    {"plain-variables", "${...} is plain text in {}, which lacks Version 2012-10-17"},
    {"no-users", "the account {} has no users, and no --filter left them out"},
    {"bucket-owner", "the bucket belongs to the account {}"},
    {"other-resource", "{} is the policy of another resource"},
    {"policy-replaces", "the {} that was given replaces the one in the account"},
    {"whole-descriptions", "The descriptions are filtered at most by VPC, so no rule or route table is left out."},
    {"private-address", "{} is called at its private address, not its public one."},
    {"policies-allow", "Policies allow the call: only the network is checked."},
    {"subnet-host", "The host in {} has {} public address{}."},
    {"new-host", "A new host has {}, without a public address{}."},
    {"is-export", "{} is the name of an export, as no template has such a parameter."},
    {"nested-templates", "A nested stack's template is the file with the name in its URL."},
    {"stray-keys", "The stack can be deployed, although {}."},
    {"default-parameters", "Parameters that were not given have their defaults."},
};

inline Assumption assumption(std::string_view id, std::vector<std::string> arguments = {}) {
  return make_assumption(kAssumptions, id, std::move(arguments));
}

}  // namespace netsplit::aws
