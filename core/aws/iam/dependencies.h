#pragma once
#include <string_view>
#include <vector>

#include "core/aws/iam/evaluation.h"

// The further requests that AWS makes for a call. Each list ends early at a denial.
namespace netsplit::aws {

/// What the service asks of KMS in the caller's name. Empty if the call needs no permission for a key.
std::vector<Evaluation> evaluate_key_use(const Organization& organization, const Caller& caller,
                                         const Request& request);

/// The ECS service or task definition with this name, if ECS makes this request to start its tasks. Otherwise null.
const StackResource* task_fetching(const Organization& organization, std::string_view name, const Request& request);
/// That request, made by the execution role. REQUIRES: `task_fetching` gave the task for this request.
std::vector<Evaluation> evaluate_task_start(const Organization& organization, const StackResource& task,
                                            const Request& request);

}  // namespace netsplit::aws
