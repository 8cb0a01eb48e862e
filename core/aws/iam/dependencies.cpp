#include "core/aws/iam/dependencies.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/aws/iam/arn.h"
#include "core/aws/iam/stack_resources.h"
#include "core/aws/stack_names.h"
#include "core/base/ascii.h"
#include "core/text/words.h"

namespace netsplit::aws {
namespace {

struct KeyActions {
  std::string_view calls;  ///< In lower case.
  std::string_view needed;
  std::string_view arn_context = {};  ///< The entry of the encryption context that holds the resource's ARN.
};
constexpr KeyActions kKeyActions[] = {
    // SQS and SNS Developer Guides, "Key management"
    {"sqs:sendmessage sns:publish", "kms:GenerateDataKey kms:Decrypt"},
    {"sqs:receivemessage", "kms:Decrypt"},
    // S3 User Guide, on SSE-KMS
    {"s3:putobject", "kms:GenerateDataKey"},
    {"s3:getobject s3:getobjectversion", "kms:Decrypt"},
    // Secrets Manager User Guide, "Secret encryption and decryption"
    {"secretsmanager:putsecretvalue", "kms:GenerateDataKey", "SecretARN"},
    {"secretsmanager:getsecretvalue", "kms:Decrypt", "SecretARN"},
    // Kinesis Developer Guide, "Permissions to use user-generated KMS keys"
    {"kinesis:putrecord kinesis:putrecords", "kms:GenerateDataKey"},
    {"kinesis:getrecords", "kms:Decrypt"},
    // DynamoDB Developer Guide, "Encryption at rest usage notes": reads and writes both decrypt the table's key
    {"dynamodb:getitem dynamodb:putitem dynamodb:updateitem dynamodb:deleteitem dynamodb:batchgetitem "
     "dynamodb:batchwriteitem dynamodb:conditioncheckitem dynamodb:query dynamodb:scan dynamodb:partiqlselect "
     "dynamodb:partiqlinsert dynamodb:partiqlupdate dynamodb:partiqldelete",
     "kms:Decrypt"}};

/// An answer that takes no policy. `refusal` is the reason if it is a denial.
Evaluation decided_without_policies(std::string principal, const Request& request, const Truth& allowed,
                                    const std::string& refusal) {
  return {std::move(principal),
          request.action,
          request.resource,
          allowed.is_unknown() ? Decision::cannot_tell : Decision::implicit_deny,
          allowed,
          allowed.is_unknown() ? allowed.doubts().begin()->text : refusal};
}

/// The denial of a request that may never be made decides nothing.
void count_only_if(const Truth& is_made, Evaluation& evaluation) {
  evaluation.allowed |= !is_made;
  if (!evaluation.allowed.is_unknown()) return;
  evaluation.decision = Decision::cannot_tell;
  evaluation.deciding.reset();
}

Request request_to_kms(const Organization& organization, const Caller& caller, const Request& call,
                       const KeyActions& row, const std::string& key) {
  Request request{"", key, "", call.context, call.loose, call.switched_off};
  request.loose.resource.clear();
  request.loose.endpoint.clear();
  if (organization.resource(key)) request.loose.found.clear();
  Context& context = request.context;
  // The service makes this request, so it does not pass the caller's VPC endpoint.
  std::erase_if(context.keys, [](const auto& entry) {
    return !is_one_of(service_of(entry.first), "aws kms") ||
           contains_any(entry.first, {"aws:resource", "aws:sourcevpc", "aws:vpc"});
  });
  context.closed_prefixes.insert(context.closed_prefixes.end(), {"aws:sourcevpc", "aws:vpc"});
  context.keys["aws:securetransport"] = {"true"};
  if (!row.arn_context.empty()) context.keys["kms:encryptioncontext:" + lower_case(row.arn_context)] = {call.resource};
  if (!caller.has_account()) return request;
  const std::string service = lower_case(service_of(call.action));
  context.keys["aws:viaawsservice"] = {"true"};
  context.keys.try_emplace("kms:viaservice", Context::Values{fmt::format("{}.{}.amazonaws.com", service,
                                                                         parse_arn(key).value_or(Arn{}).region)});
  return request;
}

/// Nothing if the caller needs no permission.
std::optional<Evaluation> evaluate_key(const Organization& organization, const Caller& caller, Request request,
                                       const EncryptionKey& key, const std::string& owner) {
  using State = EncryptionKey::State;
  if (key.state == State::customer_managed) return evaluate(organization, caller, request);
  if (key.state == State::disabled)
    return decided_without_policies(caller.label(), request, false, "the key is disabled");
  if (key.state == State::unknown)
    return decided_without_policies(
        caller.label(), request,
        Truth::unknown(
            fmt::format("no file says which key {} is; give its template, or its ARN with --parameter", key.arn)),
        "");
  const Truth is_owner = is_same_stack_account(owner, caller.account);
  if (is_owner.is_true()) return std::nullopt;
  request.resource = "the AWS managed key";
  return decided_without_policies(caller.label(), request, is_owner,
                                  "an AWS managed key serves only the users and roles of its own account");
}

/// A bucket's key is only a default, which an upload may replace.
Truth uses_default_key(const Caller& caller, const Request& request, const EncryptionKey& key) {
  if (lower_case(request.action) != "s3:putobject") return true;
  const auto header = [&](std::string_view name) {
    const Context::Values* values = request.context.find(name);
    return values && !values->empty() ? values->front() : "";
  };
  if (header("s3:x-amz-server-side-encryption") == "AES256") return false;
  const std::string named = header("s3:x-amz-server-side-encryption-aws-kms-key-id");
  if (named.empty() ? caller.kind != Caller::Kind::service : named == key.arn) return true;
  return Truth::unknown("the upload may use another key than the bucket's default");
}

const TaskStart::Fetch* fetch_like(const TaskStart& start, const Request& request) {
  std::string action = lower_case(request.action);
  if (action == "ssm:getparameter") action += 's';
  for (const TaskStart::Fetch& fetch : start.fetches)
    if (fetch.arn == request.resource && lower_case(fetch.action) == action) return &fetch;
  return nullptr;
}

std::vector<Evaluation> evaluate_execution_role(const Organization& organization, const TaskStart& start,
                                                const Request& request) {
  const auto found = find_caller(organization, start.role, request.action);
  const auto* role = std::get_if<Caller>(&found);
  if (start.role.empty() || !role)
    return {
        decided_without_policies("the execution role", request,
                                 Truth(start.has_role) & Truth::unknown("the value of ExecutionRoleArn is not known"),
                                 "the task definition has no ExecutionRoleArn")};
  Evaluation trust =
      evaluate(organization, {Caller::Kind::service, "ecs-tasks.amazonaws.com"},
               {.action = "sts:AssumeRole", .resource = role->arn, .switched_off = request.switched_off});
  if (trust.allowed.is_false()) return {std::move(trust)};
  std::vector<Evaluation> evaluations{evaluate(organization, *role, request)};
  if (!evaluations[0].allowed.is_false())
    for (Evaluation& key : evaluate_key_use(organization, *role, request)) evaluations.push_back(std::move(key));
  return evaluations;
}

}  // namespace

std::vector<Evaluation> evaluate_key_use(const Organization& organization, const Caller& caller,
                                         const Request& request) {
  std::vector<Evaluation> evaluations;
  const OwnedResource* const resource = organization.resource(request.resource);
  const std::string call = lower_case(request.action);
  const auto* row = std::find_if(std::begin(kKeyActions), std::end(kKeyActions),
                                 [&](const KeyActions& each) { return is_one_of(call, each.calls); });
  if (!resource || row == std::end(kKeyActions)) return evaluations;
  for (const EncryptionKey& key : resource->keys) {
    const Truth is_used = key.applies & uses_default_key(caller, request, key);
    if (is_used.is_false()) continue;
    Request to_kms = request_to_kms(organization, caller, request, *row, key.arn);
    for (const std::string_view action : words_in(row->needed)) {
      to_kms.action = action;
      auto evaluation = evaluate_key(organization, caller, to_kms, key, resource->account);
      if (!evaluation) break;
      evaluation->key_of = without_cdk_hash(resource->logical_id);
      if (service_of(call) == "s3") evaluation->assumptions.push_back(assumption("default-key"));
      count_only_if(is_used, *evaluation);
      if (evaluations.emplace_back(*std::move(evaluation)).allowed.is_false()) return evaluations;
    }
  }
  return evaluations;
}

const StackResource* task_fetching(const Organization& organization, std::string_view name, const Request& request) {
  auto found = stack_resources_called(organization, name, &StackResource::principal);
  if (found.empty()) found = stack_resources_called(organization, name, &StackResource::id);
  return found.size() == 1 && fetch_like(found[0]->start, request) ? found[0] : nullptr;
}

std::vector<Evaluation> evaluate_task_start(const Organization& organization, const StackResource& task,
                                            const Request& request) {
  const TaskStart::Fetch& fetch = *fetch_like(task.start, request);
  Request own = request;
  own.action = fetch.action;
  // Policies that were given for the caller are the task role's.
  std::erase_if(own.loose.identity, [](const LoosePolicies::Owned& given) { return given.owner.empty(); });
  own.loose.boundary.clear();
  own.loose.session.clear();
  std::vector<Evaluation> evaluations = evaluate_execution_role(organization, task.start, own);
  for (Evaluation& evaluation : evaluations) {
    evaluation.starts_task = true;
    count_only_if(fetch.happens, evaluation);
  }
  return evaluations;
}

}  // namespace netsplit::aws
