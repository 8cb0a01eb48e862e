#include "core/protocols/aws_cloud/importer.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/aws/iam/reader.h"
#include "core/base/label.h"
#include "core/protocols/aws_cloud/organization.h"
#include "core/protocols/aws_cloud/scrubber.h"
#include "core/protocols/aws_cloud/setup.h"
#include "core/text/json_edit.h"
#include "core/text/json_text.h"
#include "core/text/plain_text.h"
#include "core/text/refusal.h"

namespace netsplit::aws_cloud {
namespace {

void add_iam_file(std::string_view file, std::string_view all_policies, Imported& into) {
  aws::PolicyReader reader;
  if (const auto error = reader.read(file, "the file"))
    refuse(error->path.starts_with("line ") ? error->path.substr(0, error->path.find(',')) : "line 1", error->message);
  const aws::IamFiles read = std::move(reader).finish();
  const Scrubbed scrubbed = scrub(std::get<JsonTree>(JsonTree::parse(file, aws::kIamFileLimits)).root(), all_policies);
  const std::string& document = scrubbed.text;
  const std::string config = path_of_organization(into.scenario);
  const std::string_view list = json_at(into.scenario, config + "/aws");
  if (list.starts_with('"') || json_at(into.scenario, config + "/aws/0").starts_with('"'))
    refuse("line 1", R"(found a scenario whose "aws" is a text, expected an array of objects to add this file to)");
  const std::string longer = json_size(into.scenario, config + "/aws") == 0
                                 ? '[' + document + ']'
                                 : fmt::format("{}, {}]", list.substr(0, list.size() - 1), document);
  const bool fits = json_at(into.scenario, config).empty() ? into.set(config, R"({"aws": )" + longer + '}')
                                                           : into.set(config + "/aws", longer);
  if (!fits || longer.size() > kLongestText)
    refuse("line 1", fmt::format("found more than a scenario has room for ({} KiB), expected fewer roles and policies",
                                 kLongestText / 1024));
  into.taken.push_back(
      fmt::format("accounts: {}, policies: {}", read.organization->accounts.size(), read.policies.size()));
  if (scrubbed.secrets > 0)
    into.note(
        fmt::format("Values that look like secrets were replaced by {}. A decision that needs one cannot be told.",
                    kSecretPlaceholder));
}

std::optional<ImportError> add_iam_files(std::span<const UserFile> files, Imported& into) {
  std::string all;
  const auto add_policies = [&](std::string_view text) {
    const auto tree = JsonTree::parse(text, aws::kIamFileLimits);
    if (const auto* parsed = std::get_if<JsonTree>(&tree)) all += policy_text(parsed->root());
  };
  add_policies(json_at(into.scenario, path_of_organization(into.scenario) + "/aws"));
  for (const UserFile& file : files) add_policies(file.text);
  for (std::size_t i = 0; i < files.size(); ++i) {
    try {
      add_iam_file(files[i].text, all, into);
    } catch (const Refusal& refusal) {
      return ImportError{i, refusal.error};
    }
  }
  return std::nullopt;
}

IgnoredInput ignored_in_cloud(std::string_view, std::span<const Role> roles) {
  IgnoredInput ignored;
  JsonText json;
  json.array();
  for (const Role& role : roles) {
    const auto* iam = role.as<Organization>();
    if (!iam || !iam->config.setup) continue;
    for (const Setup::MistypedAction& action : iam->config.setup->mistyped_actions) {
      if (std::find(ignored.lines.begin(), ignored.lines.end(), action.text) != ignored.lines.end()) continue;
      json.put({}, ignored.lines.emplace_back(action.text));
    }
  }
  ignored.warnings = ignored.lines;
  ignored.json = std::move(json.end()).take();
  return ignored;
}

}  // namespace

std::string path_of_organization(std::string_view scenario) {
  if (std::holds_alternative<InputError>(JsonTree::parse(scenario))) return {};
  for (std::size_t i = 0, nodes = json_size(scenario, "/nodes"); i < nodes; ++i)
    if (json_at(scenario, fmt::format("/nodes/{}/role", i)) == R"("aws.organization")")
      return fmt::format("/nodes/{}/config", i);
  return {};
}

constexpr FileOption kIamFileOption{
    .name = "aws",
    .form = FileOption::Form::documents,
    .ignored = &ignored_in_cloud,
};

constinit const Importer kIamImporter{
    .name = kIamFileOption.name,
    .help = "IAM policies, account details or an organization in JSON",
    .option = &kIamFileOption,
    .scenario = "aws/tree",
    .needs = "a node with the role aws.organization",
    // Such a file alone makes no run. It is a matter for `netsplit aws may`.
    .recognise = [](std::string_view) { return Importer::Match::no; },
    .accepts = [](std::string_view scenario) { return !path_of_organization(scenario).empty(); },
    .add = &add_iam_files,
    .title = told_as("A new run with your policies"),
    .title_unchanged = told_as("None of these policies changes the run"),
    .ignored_heading = told_as("Without effect in the policies"),
    .ignored_field = "ignored_in_aws",
};

}  // namespace netsplit::aws_cloud
