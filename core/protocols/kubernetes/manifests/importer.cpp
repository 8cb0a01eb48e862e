#include "core/protocols/kubernetes/manifests/importer.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "core/base/label.h"
#include "core/protocols/kubernetes/manifests/loading.h"
#include "core/protocols/kubernetes/manifests/manifest_objects.h"
#include "core/text/json_edit.h"
#include "core/text/json_text.h"
#include "core/text/plain_text.h"
#include "core/text/refusal.h"
#include "core/text/yaml.h"

namespace netsplit::kubernetes {
namespace {

constexpr std::string_view kKubectlRoleName = "kubernetes.kubectl";
constexpr std::size_t kLongestManifestError = 600;

/// The JSON pointer to the manifests of the first kubectl, whether it has any or not; empty if the scenario has no kubectl.
std::string manifests_path(std::string_view scenario) {
  if (std::holds_alternative<InputError>(JsonTree::parse(scenario))) return {};
  const std::string role = quoted_json(kKubectlRoleName);
  for (std::size_t i = 0, count = json_size(scenario, "/nodes"); i < count; ++i)
    if (json_at(scenario, fmt::format("/nodes/{}/role", i)) == role)
      return fmt::format("/nodes/{}/config/manifests", i);
  return {};
}

std::vector<Yaml> manifests_at(std::string_view scenario, const std::string& path) {
  std::vector<Yaml> documents;
  const auto written = JsonTree::parse(json_at(scenario, path));
  if (const auto* tree = std::get_if<JsonTree>(&written))
    if (const auto problem = parse_yaml(yaml_text(tree->root(), path), documents)) refuse(path, *problem);
  return documents;
}

/// The "line N" at the start of a problem becomes the path of the error.
[[noreturn]] void refuse_file(const std::string& problem) {
  const std::size_t colon = problem.starts_with("line ") ? problem.find(": ") : std::string::npos;
  if (colon == std::string::npos) refuse("line 1", one_line(problem, kLongestManifestError));
  refuse(problem.substr(0, colon), one_line(problem.substr(colon + 2), kLongestManifestError));
}

void add_manifest_file(std::string_view file, Imported& into) {
  const std::string path = manifests_path(into.scenario);
  std::vector<Yaml> documents = manifests_at(into.scenario, path);
  std::vector<Yaml> added;
  if (const auto problem = parse_yaml(file, added)) refuse_file(*problem);
  if (added.empty()) refuse("line 1", "found no objects, expected manifests in YAML or JSON");
  std::vector<std::string> taken;
  if (const auto problem = add_manifests(documents, std::move(added), taken)) refuse_file(*problem);
  std::string json = "[";
  for (const Yaml& document : documents) json += (json.size() == 1 ? "\n      " : ",\n      ") + json_of(document);
  if (!into.set(path, json + ']'))
    refuse("line 1", fmt::format("found more than a scenario has room for ({} KiB), expected fewer objects",
                                 kLongestText / 1024));
  if (!taken.empty()) into.taken.push_back(fmt::to_string(fmt::join(taken, ", ")));
  into.drop_expected_failures();
}

/// Every manifest has the field apiVersion, and no scenario has it at its top level.
bool looks_like_manifests(std::string_view text) {
  const auto has = [&](std::string_view part) { return text.find(part) != std::string_view::npos; };
  if (!has("apiVersion")) return false;
  // A file with a syntax error counts too, so that the error is reported as one in a manifest.
  if (text.starts_with("apiVersion:") || has("\napiVersion:")) return true;
  std::vector<Yaml> documents;
  if (parse_yaml(text, documents)) return has(" apiVersion: ") && !has("\"role\"");
  return std::any_of(documents.begin(), documents.end(), [](const Yaml& document) {
    return std::any_of(document.items.begin(), document.items.end(),
                       [](const Yaml& f) { return f.key == "apiVersion"; });
  });
}

IgnoredInput ignored_in_manifests(std::string_view, std::span<const Role> roles) {
  std::vector<std::string> names = ignored_by(roles);
  JsonText json;
  json.array();
  for (std::string& name : names) {
    name = one_line(name, 100);
    json.put({}, name);
  }
  IgnoredInput ignored;
  if (!names.empty()) ignored.lines.push_back(fmt::to_string(fmt::join(names, ", ")));
  ignored.json = std::move(json.end()).take();
  ignored.not_modelled = names.size();
  return ignored;
}

}  // namespace

constinit const Importer kManifestImporter{
    .name = "manifests",
    .help = "Manifests of Kubernetes in YAML or JSON, to be applied at the start",
    .form = Importer::Form::documents,
    .scenario = "kubernetes/your_manifests",
    .needs = kKubectlRoleName,
    .recognise =
        [](std::string_view file) {
          return looks_like_manifests(file) ? Importer::Match::certain : Importer::Match::no;
        },
    .accepts = [](std::string_view scenario) { return !manifests_path(scenario).empty(); },
    .add = [](std::span<const std::string> files, Imported& into) { return add_each(files, into, &add_manifest_file); },
    .ignored = &ignored_in_manifests,
    .title = told_as("A new run with your manifests"),
    .title_unchanged = told_as("None of these objects changes the run"),
    .ignored_heading = told_as("Without effect in the manifests"),
    .ignored_field = "ignored_in_manifests",
};

}  // namespace netsplit::kubernetes
