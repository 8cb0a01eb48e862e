#include "core/aws/iam/template_dependencies.h"

#include <fmt/format.h>

#include "core/aws/iam/arn.h"
#include "core/aws/iam/template_document.h"
#include "core/text/words.h"

namespace netsplit::aws {
namespace {

using DeclaredList = std::span<const network::Declared>;

/// Where a type names its key: `key` within each value at `settings`. With a `mode`, that property must have one of the `kms_modes`.
struct KeyProperty {
  std::string_view types;
  std::string_view settings;
  std::string_view key;
  bool defaults_to_managed_key = false;
  std::string_view mode = {};
  std::string_view kms_modes = {};
};
constexpr KeyProperty kKeyProperties[] = {
    {"SQS::Queue SNS::Topic", ".", "KmsMasterKeyId"},
    {"SecretsManager::Secret", ".", "KmsKeyId", true},
    {"Kinesis::Stream", "StreamEncryption", "KeyId"},
    {"DynamoDB::Table Serverless::SimpleTable", "SSESpecification", "KMSMasterKeyId", true, "SSEEnabled", "true True"},
    {"S3::Bucket", "BucketEncryption.ServerSideEncryptionConfiguration.ServerSideEncryptionByDefault", "KMSMasterKeyID",
     true, "SSEAlgorithm", "aws:kms aws:kms:dsse"}};

/// ECS Developer Guide, "Amazon ECS task execution IAM role".
constexpr std::string_view kFetchedAtStart =
    "ContainerDefinitions.Secrets.ValueFrom ContainerDefinitions.LogConfiguration.SecretOptions.ValueFrom "
    "ContainerDefinitions.RepositoryCredentials.CredentialsParameter ContainerDefinitions.EnvironmentFiles.Value";

std::string declared_arn(const network::Declared& d) { return d.stack->arn_of(*d.definition); }

std::string arn_in_stack(const network::Declared& d, std::string_view service, std::string_view resource) {
  return fmt::format("arn:{}:{}:{}:{}:{}", d.stack->deployed_parameter("AWS::Partition"), service,
                     service == "iam" ? "" : d.stack->deployed_parameter("AWS::Region"),
                     d.stack->deployed_parameter("AWS::AccountId"), resource);
}

/// The resource of this type that a Ref or an ARN names. Null if there is none.
const network::Declared* declared_as(std::string_view type, const network::Node& reference, std::string_view arn,
                                     DeclaredList all) {
  const bool is_ref = reference.doubt.empty() && !reference.deployed.empty();
  for (const network::Declared& d : all) {
    if (d.type != type) continue;
    if (is_ref && d.id == reference.text) return &d;
    if (!arn.empty() &&
        arn == (type == "KMS::Alias" ? arn_in_stack(d, "kms", d["AliasName"].deployed_text()) : declared_arn(d)))
      return &d;
  }
  return nullptr;
}

/// A key may be named by its id, its ARN, an alias or an alias's ARN.
EncryptionKey key_named(const network::Declared& user, const network::Node& reference, DeclaredList all) {
  using State = EncryptionKey::State;
  const std::string text = reference.deployed_text();
  const std::string arn =
      parse_arn(text) ? text : arn_in_stack(user, "kms", text.starts_with("alias/") ? text : "key/" + text);
  if (arn.find(":alias/aws/") != std::string::npos) return {State::aws_managed};
  if (const auto* key = declared_as("KMS::Key", reference, arn, all)) {
    const network::Node& enabled = (*key)["Enabled"];
    return {enabled && enabled.doubt.empty() && !enabled.is_true() ? State::disabled : State::customer_managed,
            declared_arn(*key)};
  }
  if (const auto* alias = declared_as("KMS::Alias", reference, arn, all); alias && user.type != "KMS::Alias")
    return key_named(*alias, (*alias)["TargetKeyId"], all);
  if (is_unresolved(reference) || arn.find(":alias/") != std::string::npos) return {State::unknown, text};
  return {State::customer_managed, arn};
}

/// A secret's ARN may go on with a JSON key and a version, or lack its last six characters.
std::string whole_secret_arn(std::string arn, DeclaredList all) {
  constexpr std::string_view kBeforeName = ":secret:";
  if (const std::size_t name = arn.find(kBeforeName); name != std::string::npos)
    arn = arn.substr(0, arn.find(':', name + kBeforeName.size()));
  for (const network::Declared& d : all)
    if (d.type == "SecretsManager::Secret")
      if (std::string whole = declared_arn(d); whole.substr(0, whole.rfind('-')) == arn) return whole;
  return arn;
}

TaskStart::Fetch fetch_of(const network::Declared& task, const PossibleEntry& entry, DeclaredList all) {
  const std::string text = entry.value->deployed_text();
  const auto arn = parse_arn(text);
  if (!arn)
    return {"ssm:GetParameters", arn_in_stack(task, "ssm", (text.starts_with('/') ? "parameter" : "parameter/") + text),
            entry.exists};
  if (arn->service == "secretsmanager")
    return {"secretsmanager:GetSecretValue", whole_secret_arn(text, all), entry.exists};
  return {arn->service == "s3" ? "s3:GetObject" : "ssm:GetParameters", text, entry.exists};
}

}  // namespace

std::vector<EncryptionKey> encryption_keys_of(const network::Declared& resource, DeclaredList all) {
  std::vector<EncryptionKey> keys;
  for (const KeyProperty& row : kKeyProperties) {
    if (!is_one_of(resource.type, row.types)) continue;
    for (auto [settings, applies] : entries_at(resource, row.settings)) {
      if (const network::Node& mode = (*settings)[row.mode]; !row.mode.empty())
        applies &=
            mode.doubt.empty() ? Truth(mode && is_one_of(mode.text, row.kms_modes)) : unless_in_doubt(mode.doubt);
      if (applies.is_false()) continue;
      Truth names_key;
      for (const auto& [reference, is_chosen] : possible_entries((*settings)[row.key])) {
        if (reference->deployed_text().empty()) continue;
        keys.emplace_back(key_named(resource, *reference, all)).applies = applies & is_chosen;
        names_key |= is_chosen;
      }
      if (row.defaults_to_managed_key && !names_key.is_true())
        keys.push_back({EncryptionKey::State::aws_managed, "", applies & !names_key});
    }
  }
  return keys;
}

TaskStart task_start_of(const network::Declared& resource, DeclaredList all) {
  const network::Declared* const task = resource.type == "ECS::Service"
                                            ? declared_as("ECS::TaskDefinition", resource["TaskDefinition"], "", all)
                                            : &resource;
  TaskStart start;
  if (!task || task->type != "ECS::TaskDefinition") return start;
  for (const PossibleEntry& entry : entries_at(*task, kFetchedAtStart))
    if (!is_unresolved(*entry.value)) start.fetches.push_back(fetch_of(*task, entry, all));
  const network::Node& role = (*task)["ExecutionRoleArn"];
  const std::string text = role.deployed_text();
  start.has_role = !text.empty();
  if (const auto* declared = declared_as("IAM::Role", role, text, all))
    start.role = declared_arn(*declared);
  else if (start.has_role && !is_unresolved(role))
    start.role = parse_arn(text) ? text : arn_in_stack(*task, "iam", "role/" + text);
  return start;
}

}  // namespace netsplit::aws
