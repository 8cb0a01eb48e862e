// What the drill adds to a cluster: the behaviour of programs that no manifest states, probing clients, and time to settle.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/contracts/suspect_setting.h"
#include "core/protocols/kubernetes/drill/drill.h"
#include "core/protocols/kubernetes/drill/user_manifest.h"
#include "core/protocols/kubernetes/health/census.h"
#include "core/protocols/kubernetes/manifests/cross_checks.h"
#include "core/protocols/kubernetes/manifests/guessed_calls.h"
#include "core/protocols/kubernetes/manifests/loading.h"
#include "core/protocols/kubernetes/manifests/machines.h"
#include "core/protocols/kubernetes/manifests/policy_checks.h"
#include "core/protocols/kubernetes/objects/cluster_objects.h"
#include "core/protocols/kubernetes/remedies/rules.h"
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
  /// A guess that a policy blocks may be wrong, so it stays a doubt of the import and causes no failed requests.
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

void add_sentence(DrillSetup& setup, std::string_view sentence) {
  std::vector<std::string>& assumed = setup.scenario.assumed;
  if (std::count(assumed.begin(), assumed.end(), sentence) == 0) assumed.emplace_back(sentence);
}

/// The fields of the program's entry in `images`; empty if it needs none.
std::string image_fields(const CallGraph& graph, const CallGraph::Program& program, bool with_calls,
                         DrillSetup& setup) {
  const Container& container = CallGraph::first_of(program);
  std::string fields;
  const auto starts_slowly = [&](const CallGraph::Program& other) {
    const Container& its = CallGraph::first_of(other);
    return its.image != container.image || its.startup || !its.liveness ||
           unprobed_start({.liveness = its.liveness}) > Duration{};
  };
  if (program.service && unprobed_start(container) > Duration{} &&
      std::all_of(graph.programs.begin(), graph.programs.end(), starts_slowly)) {
    fields += fmt::format(R"(, "start": "{}")", format_duration(kUnprobedStart));
    add_sentence(setup,
                 fmt::format("Behind a Service, a container without a readiness probe needs {} s until it listens.",
                             kUnprobedStart / 1s));
  }
  if (!with_calls || program.calls.empty()) return fields;
  std::vector<std::string> steps;
  for (const Object* service : program.calls)
    if (const std::string name = service->key.name + '.' + service->key.space; name.size() <= 60)
      steps.push_back(
          fmt::format(R"({{"do": "call", "name": "{}", "timeout": "5s", "together": {}}})", name, !steps.empty()));
  fields += fmt::format(R"(, "steps": [{}])", fmt::join(steps, ", "));
  add_sentence(setup, "Requests follow the guessed calls. A call waits 5 s for its answer, and is not repeated.");
  if (has_deep_probe(container)) {
    fields += fmt::format(R"(, "deep_probes": [{{"path": "{}"}}])", kDeepProbePath);
    add_sentence(setup,
                 fmt::format("A probe of {} asks the container's dependencies, as in Spring Boot.", kDeepProbePath));
  }
  return fields;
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
  for (const Object* service : graph.entries) {
    const std::string ingress = fmt::format("{}ingress{}", kDrillNodePrefix, probed.size() + 1);
    const auto add = [&](const std::string& node) {
      setup.scenario.scenario = with_json(setup.scenario.scenario, "/nodes/-", node);
    };
    add(fmt::format(
        R"({{"name": "{}", "role": "kubernetes.ingress", "config": {{"service": "{}", "namespace": "{}"}}}})", ingress,
        service->key.name, service->key.space));
    add(fmt::format(R"({{"name": "{}users-{}", "role": "service.client", "config": {{"servers": "{}", "gaps": "1s", )"
                    R"("timeout": "10s", "start": "{}"}}}})",
                    kDrillNodePrefix, static_cast<char>('a' + probed.size()), ingress, format_duration(start)));
    probed.push_back(fmt::format("{} ({}users-{})", health::full_name(service->key), kDrillNodePrefix,
                                 static_cast<char>('a' + probed.size())));
  }
  if (!probed.empty())
    setup.scenario.assumed.push_back(
        fmt::format("One request a second goes through an ingress to {}. All workloads and Services are watched for "
                    "pods that answer.",
                    fmt::join(probed, ", ")));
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
void add_nodes_for_volumes(DrillSetup& setup) {
  std::string& text = setup.scenario.scenario;
  if (!is_default_cluster(text) || json_at(text, "/nodes/6/name") != "\"n3\"" || has_own_nodes(text) ||
      (text.find("\"persistentVolumeClaim\"") == std::string::npos &&
       text.find("\"volumeClaimTemplates\"") == std::string::npos))
    return;
  for (int zone = 0; zone < 3; ++zone)
    text = with_json(text, fmt::format("/nodes/{}/name", 4 + zone),
                     fmt::format(R"("n{}..n{}")", 2 * zone + 1, 2 * zone + 2));
}

/// The drill takes any pod that answers for service, which holds only if all pods have the same data.
void doubt_copies_of_data(const Snapshot& cluster, DrillSetup& setup) {
  const bool has_host_path = has_host_path_volume(setup.files);
  for (const health::Workload& workload : cluster.inventory.workloads) {
    const Object& object = *workload.object;
    if (object.key.kind != Kind::deployment || cluster.fewest_pods(object) < 2) continue;
    const auto source = has_host_path ? UserManifest::find(setup.files, workload.object) : std::nullopt;
    if (source && source->manifest.json.find("\"persistentVolumeClaim\"") != std::string::npos)
      setup.unknown.push_back(workload.name +
                              " has several pods, and its volume may be a hostPath, of which each node has its own");
    else if (remedies::runs_a_store(object))
      setup.unknown.push_back(
          workload.name +
          " has several pods of a database or queue, and it is not known whether they replicate their data");
  }
}

}  // namespace

