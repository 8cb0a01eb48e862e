#include "core/protocols/service_mesh/importer.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "core/contracts/blocked_requests.h"
#include "core/mesh/checks/analysis.h"
#include "core/mesh/checks/analysis_rules.h"
#include "core/mesh/objects.h"
#include "core/mesh/reading/documents.h"
#include "core/mesh/reading/stand_ins.h"
#include "core/mesh/routing/rerouted.h"
#include "core/protocols/service_mesh/control_plane.h"
#include "core/protocols/service_mesh/http.h"
#include "core/protocols/service_mesh/patch.h"
#include "core/protocols/service_mesh/test_nodes.h"
#include "core/text/document.h"
#include "core/text/plain_text.h"
#include "core/text/refusal.h"
#include "core/text/words.h"

namespace netsplit::service_mesh {
namespace {

constexpr std::string_view kControlPlaneRole = "mesh.control_plane";
constexpr std::string_view kKubectlRole = "kubernetes.kubectl";
constexpr std::string_view kMeshTitle = "A service mesh with your manifests";
constexpr std::size_t kLongestLine = 600;
/// The texts that a scenario has already come before the user's files: its manifests, and its mesh objects.
constexpr std::size_t kOwnTexts = 2;

constexpr std::string_view kMeshProducts[] = {"istio", "linkerd"};
constexpr std::string_view kProxiedWorkloads[] = {"all", "marked"};
constexpr AssumptionKind kMeshAssumptions[] = {
    {"mesh-product", "The mesh is {} with its defaults.",
     [](std::string_view v) { return check_choice(v, kMeshProducts); }},
    {"sidecars", "A workload that is not marked either way has {} sidecar.",
     [](std::string_view v) { return check_choice(v, kProxiedWorkloads); }},
    {"gateway-exists", "The Gateway {} is not in the files. It is taken to admit its routes.", nullptr,
     ReportLevel::warning},
    {"values-differ",
     "Rules that were imported apart compare {} with exact values, which are taken to differ. If they share one, "
     "import those rules together.",
     nullptr, ReportLevel::warning},
    {"test-requests",
     "No manifest says who calls whom. From {} s on, clients send {} of test request, for the rules and the Services, "
     "as callers that the policies allow. They wait 10 s for an answer."},
};

bool is_added(const Datum& entry) { return entry["name"].text.starts_with(kAddedPrefix); }

/// The first entry with this role; no value if there is none.
const Datum& entry_with(std::string_view role, const Datum& scenario) {
  static const Datum kNoEntry;
  for (const Datum& entry : scenario["nodes"].items)
    if (entry["role"].text == role) return entry;
  return kNoEntry;
}

bool has_own_clients(const Datum& scenario) {
  const std::vector<Datum>& entries = scenario["nodes"].items;
  return std::any_of(entries.begin(), entries.end(),
                     [](const Datum& entry) { return !is_added(entry) && entry["role"].text == "service.client"; });
}

std::string manifests_text(const Datum& scenario) {
  return documents_text(entry_with(kKubectlRole, scenario).at("/config/manifests"));
}
std::string mesh_text(const Datum& scenario) {
  return documents_text(entry_with(kControlPlaneRole, scenario).at("/config/mesh"));
}

/// The place of an option of the first entry with this role. REQUIRES: there is one.
std::string option_of(std::string_view role, std::string_view option, const Imported& into) {
  return path_to(into.entries_with(role).front() + "/config", option);
}

void set_or_refuse(Imported& into, const std::string& path, Datum value) {
  if (!into.set(path, std::move(value)))
    refuse("line 1", fmt::format("found more than a scenario has room for ({} KiB), expected fewer objects",
                                 kLongestScenario / 1024));
}

bool is_mesh_object(const Datum& document) {
  return mesh::is_mesh_kind(text_at(document, "/apiVersion"), text_at(document, "/kind"));
}

/// The longest time by which probes keep a container from being ready.
Duration probe_delay(const Datum& value) {
  Duration own{}, longest{};
  for (const std::string probe : {"startupProbe", "readinessProbe"})
    if (value[probe])
      own += 1s * (number_at(value, '/' + probe + "/initialDelaySeconds", 0) +
                   number_at(value, '/' + probe + "/periodSeconds", 10));
  for (const Datum& part : value.items) longest = std::max(longest, probe_delay(part));
  return std::max(own, longest);
}

/// When the pods should be ready.
Time traffic_start(const Datum& scenario) {
  const Datum all = Datum::list(netsplit::Document::lenient_yaml(manifests_text(scenario)).values);
  return 20s + std::min<Duration>(probe_delay(all), 10min);
}

/// The loss of a node would hide what the rules do. The lesson is about that loss, too.
void remove_sample_fault(Time until, Imported& into) {
  const std::string title = into.scenario["title"].text;
  const bool is_done = title == kMeshTitle;
  if (!is_done && title != "Kubernetes with your manifests") return;
  set_or_refuse(into, "/until", fmt::format("{}s", until / 1s));
  if (is_done) return;
  // A drill has removed the fault already, and brings its own.
  if (!into.scenario["faults"].items.empty()) into.note("No node fails in this run. To try that, add `faults`.");
  for (const char* path : {"/faults", "/lesson", "/figure", "/incident", "/gallery", "/measures"}) into.remove(path);
  set_or_refuse(into, "/title", kMeshTitle);
  set_or_refuse(into, "/summary", "Test requests go through your routes and policies, to pods that answer at once.");
  set_or_refuse(into, "/hint", "Open the Mesh view to see where the requests go.");
  into.retract("fault-target");
}

void note_missing_gateways(const mesh::Objects& objects, Imported& into) {
  std::set<std::string> missing;
  for (const auto* table : {&objects.exact_hosts, &objects.wildcard_hosts})
    for (const auto& host : *table)
      for (const mesh::VirtualHost& each : host.second)
        if (!objects.gateway(each.gateway)) missing.insert(each.gateway);
  for (const std::string& name : missing) into.assume("gateway-exists", {name}, name);
}

/// Adds a control plane, and test traffic if the scenario has no clients of its own. Both replace those of an earlier import.
void add_mesh(const mesh::Mesh& mesh, const std::vector<Datum>& documents, Imported& into) {
  for (std::size_t i = into.scenario["nodes"].items.size(); i-- > 0;)
    if (is_added(into.scenario["nodes"].items[i])) into.remove(path_to("/nodes", i));
  const bool is_istio = mesh.product() == mesh::Product::istio;
  into.assume("mesh-product", {is_istio ? "Istio" : "Linkerd"});
  const DataPlane unmarked = mesh.objects().unmarked;
  into.assume("sidecars", {unmarked == DataPlane::none ? "no" : "a"});
  const bool has_rules = std::any_of(documents.begin(), documents.end(), is_mesh_object);
  const bool needs_traffic = !has_own_clients(into.scenario);
  set_or_refuse(into, "/nodes/-",
                node_entry(fmt::format("{}control-plane", kAddedPrefix), kControlPlaneRole,
                           Datum::map({{"product", is_istio ? "istio" : "linkerd"},
                                       {"inject", unmarked == DataPlane::none ? "none" : "sidecar"},
                                       {"mesh", Datum::list(documents)}})));
  mesh::TestTraffic traffic = needs_traffic ? mesh::test_traffic(mesh) : mesh::TestTraffic{};
  const Time start = traffic_start(into.scenario);
  for (Datum& entry : traffic_nodes(mesh, traffic, unmarked, {start, has_rules ? Time{} : Time{start + 35s}}))
    set_or_refuse(into, "/nodes/-", std::move(entry));
  if (has_rules && needs_traffic) remove_sample_fault(start + 3min, into);
  if (needs_traffic) note_missing_gateways(mesh.objects(), into);
  if (traffic.requests.empty()) return;
  const std::size_t kinds = traffic.requests.size();
  into.assume("test-requests", {std::to_string(start / 1s), kinds == 1 ? "one kind" : fmt::format("{} kinds", kinds)});
}

std::optional<mesh::Product> written_product(const Datum& scenario) {
  const Datum& plane = entry_with(kControlPlaneRole, scenario);
  if (!plane || is_added(plane)) return std::nullopt;
  return plane.at("/config/product").text == "linkerd" ? mesh::Product::linkerd : mesh::Product::istio;
}

void note_taken(std::span<const std::string> files, Imported& into) {
  auto kept = mesh::documents_to_keep(files);
  std::vector<std::string> names;
  if (auto* documents = std::get_if<std::vector<Datum>>(&kept))
    for (const Datum& document : *documents)
      if (is_mesh_object(document))
        names.push_back(fmt::format("{} {}", text_at(document, "/kind"), text_at(document, "/metadata/name")));
  if (!names.empty()) into.taken.push_back(fmt::to_string(fmt::join(names, ", ")));
}

bool names_backend(const Datum& value, const std::string& name) {
  return (is_one_of(value.key, "name serviceName") && value.text == name) ||
         std::any_of(value.items.begin(), value.items.end(),
                     [&](const Datum& item) { return item.key != "metadata" && names_backend(item, name); });
}

/// Requests from outside pass no sidecar on their way to a Service.
bool exposes_service(const Datum& object, const ServiceName& service) {
  const std::string space(text_at(object, "/metadata/namespace"));
  if ((space.empty() ? "default" : space) != service.space) return false;
  if (text_at(object, "/kind") == "Ingress") return names_backend(object, service.name);
  const std::string type(text_at(object, "/spec/type"));
  return text_at(object, "/metadata/name") == service.name && (type == "NodePort" || type == "LoadBalancer");
}

/// `texts` are those from which the mesh was read.
void store_rerouted(const mesh::Mesh& mesh, std::span<const std::string> texts, Imported& into) {
  if (!has_role(into.scenario, kKubectlRole)) return;
  std::vector<ServiceName> services = mesh::rerouted_services(mesh);
  for (std::size_t i = 0; i < texts.size() && !services.empty(); ++i)
    for (const Datum& object : netsplit::Document::lenient_yaml(texts[i]).values)
      std::erase_if(services, [&](const ServiceName& service) { return exposes_service(object, service); });
  std::string names;
  for (const ServiceName& service : services)
    names += fmt::format("{}{}/{}", names.empty() ? "" : " ", service.space, service.name);
  const std::string path = option_of(kKubectlRole, "rerouted", into);
  if (!names.empty())
    set_or_refuse(into, path, names);
  else
    into.remove(path);
}

struct MeshWarning {
  std::string text;
  bool blocks_traffic = false;
};

/// What `mesh analyze` warns of, by code and object. Test requests cannot show all of it: they come from callers that are allowed.
std::map<std::string, MeshWarning> warnings_of(const mesh::Mesh& mesh) {
  std::map<std::string, MeshWarning> warnings;
  const mesh::Analysis analysis = mesh::analyze(mesh);
  for (const mesh::Caveat& caveat : analysis.caveats)
    if (std::find(mesh.caveats().begin(), mesh.caveats().end(), caveat.sentence()) == mesh.caveats().end())
      warnings.emplace(caveat.origin.text(), MeshWarning{one_line(caveat.sentence(), kLongestLine)});
  for (const mesh::ConfigFinding& finding : analysis.findings)
    if (finding.level != mesh::Level::info && !finding.demonstration &&
        mesh::find_analysis_rule(finding.rule)->may_escape_a_run)
      warnings.emplace(finding.rule + finding.origin.text(),
                       MeshWarning{finding.text_with_origin(), finding.blocks_traffic()});
  return warnings;
}

/// The mesh of an imported scenario, with its workloads.
std::optional<mesh::Mesh> imported_mesh(const Datum& scenario, const std::string& objects, mesh::Product product,
                                        DataPlane unmarked) {
  const std::string texts[] = {manifests_text(scenario), objects};
  auto read = mesh::Mesh::read_with(texts, {.product = product, .unmarked = unmarked});
  if (auto* mesh = std::get_if<mesh::Mesh>(&read)) return std::move(*mesh);
  return std::nullopt;
}

/// Stores the warnings that cannot be found again in the scenario. The others follow its changes, such as a cure.
void store_caveats(const mesh::Mesh& of_files, Imported& into) {
  std::map<std::string, MeshWarning> warnings = warnings_of(of_files);
  if (const auto kept =
          imported_mesh(into.scenario, mesh_text(into.scenario), of_files.product(), of_files.objects().unmarked))
    for (const auto& found_again : warnings_of(*kept)) warnings.erase(found_again.first);
  for (const bool blocks : {false, true}) {
    std::string lines;
    for (const auto& warning : warnings)
      if (warning.second.blocks_traffic == blocks) lines += warning.second.text + '\n';
    if (!lines.empty()) set_or_refuse(into, option_of(kControlPlaneRole, blocks ? "blocked" : "doubts", into), lines);
  }
}

/// Adds the headers and paths that the user's own nodes and script have, and the control plane's further files.
void collect_own_values(const Datum& value, bool is_wanted, std::string& text) {
  if (is_one_of(value.key, "manifests mesh") || is_added(value)) return;
  const std::string_view option = std::string_view(value.key).substr(value.key.rfind('/') + 1);
  is_wanted = is_wanted || is_one_of(option, "header headers path files");
  if (is_wanted) (text += value.text) += '\n';
  for (const Datum& item : value.items) collect_own_values(item, is_wanted, text);
}

std::optional<ImportError> add_mesh_files(std::span<const UserFile> files, Imported& into) try {
  const auto has_object = [](const UserFile& file) { return file.text.find("kind") != std::string::npos; };
  if (std::none_of(files.begin(), files.end(), has_object))
    return ImportError{0, {"line 1", "found no object, expected one with apiVersion and kind"}};
  std::vector<std::string> texts{manifests_text(into.scenario), mesh_text(into.scenario)};
  for (const UserFile& file : files) texts.push_back(file.text);
  const auto as_error = [](const mesh::ReadError& bad) {
    return ImportError{std::max(bad.file, kOwnTexts) - kOwnTexts, bad.error};
  };
  const std::optional<mesh::Product> product = written_product(into.scenario);
  mesh::ReadOptions options =
      mesh::stated_options(stated_value(into.overrides, "mesh-product"), stated_value(into.overrides, "sidecars"));
  if (product) options.product = product;
  options.has_stand_ins = true;  // Test requests and caveats go into the scenario, too.
  const auto read = mesh::Mesh::read_with(texts, options);
  if (const auto* bad = std::get_if<mesh::ReadError>(&read)) return as_error(*bad);
  mesh::StandIns stand_ins;
  // Test requests are made from the mesh that was just read, in which all values have stand-ins.
  if (product || has_own_clients(into.scenario))
    for (const char* part : {"nodes", "faults"}) collect_own_values(into.scenario[part], false, stand_ins.public_text);
  auto kept = mesh::documents_to_keep(texts, stand_ins);
  for (const std::string& name : stand_ins.uncompared) into.assume("values-differ", {name}, name);
  if (const auto* bad = std::get_if<mesh::ReadError>(&kept)) return as_error(*bad);
  auto& documents = std::get<std::vector<Datum>>(kept);
  if (product) {
    set_or_refuse(into, option_of(kControlPlaneRole, "mesh", into), Datum::list(documents));
  } else {
    add_mesh(std::get<mesh::Mesh>(read), documents, into);
    if (!has_own_clients(into.scenario)) store_caveats(std::get<mesh::Mesh>(read), into);
  }
  store_rerouted(std::get<mesh::Mesh>(read), texts, into);
  note_taken(std::span(texts).subspan(kOwnTexts), into);
  into.drop_expected_failures();
  return std::nullopt;
} catch (const Refusal& refusal) {
  return ImportError{0, refusal.error};
}

/// What the test traffic of an import leaves out; the sets get what it cannot show. Nothing if the scenario has its own traffic.
std::vector<std::string> untested_in(const Datum& scenario, const ControlPlaneConfig& config,
                                     std::set<std::string>& warnings, std::set<std::string>& blocked) {
  const std::vector<Datum>& entries = scenario["nodes"].items;
  if (std::none_of(entries.begin(), entries.end(), is_added) || has_own_clients(scenario)) return {};
  const std::optional<mesh::Mesh> mesh = imported_mesh(scenario, config.text, config.product, config.inject);
  if (!mesh) return {"The mesh's objects cannot be read together with the manifests."};
  mesh::TestTraffic traffic = mesh::test_traffic(*mesh);
  traffic_nodes(*mesh, traffic, config.inject, {});
  for (auto& warning : warnings_of(*mesh))
    (warning.second.blocks_traffic ? blocked : warnings).insert(std::move(warning.second.text));
  return std::move(traffic.untested);
}

/// Among nodes there are no manifests to analyze the objects with, so a rule for a Service that no node is in would go unnoticed.
void flag_unused_rules(const Setup& setup, std::set<std::string>& caveats) {
  if (!setup.api_servers.empty()) return;
  const auto check = [&](const mesh::Document& document, const std::vector<std::string>& hosts) {
    const auto is_served = [&](const std::string& host) {
      const ServiceName name = service_of_host(host, document.origin.space);
      return host.starts_with('*') || std::any_of(setup.members.begin(), setup.members.end(),
                                                  [&](const auto& member) { return member.second.service == name; });
    };
    if (!hosts.empty() && std::none_of(hosts.begin(), hosts.end(), is_served))
      caveats.insert(fmt::format("{} is about {}, and no node of this scenario belongs to that Service.",
                                 document.origin.text(), in_quotes(hosts.front())));
  };
  const mesh::Objects& objects = setup.mesh.objects();
  for (const mesh::RouteSet& set : objects.route_sets)
    if (set.gateways == std::vector<std::string>{"mesh"}) check(*set.document, set.hosts);
  for (const mesh::HostRule& rule : objects.host_rules) check(*rule.document, {rule.host});
}

IgnoredInput ignored_in_mesh(const Datum& scenario, std::span<const Role> roles) {
  std::set<std::string> names;
  std::set<std::string> caveats;
  std::set<std::string> blocked;
  std::set<std::string> untested;
  bool is_in_cluster = false;
  for (const Role& role : roles) {
    const auto* plane = role.as<ControlPlane>();
    if (!plane) continue;
    const auto add = [&](const mesh::Mesh& mesh) {
      for (const std::string& name : mesh.ignored()) names.insert(one_line(name, 100));
      caveats.insert(mesh.caveats().begin(), mesh.caveats().end());
    };
    is_in_cluster |= !plane->config.setup->api_servers.empty();
    add(plane->config.setup->mesh);
    if (!plane->config.some_services) flag_unused_rules(*plane->config.setup, caveats);
    for (std::uint32_t file = 0; file < plane->config.files.size(); ++file)
      add(std::get<mesh::Mesh>(mesh::Mesh::read(plane->config.texts_with({&file, 1}), plane->config.product)));
    for (std::string& sentence : untested_in(scenario, plane->config, caveats, blocked))
      untested.insert(std::move(sentence));
    for (const std::string_view line : mesh::parts_of(plane->config.caveats, '\n'))
      if (!line.empty()) caveats.emplace(line);
    for (const std::string_view line : mesh::parts_of(plane->config.blocked, '\n'))
      if (!line.empty()) blocked.emplace(line);
  }
  IgnoredInput ignored;
  ignored.json = Datum::list(names);
  ignored.not_modelled = names.size();
  if (!names.empty()) ignored.lines.push_back(fmt::to_string(fmt::join(names, ", ")));
  for (const std::string& line : blocked)
    ignored.caveats.push_back({.text = one_line(line, kLongestLine), .health = true, .reason = kBlockedRequests});
  // That a rule gets no request often follows from a mistake that another line names, so it comes last.
  for (const std::string& line : untested) caveats.erase(line);
  for (const auto* lines : {&caveats, &untested})
    for (const std::string& line : *lines)
      ignored.caveats.push_back({.text = one_line(line, kLongestLine),
                                 .health = true,
                                 .reason = is_in_cluster ? mesh::kAnalysisWarning : ""});
  return ignored;
}

bool accepts_mesh(const Datum& scenario) {
  return has_role(scenario, kControlPlaneRole) || has_role(scenario, kKubectlRole) || has_role(scenario, "service");
}

}  // namespace

constexpr FileOption kMeshFileOption{
    .name = "mesh",
    .form = FileOption::Form::documents,
    .shared =
        told_as("your routes and policies, with their hosts and paths, and the prefixes and patterns that they match"),
    .ignored = &ignored_in_mesh,
};

constinit const Importer kMeshImporter{
    .name = kMeshFileOption.name,
    .help = "Objects of Istio, Linkerd or the Gateway API in YAML or JSON",
    .option = &kMeshFileOption,
    .scenario = "kubernetes/your_manifests",
    .needs = "services or a cluster",
    // A file with other objects, too, goes to the importer of manifests, which passes it on.
    .recognise =
        [](std::string_view file) {
          return mesh::marks_in(file) == mesh::Marks::only ? Importer::Match::certain : Importer::Match::no;
        },
    .accepts = &accepts_mesh,
    .add = &add_mesh_files,
    .title = told_as("A new run with your mesh configuration"),
    .title_unchanged = told_as("None of these objects changes the run"),
    .ignored_heading = told_as("Without effect in the mesh configuration"),
    .ignored_field = "ignored_in_mesh",
    .assumptions = kMeshAssumptions,
};

}  // namespace netsplit::service_mesh
