#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "core/aws/assumptions.h"
#include "core/aws/iam/request.h"

// Which of the policies in the files is that of the request's resource.
namespace netsplit::aws {

struct ResourcePolicy {
  Policies policies;  ///< A missing one if the files do not say which it is.
  std::vector<Assumption> assumptions;
};

/// The policy on the resource itself that bears on this action. `title` is what the assumptions call it.
ResourcePolicy resource_policy(const Organization& organization, const Request& request,
                               const std::string& title = "resource policy");
/// The user, group or role with this ARN, if a file describes it.
const Identity* identity_at(const Organization& organization, std::string_view resource);
/// Whether a role's trust policy decides this action, in lower case.
bool is_trust_action(std::string_view action);

}  // namespace netsplit::aws
