// What the drill adds to a cluster: the behaviour of programs that no manifest states, probing clients, and time to settle.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/contracts/spec_roles.h"
#include "core/protocols/kubernetes/drill/drill.h"
#include "core/protocols/kubernetes/drill/user_manifest.h"
#include "core/protocols/kubernetes/health/census.h"
#include "core/protocols/kubernetes/manifests/cross_checks.h"
#include "core/protocols/kubernetes/manifests/guessed_calls.h"
#include "core/protocols/kubernetes/manifests/known_images.h"
#include "core/protocols/kubernetes/manifests/loading.h"
#include "core/protocols/kubernetes/manifests/machines.h"
#include "core/protocols/kubernetes/manifests/manifest_field.h"
#include "core/protocols/kubernetes/manifests/policy_checks.h"
#include "core/protocols/kubernetes/objects/cluster_objects.h"
#include "core/text/json_edit.h"
#include "core/text/json_text.h"
#include "core/text/plain_text.h"

namespace netsplit::kubernetes::drills {
namespace {

constexpr std::size_t kMostEntries = 4;
constexpr std::size_t kMostImages = 90;
constexpr std::size_t kMostCalls = 40;  ///< for one request, in all
constexpr std::size_t kMostSteps = 18;
constexpr std::size_t kDeepestCall = 8;
constexpr Duration kLongestSettling = 15min;

bool is_long_running(const Object& workload) {
  return workload.key.kind != Kind::job && workload.key.kind != Kind::cron_job && workload.replicas != 0;
}

bool has_own_clients(const WorldSpec& spec) {
  return std::any_of(spec.hosts.begin(), spec.hosts.end(), [](const HostSpec& host) {
    return !host.role_name.starts_with("kubernetes.") && find_role(host.role_name)->asks == "service" &&
           find_role(host.role_name)->contract.empty();
  });
}

/// The workloads of the manifests, and the requests that probably pass between them.
class CallGraph {
 public:
  struct Program {
    const Object* workload = nullptr;
    const Object* service = nullptr;  ///< The first that leads to it, or one that is open to the outside.
    std::vector<const Object*> calls;
    bool is_called = false;
    bool is_reached = false;
  };
  std::vector<Program> programs;
  std::vector<const Object*> entries;  ///< The Services that get probing clients.

  explicit CallGraph(const WorldSpec& spec)
      : guesses_(guessed_calls(manifest_files_of(spec.roles))), policies_(policies_of(spec.roles)) {
    const ManifestObjects objects = ManifestObjects::in(manifest_files_of(spec.roles));
    for (const Object* workload : objects.workloads) {
      if (!is_long_running(*workload)) continue;
      Program& program = programs.emplace_back(Program{workload});
      for (const Object* service : objects.services)
        if (selects(*service, *workload) && (!program.service || is_exposed(*service))) program.service = service;
    }
    for (const GuessedCall& guess : guesses_)
      if (const Program* caller = program_of(*guess.caller); caller && caller->service)
        if (Program* callee = behind(*guess.service); callee && callee != caller) callee->is_called = true;
    for (const bool exposed : {true, false})
      for (Program& program : programs) {
        if (!program.service || program.is_reached || entries.size() == kMostEntries ||
            (exposed ? !is_exposed(*program.service) : program.is_called) || !admits_ingress(*program.service))
          continue;
        entries.push_back(program.service);
        calls_left_ = kMostCalls;
        follow(program, 0);
      }
  }

  /// Images are told what to do by name, so one that two workloads share cannot do the calls of either.
  bool has_own_image(const Program& program) const {
    return std::count_if(programs.begin(), programs.end(), [&](const Program& other) {
             const std::vector<Container>& containers = pod_spec_in(*other.workload)->containers;
             return std::any_of(containers.begin(), containers.end(),
                                [&](const Container& c) { return c.image == first_of(program).image; });
           }) == 1;
  }
  static const Container& first_of(const Program& program) { return pod_spec_in(*program.workload)->containers[0]; }

 private:
  static bool is_exposed(const Object& service) { return service.spec.as<ServiceSpec>().type != "ClusterIP"; }

