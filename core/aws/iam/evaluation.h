#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/aws/assumptions.h"
#include "core/aws/iam/steps.h"

// AWS's decision on one request, after "Policy evaluation logic" in the IAM User Guide.
namespace netsplit::aws {

enum class Decision : std::uint8_t { allowed, explicit_deny, implicit_deny, cannot_tell };

struct Evaluation {
  std::string principal;
  std::string action;
  std::string resource;
  Decision decision = Decision::cannot_tell;
  Truth allowed;       ///< For `cannot_tell`, it names all that could change the answer.
  std::string reason;  ///< A clause.
  std::optional<Finding> deciding;
  std::vector<Step> steps;
  std::vector<std::string> not_given;  ///< As in RequestPlan.
  std::vector<Assumption> assumptions;
  Context context;           ///< What the conditions were compared with.
  std::string key_of = {};   ///< For a request to KMS that a call brings about: the encrypted resource's logical id.
  bool starts_task = false;  ///< ECS makes it for a task's execution role.

  bool is_dependency() const { return starts_task || !key_of.empty(); }
};

Evaluation evaluate(const Organization& organization, const Caller& caller, const Request& request);

}  // namespace netsplit::aws
