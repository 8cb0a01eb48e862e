#pragma once
#include <optional>
#include <string>
#include <vector>

#include "core/aws/assumptions.h"
#include "core/aws/iam/evaluation.h"

// The two questions that people ask, with their input checked. An error's path names the part at fault, such as "resource".
namespace netsplit::aws {

/// An evaluation for each role that is assumed on the way, the request's own, and those for its key. These end early at a
/// denial. Last come those of an ECS task's execution role.
struct MayAnswer {
  std::vector<Evaluation> evaluations;
  Truth allowed;

  /// The evaluation that gives the answer.
  const Evaluation& decisive() const;
};

/// May the principal make this request, after assuming these roles one after another? Loose identity policies and a loose
/// boundary are the principal's own. Loose session and resource policies bear on the request at the end.
Expected<MayAnswer> may(const Organization& organization, const std::string& principal,
                        const std::vector<std::string>& roles, const Request& request);

struct WhoAnswer {
  struct Entry {
    std::string principal;
    std::vector<std::string> roles;  ///< What it must assume first, in this order.
    Truth allowed;                   ///< True or unknown.
    std::optional<Finding> deciding;
    std::string logical_id = {};  ///< Set if a template declares the principal.
  };
  std::vector<Entry> entries;  ///< By principal.

  std::vector<std::string> gaps;       ///< Why the list may be incomplete.
  std::vector<std::string> not_given;  ///< As in RequestPlan.
  std::vector<Assumption> assumptions;
};

/// Who may make this request, directly or through roles? It tries the organization's users, roles and root users, and all
/// that the resource's policy or a trust policy on the way names.
Expected<WhoAnswer> who(const Organization& organization, const Request& request);

std::optional<InputError> check_request(const Organization& organization, const Request& request);
/// The request to assume a role on the way to `request`, with what the two have in common.
Request request_to_assume(const Caller& caller, const std::string& role_arn, const Request& request);

}  // namespace netsplit::aws