  bool admits_ingress(const Object& service) const {
    const auto backend = policies_.backends.find(service.key);
    return backend == policies_.backends.end() ||
           policies_.to_service(NetworkPolicies::ingress({}), backend->second).passes == NetworkPolicies::Passes::yes;
  }
  /// A guess that a policy blocks may be wrong, so it stays a caveat of the import and causes no failed requests.
  bool is_blocked(const GuessedCall& guess) const {
    const Object& caller = *guess.caller;
    const NetworkPolicies::Party party{
        NetworkPolicies::Party::Is::pod, {}, caller.key.space, Frozen(pod_labels_in(caller))};
    return !policies_.why_blocked(party, guess.service->key.name + '.' + guess.service->key.space).empty();
  }

  Program* program_of(const Object& workload) {
    for (Program& program : programs)
      if (program.workload->key == workload.key) return &program;
    return nullptr;
  }
  Program* behind(const Object& service) {
    for (Program& program : programs)
      if (selects(service, *program.workload)) return &program;
    return nullptr;
  }

  /// Each workload is called from one place only. That rules out circles, and keeps a request's calls few.
  void follow(Program& program, std::size_t depth) {
    program.is_reached = true;
    if (depth == kDeepestCall || !has_own_image(program)) return;
    for (const GuessedCall& guess : guesses_) {
      Program* callee = guess.caller->key == program.workload->key ? behind(*guess.service) : nullptr;
      if (!callee || callee->is_reached || calls_left_ == 0 || program.calls.size() == kMostSteps || is_blocked(guess))
        continue;
      --calls_left_;
      program.calls.push_back(&*guess.service);
      follow(*callee, depth + 1);
    }
  }

