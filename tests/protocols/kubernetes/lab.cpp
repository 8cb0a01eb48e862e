#include "tests/protocols/kubernetes/lab.h"

namespace netsplit::kubernetes::lab {
namespace {

WorldSpec spec_of(const Cluster::Setup& s) {
  const std::string text = fmt::format(
      R"({{"version": 1, "until": "24h", "seed": {}, "nodes": [{{"name": "etcd", "role": "kubernetes.etcd"}},
      {{"name": "api", "role": "kubernetes.api_server", "config": {{{}}}}},
      {{"name": "kubectl", "role": "kubernetes.kubectl", "config": {{{}}}}}{}{}], "faults": [{}], {}}})",
      s.seed, s.api, s.kubectl, s.nodes.empty() ? "" : ", ", s.nodes, s.faults, s.rest);
  auto loaded = load_scenario(text, "test");
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
  return std::move(std::get<Scenario>(loaded).spec);
}

}  // namespace

Cluster::Cluster(const Setup& setup) : world(spec_of(setup)) {}

std::vector<Ref> Cluster::all(Kind kind) const {
  std::vector<Ref> found;
  for (const auto& [key, object] : store().all(kind)) found.push_back(object);
  return found;
}

void Cluster::send(Request request) {
  request.id = ++last_id;
  request.user = User::admin;
  world.apply(command::Tell{world.find("api"), Value::of(std::move(request))});
  run_for(20ms);
}

void Cluster::type(const CommandLine& command) {
  world.apply(command::Tell{world.find("kubectl"), Value::of(Typed<Action::apply>{command})});
}

std::string Cluster::terminal() const {
  std::string text;
  for (const Kubectl::Line& line : role<Kubectl>("kubectl").terminal) text += line.text + '\n';
  return text;
}

std::string usual_nodes(int count, const std::string& config) {
  return fmt::format(R"({}, {{"name": "sched", "role": "kubernetes.scheduler"}},
      {{"name": "{}", "role": "kubernetes.node", "config": {{{}}}}})",
                     kControllers, count == 1 ? "n1" : fmt::format("n1..n{}", count), config);
}

std::string manifests(std::string_view yaml) {
  std::string text = R"("manifests": ")";
  for (const char c : yaml) text += c == '\n' ? "\\n" : c == '"' || c == '\\' ? std::string{'\\', c} : std::string{c};
  return text + '"';
}

PodSpec pod_with(const std::string& image, Resources requests) {
  return {.containers = {{.name = "app", .image = image, .requests = requests}}};
}

Object pod(const std::string& name, const PodSpec& spec, Labels labels) {
  return {.key = {Kind::pod, "default", name}, .labels = Frozen(std::move(labels)), .spec = Stanza::of(spec)};
}

Object workload(Kind kind, const std::string& name, std::int64_t replicas, const PodSpec& spec) {
  const Labels labels{{"app", name}};
  WorkloadSpec own{.selector = selector_of(labels), .pod = {Frozen(labels), Stanza::of(spec)}};
  if (kind == Kind::daemon_set) own.strategy = {.max_surge = {0}, .max_unavailable = {1}};
  return {.key = {kind, "default", name},
          .replicas = is_scalable(kind) ? replicas : Object::kUnsaid,
          .spec = Stanza::of(std::move(own))};
}

}  // namespace netsplit::kubernetes::lab
