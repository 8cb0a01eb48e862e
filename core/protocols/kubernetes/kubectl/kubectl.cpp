#include "core/protocols/kubernetes/kubectl/kubectl.h"

#include <algorithm>
#include <array>

#include "core/protocols/kubernetes/client/incarnation.h"

namespace netsplit::kubernetes {
namespace {

constexpr Label kTryAgain{"try again"};
constexpr Label kAppliedIsDurable{"applied"};
constexpr Label kCommandDone{"command done"};
constexpr Label kCommandFailed{"command failed"};
constexpr std::size_t kTerminalLines = 200;

bool may_pass(Status status) {
  return status == Status::too_many_requests || status == Status::unavailable || status == Status::timeout;
}

std::string applied_as(const Response& response) {
  return response.revision == 0                              ? " unchanged"
         : response.object->revision == response.object->uid ? " created"
                                                             : " configured";
}

}  // namespace

void StoreConfig::options(Options& o) {
  o.text("workloads", workloads, 4000,
         "The workloads that make it up, with spaces between them, such as statefulset/etcd or shop/deployment/db.");
  o.flag("quorum", quorum, "Whether it is down unless a majority of their pods is ready.");
  o.flag("ephemeral", ephemeral, "Whether the data of each pod is lost with that pod, as in an emptyDir.");
}

void WorkloadSummary::options(Options& o) {
  o.text("name", name, 400, "The workload, such as shop/deployment/web.");
  o.one_of("second_pod", second_pod, kSecondPodNames, "Whether two of its pods can run at once.");
  o.flag("volume", has_volume, "Whether it writes to a volume that outlives its pods.");
  o.flag("unsafe_to_roll", is_unsafe_to_roll, "Whether a rollout may erase its data.");
  o.flag("unsafe_to_evict", is_unsafe_to_evict, "Whether an eviction loses its data or its quorum.");
}

void Kubectl::Config::options(Options& o) {
  o.nodes("servers", api.servers, "The API servers; all of them when left out.");
  o.duration("timeout", api.timeout, 100ms, 1h, "How long it waits for an answer.");
  o.text("manifests", first.text, kLongestManifests, "YAML or JSON that it applies at the start.");
  o.list("files", files, 50, "Further manifests, which a request can apply or delete.");
  o.list("images", images, 100, "What the containers do, by the name of their image.");
  o.list("stores", stores, 1000, "Workloads that keep data. Health reports a lost quorum and lost data for them.");
  o.list("workloads", workloads, 10'000, "What an import has read of each workload. No cure goes against it.");
  o.text("rerouted", rerouted, 65536,
         "The Services that need no pods, because a mesh sends their requests elsewhere: `shop/web shop/api`.");
}

void Kubectl::start(Outbox& out) {
  client.start(config.api, User::admin, 0, out);
  last_list = new_incarnation_id(out);
  if (!disk.applied && !(config.first.objects->empty() && config.first.notes->rejected.empty())) begin({}, out);
}

bool Kubectl::receive(NodeId, const Value& message, Outbox& out) {
  if (!client.is_started()) return false;
  if (const CommandLine* command = command_in(message)) {
    begin(*command, out);
  } else if (const auto* listed = message.as<Listed>()) {
    const auto waits = [&](const auto& task) { return task.second.list == listed->id; };
    if (const auto task = std::find_if(tasks.begin(), tasks.end(), waits); task != tasks.end())
      on_listed(task->first, *listed, out);
  } else if (!client.receive(message, out)) {
    return is_api_answer(message);
  }
  take_answers(out);
  return true;
}

void Kubectl::timeout(Timer timer, Outbox& out) {
  const auto task = timer.is(kTryAgain) ? tasks.find(timer.key) : tasks.end();
  if (task != tasks.end() && task->second.request == 0) {
    if (task->second.list != 0) client.connection.failed(task->second.server, true, out);
    task->second.next < task->second.steps.steps.size() ? go_on(timer.key, out) : look(timer.key, out);
  }
  client.timeout(timer, out);
  take_answers(out);
}

void Kubectl::begin(const CommandLine& command, Outbox& out) {
  print("$ " + command.text(), Tone::active, out);
  tasks[++begun] = {command};
  look(begun, out);
}

void Kubectl::look(std::uint32_t id, Outbox& out) {
  Task& task = tasks.at(id);
  const Filter needs = needs_of(task.command);
  if (needs.kinds == 0) return on_listed(id, {}, out);
  task.server = client.connection.server;
  out.send(task.server, List{.id = task.list = ++last_list, .filter = needs, .consistent = true, .user = User::admin});
  out.arm({kTryAgain, id}, config.api.timeout);
}

void Kubectl::on_listed(std::uint32_t id, const Listed& listed, Outbox& out) {
  Task& task = tasks.at(id);
  task.list = 0;
  if (listed.status != Status::ok) {
    client.connection.failed(task.server, false, out);
    return out.arm({kTryAgain, id}, 1s);
  }
  out.cancel({kTryAgain, id});
  task.steps = steps_of(task.command, listed.objects, config.first, config.files, out.now());
  task.next = 0;
  if (!task.steps.error.empty()) fail(task, "error: " + task.steps.error, out);
  for (const std::string& why : task.steps.rejected) fail(task, "Error from server (Invalid): " + why, out);
  go_on(id, out);
}

void Kubectl::go_on(std::uint32_t id, Outbox& out) {
  Task& task = tasks.at(id);
  if (task.next < task.steps.steps.size()) {
    task.request = client.send(task.steps.steps[task.next].request, out);
    return;
  }
  const bool has_failed = !task.error.empty();
  if (task.steps.again && !has_failed) return out.arm({kTryAgain, id}, task.steps.pause);
  if (!has_failed && !task.steps.done.empty()) print(task.steps.done, Tone::plain, out);
  ++(has_failed ? failed : succeeded);
  if (has_failed) failures.push_back({out.now(), task.command.text(), task.error});
  if (failures.size() > kTerminalLines) failures.drop_front(1);
  out.note(has_failed ? kCommandFailed : kCommandDone);
  if (task.command == CommandLine{} && !std::exchange(disk.applied, true)) out.sync(disk, {kAppliedIsDurable});
  tasks.erase(id);
}

void Kubectl::on_answer(std::uint32_t id, const Client::Answer& answer, Outbox& out) {
  Task& task = tasks.at(id);
  task.request = 0;
  const Status status = answer.response.status;
  const bool evicts = answer.request.verb == Verb::evict;
  if (status == Status::conflict && answer.request.verb == Verb::update) {
    task.steps = {};
    return look(id, out);
  }
  const std::string error = "Error from server (" + std::string(name_of(status)) + "): " + answer.response.message;
  if (answer.ok())
    print(task.steps.steps[task.next].done + (answer.request.verb == Verb::apply ? applied_as(answer.response) : ""),
          Tone::plain, out);
  else if (evicts && may_pass(status))
    print("error when evicting " + answer.request.object->key.text() +
              " (will retry after 5s): " + answer.response.message,
          Tone::waiting, out);
  else if (status != Status::unavailable || disk.applied)  // Don't report that a starting cluster is unavailable.
    print(error, Tone::bad, out);
  if (may_pass(status) && !evicts) return out.arm({kTryAgain, id}, 1s);
  const bool gone = evicts && (status == Status::not_found || status == Status::conflict);
  if (task.error.empty() && !(answer.ok() || may_pass(status) || gone)) task.error = error;
  ++task.next;
  go_on(id, out);
}

void Kubectl::take_answers(Outbox& out) {
  for (const Client::Answer& answer : std::exchange(client.answers, {})) {
    const auto waits = [&](const auto& task) { return task.second.request == answer.request.id; };
    on_answer(std::find_if(tasks.begin(), tasks.end(), waits)->first, answer, out);
  }
}

void Kubectl::fail(Task& task, const std::string& error, const Outbox& out) {
  print(error, Tone::bad, out);
  if (task.error.empty()) task.error = error;
}

void Kubectl::print(std::string text, Tone tone, const Outbox& out) {
  terminal.push_back({out.now(), std::move(text), tone});
  if (terminal.size() > kTerminalLines) terminal.drop_front(1);
}

void Kubectl::describe(Describer& d) const {
  d.standing(tasks.empty() ? "idle" : "waiting", tasks.empty() ? Tone::plain : Tone::waiting);
  d.number("commands done", succeeded);
  d.number("commands failed", failed, {}, failed > 0 ? Tone::bad : Tone::plain);
  d.number("commands under way", as_number(tasks.size()));
  if (d.fields_only()) return;
  static constexpr std::array<std::string_view, 2> kColumns{"second", "line"};
  d.table("terminal", kColumns);
  for (const Line& line : terminal) d.row(std::array{std::to_string(line.at / 1s), line.text}, line.tone);
}

}  // namespace netsplit::kubernetes
