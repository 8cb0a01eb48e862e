#include "core/protocols/kubernetes/manifests/importer.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

#include "core/base/label.h"
#include "core/mesh/documents.h"
#include "core/promql/rules/file_kind.h"
#include "core/protocols/kubernetes/kubectl/kubectl.h"
#include "core/protocols/kubernetes/manifests/budget_doubts.h"
#include "core/protocols/kubernetes/manifests/cross_checks.h"
#include "core/protocols/kubernetes/manifests/guessed_calls.h"
#include "core/protocols/kubernetes/manifests/image_doubts.h"
#include "core/protocols/kubernetes/manifests/loading.h"
#include "core/protocols/kubernetes/manifests/machines.h"
#include "core/protocols/kubernetes/manifests/manifest_field.h"
#include "core/protocols/kubernetes/manifests/manifest_kinds.h"
#include "core/protocols/kubernetes/manifests/manifest_objects.h"
#include "core/protocols/kubernetes/manifests/policy_checks.h"
#include "core/protocols/kubernetes/manifests/program_notes.h"
#include "core/protocols/kubernetes/manifests/service_addresses.h"
#include "core/protocols/kubernetes/manifests/shell_commands.h"
#include "core/protocols/kubernetes/manifests/storage.h"
#include "core/protocols/kubernetes/node/worker_node.h"
#include "core/protocols/kubernetes/objects/policies.h"
#include "core/protocols/kubernetes/objects/workloads.h"
#include "core/text/json_edit.h"
#include "core/text/json_text.h"
#include "core/text/plain_text.h"
#include "core/text/refusal.h"
#include "core/text/yaml.h"

namespace netsplit::kubernetes {
namespace {

constexpr std::string_view kKubectlRoleName = "kubernetes.kubectl";

std::vector<Yaml> manifests_at(std::string_view scenario, const std::string& path) {
  std::vector<Yaml> documents;
  const auto written = JsonTree::parse(json_at(scenario, path));
  std::vector<std::string> repeated_keys;
  if (const auto* tree = std::get_if<JsonTree>(&written))
    if (const auto problem = parse_yaml(yaml_text(tree->root(), path), documents, &repeated_keys))
      refuse(path, *problem);
  return documents;
}

/// The "line N" at the start of a problem becomes the path of the error.
[[noreturn]] void refuse_file(const std::string& problem) {
  const std::size_t colon = problem.starts_with("line ") ? problem.find(": ") : std::string::npos;
  if (colon == std::string::npos) refuse("line 1", one_line(problem, kLongestManifestError));
  refuse(problem.substr(0, colon), one_line(problem.substr(colon + 2), kLongestManifestError));
}

/// Kustomize needs neither apiVersion nor kind, so such a document is known by its other fields.
bool is_kustomization(const Yaml& document) {
  constexpr std::string_view kLists =
      "resources bases components patches patchesStrategicMerge patchesJson6902 replicas images configMapGenerator "
      "secretGenerator helmCharts generators transformers replacements";
  constexpr std::string_view kOthers =
      "apiVersion kind metadata namespace namePrefix nameSuffix labels commonLabels commonAnnotations crds vars "
      "openapi "
      "configurations generatorOptions helmGlobals validators buildMetadata sortOptions";
  bool has_list = false;
  for (const Yaml& field : document.items) {
    if (!is_one_of(field.key, kLists) && !is_one_of(field.key, kOthers)) return false;
    if (field.key == "kind" && field.text != "Kustomization") return false;
    has_list = has_list || (field.shape == Yaml::Shape::list && is_one_of(field.key, kLists));
  }
  return has_list;
}

bool has_rule_objects(std::string_view file) {
  return file.find("PrometheusRule") != std::string_view::npos &&
         promql::rules::kind_of_file(file) == promql::rules::FileKind::rule_manifests;
}

std::string text_in(Yaml* map, std::string_view name, const char* otherwise = "") {
  const Yaml* member = raw_member(map, name);
  return member && !member->text.empty() ? member->text : otherwise;
}

/// `helm template` also prints the hooks that only a test, a deletion or a rollback runs.
bool is_unused_hook(Yaml& document) {
  const std::string hook = text_in(raw_member(raw_member(&document, "metadata"), "annotations"), "helm.sh/hook");
  return !hook.empty() && hook.find("install") == std::string::npos && hook.find("upgrade") == std::string::npos;
}

/// The files of one import. All are parsed before any is read, since a setting may name a Service of a later file.
class ManifestImport {
 public:
  explicit ManifestImport(Imported& into) : into_(into), takes_nodes_(is_default_cluster(into.scenario)) {}