  std::vector<GuessedCall> guesses_;
  NetworkPolicies policies_;
  std::size_t calls_left_ = 0;
};

/// Zero if a probe tells Kubernetes when the container is ready. A liveness probe shows how long a start can be at most.
Duration unprobed_start(const Container& container) {
  if (container.readiness || container.startup) return {};
  const std::optional<Probe>& liveness = container.liveness;
  return liveness && health::time_allowed(*liveness) - liveness->period <= kUnprobedStart + 1s ? Duration{}
                                                                                               : kUnprobedStart;
}

bool has_deep_probe(const Container& container) {
  const auto is_deep = [](const std::optional<Probe>& probe) { return probe && probe->path == kDeepProbePath; };
  return is_deep(container.readiness) || is_deep(container.liveness);
}

/// Writes the program's entry in `images`, if it needs one.
void describe_program(const CallGraph& graph, const CallGraph::Program& program, bool with_calls, std::string& images,
                      Imported& into) {
  const Container& container = CallGraph::first_of(program);
  const auto starts_slowly = [&](const CallGraph::Program& other) {
    const Container& its = CallGraph::first_of(other);
    return its.image != container.image || its.startup || !its.liveness ||
           unprobed_start({.liveness = its.liveness}) > Duration{};
  };
  if (program.service && unprobed_start(container) > Duration{} &&
      std::all_of(graph.programs.begin(), graph.programs.end(), starts_slowly) &&
      !stated_value(into.overrides, "start-time", repository_of(container.image))) {
    const auto stated = into.assume("unprobed-start", {std::to_string(kUnprobedStart / 1s)}).stated;
    set_image_field(images, container.image, "start", quoted_json(stated.value_or(format_duration(kUnprobedStart))));
  }
  if (!with_calls || program.calls.empty()) return;
  const std::string timeout = into.assume("call-timeout").stated.value_or("5s");
  std::vector<std::string> steps;
  for (const Object* service : program.calls)
    if (const std::string name = service->key.name + '.' + service->key.space; name.size() <= 60)
      steps.push_back(fmt::format(R"({{"do": "call", "name": "{}", "timeout": "{}", "together": {}}})", name, timeout,
                                  !steps.empty()));
  set_image_field(images, container.image, "steps", fmt::format("[{}]", fmt::join(steps, ", ")));
  if (has_deep_probe(container) && into.assume("deep-probes", {std::string(kDeepProbePath)}).stated != "no")
    set_image_field(images, container.image, "deep_probes", fmt::format(R"([{{"path": "{}"}}])", kDeepProbePath));
}

/// Whether every workload has its pods, and no idle autoscaler is still to remove some.
bool has_settled(const World& world, const Snapshot& cluster) {
  for (const health::Workload& workload : cluster.inventory.workloads) {
    const Object& object = *workload.object;
    if (object.key.kind == Kind::job && workload_status(object).reason.empty() && world.now() < 2min) return false;
    if (workload.is_batch()) continue;
    const health::Census census = health::census_of(world, workload);
    const std::int64_t in_turn = object.key.kind == Kind::stateful_set ? std::min<std::int64_t>(census.wanted, 20) : 1;
    // A pod that needs much longer than it should will never be ready.
    if (census.serving < census.wanted && world.now() < (in_turn + 1) * workload.usual_start) return false;
    if (cluster.autoscaler_of(object) && object.replicas != cluster.fewest_pods(object) && world.now() < 7min)
      return false;
  }
  return true;
}

void add_probing_clients(const CallGraph& graph, Time start, DrillSetup& setup) {
  std::vector<std::string> probed;
  const Duration gap = 1'000'000us / std::stoi(stated_value(setup.scenario.overrides, "load").value_or("1"));
  for (const Object* service : graph.entries) {
    const std::string ingress = fmt::format("{}ingress{}", kDrillNodePrefix, probed.size() + 1);
    const auto add = [&](const std::string& node) {
      setup.scenario.scenario = with_json(setup.scenario.scenario, "/nodes/-", node);
    };
    add(fmt::format(
        R"({{"name": "{}", "role": "kubernetes.ingress", "config": {{"service": "{}", "namespace": "{}"}}}})", ingress,
        service->key.name, service->key.space));
    add(fmt::format(R"({{"name": "{}users-{}", "role": "service.client", "config": {{"servers": "{}", "gaps": "{}", )"
                    R"("timeout": "10s", "start": "{}"}}}})",
                    kDrillNodePrefix, static_cast<char>('a' + probed.size()), ingress, format_duration(gap),
                    format_duration(start)));
    probed.push_back(fmt::format("{} ({}users-{})", health::full_name(service->key), kDrillNodePrefix,
                                 static_cast<char>('a' + probed.size())));
  }
  if (!probed.empty()) setup.scenario.assume("load", {fmt::to_string(fmt::join(probed, ", "))});
}

/// Two more copies of each client. They are absent until a fault creates them, so that it can start from the snapshot.
void add_clients_for_more_load(const WorldSpec& spec, DrillSetup& setup) {
  std::string& text = setup.scenario.scenario;
  const std::string nodes(json_at(text, "/nodes"));
  std::string more = nodes;
  for (std::size_t i = 0, count = json_size(text, "/nodes"); i < count; ++i) {
    std::string entry(json_at(nodes, fmt::format("/{}", i)));
    if (json_at(entry, "/role") != "\"service.client\"" || json_at(entry, "/config").empty() ||
        json_at(entry, "/absent") == "true")
      continue;
    const std::string name(json_at(entry, "/name"));
    const std::size_t range = name.find("..");
    const auto is_member = [&](const HostSpec& host) {
      return host.role_name == "service.client" &&
             host.name.starts_with(name.substr(1, name.find_last_not_of("0123456789", range - 1)));
    };
    const auto members =
        range == std::string::npos ? 1 : std::count_if(spec.hosts.begin(), spec.hosts.end(), is_member);
    entry = with_json(entry, "/name", fmt::format(R"("{0}{1}-1..{0}{1}-{2}")", kMoreClientsPrefix, i, 2 * members));
    more = with_json(more, "/-", with_json(without_json(entry, "/config/start"), "/absent", "true"));
  }
  if (more != nodes) text = with_json(text, "/nodes", more);
}

/// A volume ties its pod to a zone. With one node there, the pod could never move.
void add_nodes_for_volumes(const WorldSpec& spec, DrillSetup& setup) {
  const std::vector<const Object*> workloads = ManifestObjects::in(manifest_files_of(spec.roles)).workloads;
  const auto has_claims = [](const Object* workload) { return !pod_spec_in(*workload)->claims.value.empty(); };
  std::string& text = setup.scenario.scenario;
  if (!is_default_cluster(text) || json_at(text, "/nodes/6/name") != "\"n3\"" || has_own_nodes(text) ||
      stated_value(setup.scenario.overrides, "nodes") || std::none_of(workloads.begin(), workloads.end(), has_claims))
    return;
  setup.scenario.assume("nodes", {"6"});
  for (int zone = 0; zone < 3; ++zone)
    text = with_json(text, fmt::format("/nodes/{}/name", 4 + zone),
                     fmt::format(R"("n{}..n{}")", 2 * zone + 1, 2 * zone + 2));
}

/// The drill takes any pod that answers for service, which holds only if all pods have the same data.
void flag_copies_of_data(const Snapshot& cluster, DrillSetup& setup) {
  const bool has_host_path = has_host_path_volume(setup.files);
  for (const health::Workload& workload : cluster.inventory.workloads) {
    const Object& object = *workload.object;
    if (object.key.kind != Kind::deployment || cluster.fewest_pods(object) < 2) continue;
    if (has_host_path && !workload.spec().claims.value.empty())
      setup.unknown.push_back(workload.name +
                              " has several pods, and its volume may be a hostPath, of which each node has its own");
    else if (is_store(cluster.images, workload.spec().containers[0].image))
      setup.unknown.push_back(
          workload.name +
          " has several pods of a database or queue, and it is not known whether they replicate their data");
  }
}

}  // namespace

void assume_programs(const WorldSpec& spec, DrillSetup& setup) {
  add_nodes_for_volumes(spec, setup);
  Imported& into = setup.scenario;
  const std::string path = entry_with_role(into.scenario, "kubernetes.kubectl") + "/config/images";
  // The entries that the user wrote say more than any guess. Those of an import only have memory, or what --assume states.
  const bool has_overrides = std::any_of(into.overrides.begin(), into.overrides.end(), [](const Override& given) {
    return is_one_of(given.kind->id, "start-time memory job-time program keeps-data");
  });
  const auto is_imported = [&](const Image& image) {
    return has_overrides ? image.service.steps.empty() : image == Image{.name = "*", .memory_mi = image.memory_mi};
  };
  const Images given = images_of(spec.roles);
  if (!path.starts_with("/nodes") || !std::all_of(given->begin(), given->end(), is_imported)) return;
  const CallGraph graph(spec);
  std::string images(json_at(into.scenario, path));
  for (const CallGraph::Program& program : graph.programs)
    if (images.empty() || json_size(images, "") < kMostImages)
      describe_program(graph, program, !has_own_clients(spec), images, into);
  if (images != json_at(into.scenario, path) && !into.set(path, images))
    setup.unknown.emplace_back("the scenario has no room left for the guessed calls");
}

void prepare(const WorldSpec& spec, DrillSetup& setup) {
  constexpr Duration kStep = 5s;
  constexpr std::uint64_t kMostEvents = 20'000'000;
  World world(spec);
  for (Time moment = 2 * kStep; moment <= kLongestSettling; moment += std::max<Duration>(kStep, moment / 8s * 1s))
    if (!world.run_until(moment, kMostEvents) || has_settled(world, Snapshot(world))) break;
  // With another seed, a pod may miss one round of its probe.
  const Time start = world.now() / 1s * 1s + 15s;
  if (!has_own_clients(spec)) add_probing_clients(CallGraph(spec), start, setup);
  add_clients_for_more_load(spec, setup);
  // Health has no verdict on a run of which a slow start takes more than half.
  setup.settled = std::max({setup.settled, start + kStep, start > 1min && start < 6min ? 2 * start : Duration{}});
  setup.longest = std::max<Duration>(setup.longest, 14min);

  setup.scenario.retract("scenario-cluster");
  for (const char* id : {"control-plane-works", "one-pod-serves", "detection-is-ordinary"}) setup.scenario.assume(id);
  const Snapshot cluster(world);
  for (const health::Workload& workload : cluster.inventory.workloads) {
    if (workload.object->key.kind != Kind::cron_job) continue;
    setup.ignored_subjects.push_back(workload.name);
    setup.scenario.note("CronJobs are not drilled, unless they happen to run.");
  }
  flag_copies_of_data(cluster, setup);
  if (std::string conflict = conflict_among(setup.files); !conflict.empty())
    setup.unknown.push_back(std::move(conflict));
  if (cluster.kubectl == kNobody)
    setup.unknown.emplace_back("the scenario has no kubectl, so no drain or rollout was tried");
}

}  // namespace netsplit::kubernetes::drills