void assume_programs(const WorldSpec& spec, DrillSetup& setup) {
  add_nodes_for_volumes(setup);
  const std::string images = entry_with_role(setup.scenario.scenario, "kubernetes.kubectl") + "/config/images";
  // The user's own entries say more than any guess. An import may have added one for all images, which the others must repeat.
  const std::string common(json_at(setup.scenario.scenario, images + "/0/memory_mi"));
  const std::size_t given = json_size(setup.scenario.scenario, images);
  const bool only_memory = given == 1 && !common.empty() && json_size(setup.scenario.scenario, images + "/0") == 2 &&
                           json_at(setup.scenario.scenario, images + "/0/name") == "\"*\"";
  if (!images.starts_with("/nodes") || (given > 0 && !only_memory)) return;
  const CallGraph graph(spec);
  std::vector<std::string> entries;
  std::vector<std::string_view> named;
  if (only_memory) entries.emplace_back(json_at(setup.scenario.scenario, images + "/0"));
  for (const CallGraph::Program& program : graph.programs) {
    const std::string& image = CallGraph::first_of(program).image;
    if (entries.size() == kMostImages || std::count(named.begin(), named.end(), image) > 0) continue;
    const std::string fields = image_fields(graph, program, !has_own_clients(spec), setup);
    if (fields.empty()) continue;
    named.push_back(image);
    entries.push_back(fmt::format(R"({{"name": {}{}{}}})", quoted_json(image),
                                  only_memory ? ", \"memory_mi\": " + common : "", fields));
  }
  if (!named.empty() && !setup.scenario.set(images, fmt::format("[{}]", fmt::join(entries, ", "))))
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

  std::erase_if(setup.scenario.assumed,
                [](const std::string& line) { return line.starts_with("The nodes and the faults"); });
  const Snapshot cluster(world);
  setup.scenario.assumed.push_back(fmt::format(
      "The cluster has {} worker nodes, and its control plane does not fail. One pod that answers counts as service: "
      "quorums and the capacity of programs are not known.",
      cluster.machines.size()));
  setup.scenario.assumed.emplace_back(
      "Kubernetes needs about 50 s to notice a lost node. Requests that fail meanwhile are no finding, since no "
      "manifest prevents that.");
  for (const health::Workload& workload : cluster.inventory.workloads) {
    if (workload.object->key.kind != Kind::cron_job) continue;
    setup.ignored_subjects.push_back(workload.name);
    add_sentence(setup, "CronJobs are not drilled, unless they happen to run.");
  }
  doubt_copies_of_data(cluster, setup);
  if (std::string conflict = conflict_among(setup.files); !conflict.empty())
    setup.unknown.push_back(std::move(conflict));
  if (cluster.kubectl == kNobody)
    setup.unknown.emplace_back("the scenario has no kubectl, so no drain or rollout was tried");
}

}  // namespace netsplit::kubernetes::drills