  /// Sets `at` to the file that it is working on. May refuse.
  void add(std::span<const std::string> files, std::size_t& at) {
    std::vector<Yaml> stored = manifests_at(into_.scenario, manifests_path(into_.scenario));
    for (Yaml& document : stored) note_service(document);
    if (const auto problem = merge_.keep(std::move(stored))) refuse_file(*problem);
    std::vector<std::vector<Yaml>> parsed;
    for (at = 0; at < files.size(); ++at) parsed.push_back(parse(files[at], at));
    for (at = 0; at < files.size(); ++at) {
      std::vector<std::string> taken;
      if (const auto problem = merge_.add(std::move(parsed[at]), taken, &into_.assumed)) refuse_file(*problem);
      if (!taken.empty()) into_.taken.push_back(fmt::to_string(fmt::join(taken, ", ")));
    }
    at = file_of_nodes_;
    if (!nodes_.empty()) take_nodes(nodes_, files, into_);
    at = files.empty() ? 0 : files.size() - 1;
    std::string json = "[";
    for (const Yaml& document : merge_.documents)
      json += (json.size() == 1 ? "\n      " : ",\n      ") + json_of(document);
    if (!into_.set(manifests_path(into_.scenario), json + ']'))
      refuse("line 1", fmt::format("found more than a scenario has room for ({} KiB), expected fewer objects",
                                   kLongestScenario / 1024));
    if (has_hooks_) into_.assumed.emplace_back("Helm's hooks for tests, deletions and rollbacks do not run.");
    into_.drop_expected_failures();
  }

 private:
  void note_service(Yaml& document) {
    Yaml* metadata = raw_member(&document, "metadata");
    if (text_in(&document, "kind") == "Service")
      merge_.services.insert(text_in(metadata, "name") + '.' + text_in(metadata, "namespace", "default"));
  }

  /// Takes out what is not to be applied, also from lists.
  void sort_out(std::vector<Yaml>& documents, std::size_t file) {
    std::vector<Yaml> kept;
    for (Yaml& document : documents) {
      note_service(document);
      if (Yaml* items = raw_member(&document, "items"); items && text_in(&document, "kind").ends_with("List"))
        sort_out(items->items, file);
      const bool is_machine = takes_nodes_ && is_exported_node(document);
      if (is_machine) file_of_nodes_ = file;
      if (is_unused_hook(document))
        has_hooks_ = true;
      else
        (is_machine ? nodes_ : kept).push_back(std::move(document));
    }
    documents = std::move(kept);
  }

  std::vector<Yaml> parse(std::string_view file, std::size_t index) {
    std::vector<Yaml> added;
    std::vector<std::string> repeated_keys;
    if (const auto problem = parse_yaml(file, added, &repeated_keys)) refuse_file(*problem);
    into_.assumed.insert(into_.assumed.end(), repeated_keys.begin(), repeated_keys.end());
    note_missing_separator(repeated_keys, added);
    if (added.empty()) refuse("line 1", "found no objects, expected manifests in YAML or JSON");
    for (Yaml& document : added)
      if (is_kustomization(document))
        document.items = {{Yaml::Shape::text, "apiVersion", "kustomize.config.k8s.io/v1beta1"},
                          {Yaml::Shape::text, "kind", "Kustomization"}};
    if (has_rule_objects(file))
      into_.assumed.emplace_back(
          "PrometheusRule objects are not taken from among manifests. To take their rules, put them in a file of their "
          "own, or give this file with --rules as well.");
    sort_out(added, index);
    return added;
  }

