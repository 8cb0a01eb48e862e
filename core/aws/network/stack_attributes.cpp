// What a stack's resources are called once they are deployed, and the ports of its databases.
#include <fmt/format.h>

#include "core/aws/network/stack.h"
#include "core/aws/stack_names.h"
#include "core/base/ascii.h"
#include "core/text/words.h"

namespace netsplit::aws::network {
namespace {

/// The forms of ARNs are those of the Service Authorization Reference.
struct NamedResourceType {
  std::string_view type;
  std::string_view name_property;
  std::string_view service;
  std::string_view before_name;
  bool ref_is_arn = false;
  std::string_view after_name = {};
  std::string_view id_prefix = {};  ///< Of a type without names.
};
constexpr NamedResourceType kNamedResourceTypes[] = {
    {"AWS::IAM::Role", "RoleName", "iam", "role"},
    {"AWS::IAM::User", "UserName", "iam", "user"},
    {"AWS::IAM::Group", "GroupName", "iam", "group"},
    {"AWS::IAM::ManagedPolicy", "ManagedPolicyName", "iam", "policy", true},
    {"AWS::IAM::InstanceProfile", "InstanceProfileName", "iam", "instance-profile"},
    {"AWS::IAM::OIDCProvider", "Url", "iam", "oidc-provider", true},
    {"Custom::AWSCDKOpenIdConnectProvider", "Url", "iam", "oidc-provider", true},
    {"AWS::IAM::SAMLProvider", "Name", "iam", "saml-provider", true},
    {"AWS::EC2::Instance", "", "ec2", "instance/", false, "", "i-"},
    {"AWS::EC2::Volume", "", "ec2", "volume/", false, "", "vol-"},
    {"AWS::EC2::SecurityGroup", "", "ec2", "security-group/", false, "", "sg-"},
    {"AWS::EC2::Subnet", "", "ec2", "subnet/", false, "", "subnet-"},
    {"AWS::EC2::VPC", "", "ec2", "vpc/", false, "", "vpc-"},
    {"AWS::EFS::FileSystem", "", "elasticfilesystem", "file-system/", false, "", "fs-"},
    {"AWS::EFS::AccessPoint", "", "elasticfilesystem", "access-point/", false, "", "fsap-"},
    {"AWS::RDS::DBInstance", "DBInstanceIdentifier", "rds", "db:"},
    {"AWS::RDS::DBCluster", "DBClusterIdentifier", "rds", "cluster:"},
    {"AWS::SSM::Parameter", "Name", "ssm", "parameter/"},
    {"AWS::SSM::Document", "Name", "ssm", "document/"},
    {"AWS::S3::Bucket", "BucketName", "s3", ""},
    {"AWS::SQS::Queue", "QueueName", "sqs", ""},
    {"AWS::SNS::Topic", "TopicName", "sns", "", true},
    {"AWS::DynamoDB::Table", "TableName", "dynamodb", "table/"},
    {"AWS::DynamoDB::GlobalTable", "TableName", "dynamodb", "table/"},
    {"AWS::Serverless::SimpleTable", "TableName", "dynamodb", "table/"},
    {"AWS::KMS::Key", "", "kms", "key/"},
    {"AWS::SecretsManager::Secret", "Name", "secretsmanager", "secret:", true, "-~chars"},  // Six, to match "-??????".
    {"AWS::Lambda::Function", "FunctionName", "lambda", "function:"},
    {"AWS::Serverless::Function", "FunctionName", "lambda", "function:"},
    {"AWS::ECR::Repository", "RepositoryName", "ecr", "repository/"},
    {"AWS::ECS::Cluster", "ClusterName", "ecs", "cluster/"},
    {"AWS::Logs::LogGroup", "LogGroupName", "logs", "log-group:", false, ":*"},
    {"AWS::Kinesis::Stream", "Name", "kinesis", "stream/"},
    {"AWS::Events::EventBus", "Name", "events", "event-bus/"},
    {"AWS::StepFunctions::StateMachine", "StateMachineName", "states", "stateMachine:", true}};

constexpr std::pair<std::string_view, std::string_view> kEnginePorts[] = {
    {"postgres", "5432"}, {"mysql", "3306"}, {"mariadb", "3306"}, {"sqlserver", "1433"}, {"db2", "50000"},
    {"oracle", "1521"},   {"redis", "6379"}, {"valkey", "6379"},  {"memcached", "11211"}};

const NamedResourceType* named_type_of(const Node& definition) {
  for (const NamedResourceType& named : kNamedResourceTypes)
    if (named.type == definition["Type"].text) return &named;
  return nullptr;
}

/// The unknown parts of a resource's name are the same wherever the resource is referred to.
std::string with_symbol_for_placeholders(std::string name, const std::string& symbol) {
  for (std::size_t open = name.find('<'); open != std::string::npos; open = name.find('<', open))
    name.replace(open, std::min(name.find('>', open), name.size()) - open + 1, symbol);
  return name;
}

}  // namespace

Node database_port(const Node& port, const Node& engine, const std::string& id, const Source& source) {
  if (port) return port;
  // Without a Port, a cluster of Aurora PostgreSQL gets 3306 or 5432, depending on its mode.
  for (const auto& [name, usual] : kEnginePorts)
    if (lower_case(engine.text).find(name) != std::string::npos && engine.text != "aurora-postgresql")
      return {.shape = Node::Shape::text, .text = std::string(usual)};
  return {.shape = Node::Shape::text,
          .text = "?",
          .doubt = !engine.doubt.empty()
                       ? engine.doubt
                       : fmt::format(
                             "The default port of {} depends on its engine and mode. Add Port to the properties ({}).",
                             id, format_source(source))};
}

Node Stack::endpoint_port(const Node& definition) const {
  const Node* owner = &definition;
  if (const Node& cluster = definition["Properties"]["DBClusterIdentifier"];
      cluster && definition["Type"].text == "AWS::RDS::DBInstance") {
    const auto* found = by_id(resources_, cluster["Ref"].text);
    if (!found) return unknown(cluster, "The port is that of a cluster that is not in this template");
    owner = *found;
  }
  const Node& properties = (*owner)["Properties"];
  return database_port(evaluate(properties["Port"]), evaluate(properties["Engine"]), id_of(owner->key),
                       {file(), owner->line});
}

const std::string* Stack::pseudo_parameter(std::string_view name) const {
  if (parent_.stack) return name == "AWS::StackName" ? nullptr : parent_.stack->pseudo_parameter(name);
  const std::string* given = by_id(given_, name);
  return given ? given : by_id(document_.environment, name);
}

std::string Stack::deployed_parameter(std::string_view name) const {
  if (const std::string* known = pseudo_parameter(name)) return *known;
  if (const std::string* assumed = by_id(document_.assumed_environment, name)) return *assumed;
  if (name == "AWS::AccountId") return std::string(kUnknownAccount);
  if (name == "AWS::Region") return std::string(kUnknownRegion);
  if (name == "AWS::StackName") return symbol_for(prefix_.empty() ? "stack" : prefix_);
  const std::string region = deployed_parameter("AWS::Region");
  if (name == "AWS::Partition")
    return region.starts_with("cn-") ? "aws-cn" : region.starts_with("us-gov-") ? "aws-us-gov" : "aws";
  if (name == "AWS::URLSuffix") return region.starts_with("cn-") ? "amazonaws.com.cn" : "amazonaws.com";
  return {};
}

std::string Stack::deployed_name(const Node& definition) const {
  const NamedResourceType& type = *named_type_of(definition);
  const std::string& id = definition.key;
  if (type.name_property.empty()) return std::string(type.id_prefix) + symbol_for(id_of(id));
  if (const Node written = evaluate(definition["Properties"][type.name_property])) {
    // A parameter's name may be a whole path, which no symbol stands for.
    if (type.service == "ssm" && written.deployed_text().starts_with('<')) return written.deployed_text();
    const std::string name = with_symbol_for_placeholders(written.deployed_text(), symbol_for(id_of(id)));
    if (type.service == "rds") return lower_case(name);
    return name.starts_with("https://") ? name.substr(name.find("//") + 2) : name;
  }
  if (is_one_of(type.service, "rds ssm")) return symbol_for(id_of(id));
  const std::string stack = type.service == "secretsmanager" ? "" : deployed_parameter("AWS::StackName") + '-';
  const std::string name =
      fmt::format("{}{}-{}{}", stack, id, kRandomSuffix, stack.empty() && !prefix_.empty() ? symbol_for(prefix_) : "");
  return is_one_of(type.service, "s3 ecr") ? lower_case(name) : name;
}

std::string Stack::arn_of(const Node& definition) const {
  const NamedResourceType* type = named_type_of(definition);
  if (!type) return {};
  std::string name = deployed_name(definition);
  if (name.starts_with('<')) return {};
  if (type->service == "ssm" && name.starts_with('/')) name.erase(0, 1);
  std::string path;
  if (type->service == "iam") {
    const Node written = evaluate(definition["Properties"]["Path"]);
    path = written.doubt.empty() ? written.text : with_symbol_for_placeholders(written.deployed_text(), "~path");
    if (!path.starts_with('/')) path.insert(0, 1, '/');
    if (!path.ends_with('/')) path += '/';
  }
  return fmt::format("arn:{}:{}:{}:{}:{}{}{}{}", deployed_parameter("AWS::Partition"), type->service,
                     is_one_of(type->service, "iam s3") ? "" : deployed_parameter("AWS::Region"),
                     type->service == "s3" ? "" : deployed_parameter("AWS::AccountId"), type->before_name, path, name,
                     type->after_name);
}

std::string Stack::deployed_attribute(const Node& definition, std::string_view attribute) const {
  if (definition["Type"].text == "AWS::SecretsManager::SecretTargetAttachment")
    return evaluate(definition["Properties"]["SecretId"]).deployed_text();
  if (const NamedResourceType* type = named_type_of(definition)) {
    if (attribute.empty() ? type->ref_is_arn
                          : is_one_of(attribute, "Arn TopicArn PolicyArn DBInstanceArn DBClusterArn"))
      return arn_of(definition);
    const bool is_own_id = !type->id_prefix.empty() && attribute.ends_with("Id") &&
                           lower_case(type->type).ends_with(lower_case(attribute.substr(0, attribute.size() - 2)));
    if (attribute.empty() || attribute == type->name_property || is_own_id ||
        (type->service == "kms" && attribute == "KeyId"))
      return deployed_name(definition);
    if (attribute == "StreamArn") return arn_of(definition) + "/stream/~label";
  }
  return fmt::format("<{}{}{}>", definition.key, attribute.empty() ? "" : ".", attribute);
}

}  // namespace netsplit::aws::network
