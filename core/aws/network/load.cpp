#include "core/aws/network/load.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "core/aws/network/readers.h"
#include "core/base/sort_stably.h"
#include "core/text/refusal.h"
#include "core/text/words.h"

namespace netsplit::aws::network {
namespace {

/// Applies the defaults that depend on more than one file.
void complete(Network& network) {
  for (auto& [id, subnet] : network.subnets) {
    Vpc& vpc = network.vpcs[subnet.vpc];
    if (subnet.route_table.empty()) subnet.route_table = vpc.main_route_table;
    if (subnet.acl.empty()) subnet.acl = vpc.default_acl;
  }
  for (auto& [id, vpc] : network.vpcs) vpc.id = id;
  for (auto& [id, acl] : network.acls)
    for (std::vector<Rule>* rules : {&acl.inbound, &acl.outbound})
      sort_stably(*rules, [](const Rule& a, const Rule& b) { return a.number < b.number; });
  for (Host& host : network.hosts) {
    const Subnet* subnet = by_id(network.subnets, host.subnet);
    if (subnet && host.address == Range{}) host.address = usable_addresses(subnet->range);
    if (host.kind == HostKind::load_balancer && !host.listeners)
      host.listeners = {Rule{.doubt = fmt::format("No listener of {} is in the files. Add the output of `aws elbv2 "
                                                  "describe-listeners`, or the template that has them.",
                                                  host.id)}};
  }
}

/// Adds the pseudo parameters of the stacks in CDK's manifest.json, by the path of their templates.
void read_cdk_manifest(const std::string& file, const Node& root, ById<Parameters>& environments) {
  for (const Node& artifact : root["artifacts"].items) {
    if (artifact["type"].text != "aws:cloudformation:stack") continue;
    const Node& properties = artifact["properties"];
    Parameters& known = environments[file.substr(0, file.rfind('/') + 1) + properties["templateFile"].text];
    known["AWS::StackName"] = properties["stackName"] ? properties["stackName"].text : artifact.key;
    const auto parts = words_in(artifact["environment"].text, ":/");  // aws://ACCOUNT/REGION
    if (parts.size() != 3) continue;
    if (parts[1] != "unknown-account") known["AWS::AccountId"] = parts[1];
    if (parts[2] != "unknown-region") known["AWS::Region"] = parts[2];
  }
}

}  // namespace

Expected<Loaded> load_network(const std::vector<InputFile>& files, const Parameters& parameters,
                              const TemplateUse& use) try {
  Loaded loaded;
  std::vector<FileRoot> descriptions;
  std::vector<FileRoot> templates;
  ById<Parameters> environments;
  for (const InputFile& file : files) {
    const std::size_t before = descriptions.size() + templates.size() + environments.size();
    for (Node& root : parse_documents(file.name, file.text)) {
      // `aws cloudformation get-template` wraps the template, and leaves one in YAML as a text.
      if (const Node& body = root["TemplateBody"]; body.shape == Node::Shape::text) {
        for (Node& inner : parse_documents(file.name + " (TemplateBody)", body.text))
          if (is_template(inner)) templates.push_back({file.name + " (TemplateBody)", std::move(inner)});
      } else if (is_template(body)) {
        templates.push_back({file.name, body});
      } else if (is_template(root)) {
        templates.push_back({file.name, std::move(root)});
      } else if (is_description(root)) {
        descriptions.push_back({file.name, std::move(root)});
      } else {
        read_cdk_manifest(file.name, root, environments);
      }
    }
    if (descriptions.size() + templates.size() + environments.size() > before) continue;
    if (!file.in_folder)
      refuse(file.name,
             "found no network, expected a CloudFormation template or the output of `aws ec2 describe-subnets` and the "
             "like, with --output json");
    loaded.skipped.push_back(file.name);
  }
  read_descriptions(descriptions, loaded.network);
  if (!descriptions.empty()) assume_once(loaded.network.assumed, assumption("whole-descriptions"));
  for (FileRoot& one : templates) {
    one.environment = environments[one.file];
    one.assumed_environment = use.assumed_environment;
  }
  read_templates(templates, parameters, use, loaded.network);
  complete(loaded.network);
  return loaded;
} catch (const Refusal& refusal) {
  return refusal.error;
}

}  // namespace netsplit::aws::network