  Imported& into_;
  bool takes_nodes_;
  bool has_hooks_ = false;
  ManifestMerge merge_;
  std::vector<Yaml> nodes_;
  std::size_t file_of_nodes_ = 0;
};

bool is_scaled_to_zero(const Object& object) { return is_scalable(object.key.kind) && object.replicas == 0; }

bool has_small_memory_limit(const Ref& object) {
  const PodSpec* pod = pod_spec_in(*object);
  const auto is_small = [](const Container& container) { return is_small_memory_limit(container.limits.memory); };
  return pod && (std::any_of(pod->containers.begin(), pod->containers.end(), is_small) ||
                 std::any_of(pod->init_containers.begin(), pod->init_containers.end(), is_small));
}

/// The default use of memory is a guess, which must not be what kills a container.
void fit_default_memory(const ManifestFile& all, const std::string& images_path, Imported& into) {
  if (json_size(into.scenario, images_path) > 0 ||
      std::none_of(all.objects->begin(), all.objects->end(), &has_small_memory_limit))
    return;
  if (into.set(images_path, R"([{"name": "*", "memory_mi": 4}])"))
    into.assumed.emplace_back("A memory limit is below 20 MiB, so `images` says that each container uses only 4 MiB.");
}

void add_assumptions(const ManifestFile& all, bool own_nodes, std::vector<std::string>& assumed) {
  assumed.emplace_back(
      own_nodes ? "Your nodes run only the pods of these manifests, and the faults are those of the scenario."
                : "The nodes and the faults are those of the scenario, not those of your cluster.");
  assumed.emplace_back(
      "Your programs are not run, and of a command only `sleep N` is read. Each container gets its image, starts in 1 "
      "s, uses 20 MiB and passes its probes. "
      "The scenario's option `images` can change that.");
  assumed.insert(assumed.end(), all.notes->assumed.begin(), all.notes->assumed.end());
  const ManifestFile* const files[] = {&all};
  for (std::string& line : check_addresses(files).assumed) assumed.push_back(std::move(line));
  for (std::string& line : sentences_about(guessed_calls(files))) assumed.push_back(std::move(line));
  const ClaimFindings claims = check_claims(files, true);
  assumed.insert(assumed.end(), claims.assumed.begin(), claims.assumed.end());
  if (!all.notes->policies.empty())
    assumed.emplace_back("Your network enforces NetworkPolicies. Only calls that the manifests show are checked.");
  for (const Ref& object : *all.objects)
    if (is_scaled_to_zero(*object)) assumed.push_back(object->key.text() + " is meant to have 0 replicas.");
  std::set<std::string> spaces;
  for (const Ref& object : *all.objects) spaces.insert(object->key.space);
  for (const Ref& object : *all.objects)
    if (object->key.kind == Kind::name_space) spaces.erase(object->key.name);
  for (const char* built_in : {"", "default", "kube-system", "kube-public", "kube-node-lease"}) spaces.erase(built_in);
  if (!spaces.empty()) assumed.push_back(fmt::format("These namespaces exist already: {}.", fmt::join(spaces, ", ")));
  for (std::string& line : assumed) line = one_line(line, kLongestManifestError);
}

InputError nothing_runs(const ManifestFile& all) {
  for (const Ref& object : *all.objects)
    if (is_scaled_to_zero(*object))
      return {"line 1",
              fmt::format("found {} with replicas: 0 and nothing else that runs a pod, expected at least 1 replica",
                          object->key.text())};
  std::set<std::string> kinds(all.ignored.begin(), all.ignored.end());
  std::erase_if(kinds, [](const std::string& name) { return name[0] > 'Z'; });  // the names of fields
  for (const Ref& object : *all.objects) kinds.emplace(names_of(object->key.kind).kind);
  const std::string only = kinds.empty() ? "" : one_line(fmt::format(" (only {})", fmt::join(kinds, ", ")), 200);
  return {"line 1",
          fmt::format("found no object that runs a pod here{}, expected {}", only,
                      kinds.contains("Kustomization")
                          ? "the output of `kubectl kustomize`"
                          : "a Deployment, StatefulSet, DaemonSet, Job, CronJob or Pod in this file, or in one "
                            "given with it or before it")};
}

/// Whether the scenario still has the sample workload, and the crash of n1 that comes with it.
bool has_sample_fault(std::string_view scenario) {
  return json_at(scenario, manifests_path(scenario) + "/0/metadata/name") == "\"netsplit-sample\"" &&
         json_at(scenario, "/faults/0/node") == "\"n1\"";
}

/// The scenario's worker nodes, with their standard labels.
std::vector<Object> nodes_in(std::string_view scenario) {
  std::vector<Object> nodes;
  for (std::size_t i = 0, count = json_size(scenario, "/nodes"); i < count; ++i) {
    const auto text = [&](std::string_view field) {
      const std::string_view quoted = json_at(scenario, fmt::format("/nodes/{}/{}", i, field));
      return std::string(quoted.starts_with('"') ? quoted.substr(1, quoted.size() - 2) : "");
    };
    if (text("role") != "kubernetes.node") continue;
    HostSpec host;
    host.name = text("name");
    host.zone = text("zone");
    Machine machine{.texts = {.labels = text("config/labels")}};
    machine.read_texts();
    add_standard_labels(host, machine.labels);
    nodes.push_back({.key = {Kind::node, {}, host.name}, .labels = Frozen(std::move(machine.labels))});
  }
  return nodes;
}

/// Whether a selector or an affinity, required or preferred, draws all the object's pods to one node.
bool gathers_on_one_node(const Object& object, std::span<const Object> nodes) {
  const PodSpec* pod = pod_spec_in(object);
  if (!pod) return false;
  const Placement& placement = pod->placement;
  const auto is_one = [&](const auto& suits) { return std::count_if(nodes.begin(), nodes.end(), suits) == 1; };
  if (!pod->node_name.empty() || is_one([&](const Object& node) { return placement.selects(node); })) return true;
  for (const PreferredNodes& preferred : placement.preferred_nodes)
    if (is_one([&](const Object& node) { return matches(preferred.selector, *node.labels); })) return true;
  return std::any_of(placement.affinities.begin(), placement.affinities.end(), [&](const PodAffinityTerm& term) {
    return !term.anti && matches(term.selector, *workload_spec(object).pod.labels);
  });
}

/// The crash of a node that has none of the user's pods would prove nothing. This aims it at the workload that can least afford it.
void aim_sample_fault(const ManifestFile& all, Imported& into) {
  const std::vector<Object> nodes = nodes_in(into.scenario);
  const ManifestFile* const files[] = {&all};
  const ManifestObjects objects = ManifestObjects::in(files);
  const Object* weakest = nullptr;
  std::pair<std::int64_t, std::int64_t> fewest;  // its nodes, and its pods
  for (const Ref& object : *all.objects) {
    const std::int64_t pods = objects.early_pods(*object);
    if (!(is_scalable(object->key.kind) || object->key.kind == Kind::pod) || pods == 0) continue;
    const std::pair<std::int64_t, std::int64_t> spread{gathers_on_one_node(*object, nodes) ? 1 : pods, pods};
    if (weakest && spread >= fewest) continue;
    weakest = &*object;
    fewest = spread;
  }
  if (weakest && into.set("/faults/0/node", quoted_json("the host of " + weakest->key.name)))
    into.assumed.push_back(
        fmt::format("The fault hits a node of {}: {}. To choose another, set `faults/0/node`.", weakest->key.text(),
                    fewest.first < fewest.second ? "its placement rules draw all its pods to one node"
                                                 : "no workload has fewer replicas"));
}

bool has_mesh(std::string_view scenario) {
  const auto roles = catalog();
  const auto role =
      std::find_if(roles.begin(), roles.end(), [](const RoleEntry& each) { return each.contract == "mesh"; });
  return scenario.find(quoted_json(role->name)) != std::string_view::npos;
}

std::optional<ImportError> add_manifest_files(std::span<const std::string> files, Imported& into) {
  const bool replaces_sample = has_sample_fault(into.scenario);
  std::size_t at = 0;
  try {
    ManifestImport(into).add(files, at);
  } catch (const Refusal& refusal) {
    return ImportError{at, refusal.error};
  }
  const std::string path = manifests_path(into.scenario);
  ManifestFile all{.text = std::string(json_at(into.scenario, path))};
  if (const auto problem = read_manifest_file(all))
    return ImportError{0, {"", one_line(*problem, kLongestManifestError)}};
  // The scenario's further files may have the workloads.
  const bool has_files = json_size(into.scenario, path.substr(0, path.rfind('/')) + "/files") > 0;
  const auto runs_a_pod = [](const Ref& object) { return pod_spec_in(*object) && !is_scaled_to_zero(*object); };
  if (!has_files && std::none_of(all.objects->begin(), all.objects->end(), runs_a_pod))
    return ImportError{0, nothing_runs(all)};
  add_assumptions(all, has_own_nodes(into.scenario), into.assumed);
  const ManifestFile* const merged[] = {&all};
  if (!grow_cluster(ManifestObjects::in(merged), into))
    return ImportError{0, {"line 1", "found more than a scenario has room for, expected fewer objects"}};
  fit_default_memory(all, path.substr(0, path.rfind('/')) + "/images", into);
  if (replaces_sample) aim_sample_fault(all, into);
  // Once there is a mesh, its test traffic has to follow the workloads.
  const bool concerns_mesh =
      has_mesh(into.scenario) || std::any_of(files.begin(), files.end(), [](const std::string& file) {
        return mesh::marks_in(file) != mesh::Marks::none;
      });
  return concerns_mesh ? find_importer("mesh")->add(files, into) : std::nullopt;
}

bool looks_like_kustomization(std::string_view text) {
  constexpr std::size_t kLongestKustomization = 64 * 1024;
  std::vector<Yaml> documents;
  std::vector<std::string> repeated_keys;
  return text.size() <= kLongestKustomization && !parse_yaml(text, documents, &repeated_keys) &&
         documents.size() == 1 && is_kustomization(documents[0]);
}

/// Every manifest has the field apiVersion, and no scenario has it at its top level.
bool looks_like_manifests(std::string_view text) {
  const auto has = [&](std::string_view part) { return text.find(part) != std::string_view::npos; };
  if (!has("apiVersion")) return looks_like_kustomization(text);
  // A file with a syntax error counts too, so that the error is reported as one in a manifest.
  if (text.starts_with("apiVersion:") || has("\napiVersion:")) return true;
  std::vector<Yaml> documents;
  std::vector<std::string> repeated_keys;
  if (parse_yaml(text, documents, &repeated_keys)) return has(" apiVersion: ") && !has("\"role\"");
  return std::any_of(documents.begin(), documents.end(), [](const Yaml& document) {
    return std::any_of(document.items.begin(), document.items.end(),
                       [](const Yaml& f) { return f.key == "apiVersion"; });
  });
}

/// A command can stand in a fault, in a group of faults or in a lesson. An image's `on_term` has the same word as a value.
bool has_drain_command(std::string_view scenario) {
  constexpr std::string_view kCommand = "\"drain\"";
  for (std::size_t at = 0; (at = scenario.find(kCommand, at)) != std::string_view::npos;) {
    at = scenario.find_first_not_of(" \t\r\n", at + kCommand.size());
    if (at != std::string_view::npos && scenario[at] == ':') return true;
  }
  return false;
}

/// Whether a new pod can get another node than the old one that has its volume.
bool shows_multi_attach(std::string_view scenario, std::span<const Role> roles) {
  if (scenario.find("\"set_image\"") == scenario.npos && scenario.find("\"rollout_restart\"") == scenario.npos)
    return false;
  std::set<std::string> zones;
  for (const Role& role : roles)
    if (const auto* node = role.as<WorkerNode>()) {
      const Labels& labels = node->config.machine.labels;
      const auto zone = labels.find(kZoneLabel);
      if (!zones.insert(zone == labels.end() ? "" : zone->second).second) return true;
    }
  return false;
}

/// Each is listed once.
std::vector<InputDoubt> all_doubts(std::string_view scenario, std::span<const Role> roles) {
  const std::vector<const ManifestFile*> files = manifest_files_of(roles);
  const Images images = images_of(roles);
  std::vector<InputDoubt> doubts = doubts_about_images(scenario, files, images);
  for (InputDoubt& doubt : doubts_in(files, images)) doubts.push_back(std::move(doubt));
  for (InputDoubt& doubt : check_claims(files, shows_multi_attach(scenario, roles)).doubts)
    doubts.push_back(std::move(doubt));
  for (InputDoubt& doubt : doubts_about_policies(roles)) doubts.push_back(std::move(doubt));
  if (!has_drain_command(scenario))
    for (InputDoubt& doubt : doubts_about_budgets(ManifestObjects::in(files))) doubts.push_back(std::move(doubt));
  if (has_mesh(scenario))
    std::erase_if(doubts, [](const InputDoubt& doubt) { return doubt.text.ends_with(kNeedsMesh); });
  std::set<std::string> seen;
  std::erase_if(doubts, [&](const InputDoubt& doubt) { return !seen.insert(doubt.text).second; });
  for (InputDoubt& doubt : doubts) doubt.text = one_line(doubt.text, kLongestManifestError);
  return doubts;
}

IgnoredInput ignored_in_manifests(std::string_view scenario, std::span<const Role> roles) {
  std::vector<std::string> names = ignored_by(roles);
  if (has_mesh(scenario)) {
    std::erase_if(names, [](const std::string& name) {
      return is_one_of(name, "ServiceAccount spec.serviceAccountName spec.serviceAccount");
    });
    for (std::string& name : names)
      if (name == "metadata.annotations") name += " other than the mesh's";
  }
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
  const std::vector<const ManifestFile*> files = manifest_files_of(roles);
  std::set<std::string> seen;
  for (const ManifestFile* file : files)
    for (const std::string& warning : file->notes->warnings)
      if (seen.insert(warning).second) ignored.warnings.push_back(one_line(warning, kLongestManifestError));
  ignored.lines.insert(ignored.lines.end(), ignored.warnings.begin(), ignored.warnings.end());
  ignored.doubts = all_doubts(scenario, roles);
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
          if (!looks_like_manifests(file)) return Importer::Match::no;
          const bool only_rules = has_rule_objects(file) && promql::rules::has_only_rule_objects(file);
          return only_rules || mesh::marks_in(file) == mesh::Marks::only ? Importer::Match::likely
                                                                         : Importer::Match::certain;
        },
    .accepts = [](std::string_view scenario) { return !manifests_path(scenario).empty(); },
    .add = &add_manifest_files,
    .ignored = &ignored_in_manifests,
    .title = told_as("A new run with your manifests"),
    .title_unchanged = told_as("None of these objects changes the run"),
    .ignored_heading = told_as("Without effect in the manifests"),
    .ignored_field = "ignored_in_manifests",
};

}  // namespace netsplit::kubernetes
