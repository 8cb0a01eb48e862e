#include "core/protocols/kubernetes/kubectl/console.h"

#include <set>

#include "core/protocols/kubernetes/kubectl/descriptions.h"
#include "core/timeline/description.h"
#include "tests/protocols/kubernetes/lab.h"

namespace netsplit::kubernetes::console_test {
namespace {

using namespace lab;
using State = ContainerStatus::State;
using Phase = PodStatus::Phase;

/// With single spaces between the cells.
std::string printed(const Cluster& c, std::string_view line) {
  std::string text;
  for (const std::string& one : printed_lines(ask_console(kConsoleCommands, c.world, line)))
    for (const char letter : one + '\n')
      if (letter != ' ' || !text.ends_with(' ')) text += letter;
  return text;
}

void says(const Cluster& c, std::string_view line, std::string_view words) {
  const std::string text = printed(c, line);
  INFO(line << ", expected: " << words << "\n" << text);
  CHECK(text.find(words) != std::string::npos);
}

/// Two nodes of 4 cores; "web" has two pods of one core, and "big" fits nowhere.
Cluster shop() {
  Cluster c({.nodes = usual_nodes(2)});
  c.run_until(5s);
  c.send({Verb::create, Ref(workload(Kind::deployment, "web", 2, pod_with("web:1", {1000, 256 * kMebibyte})))});
  c.run_until(20s);
  c.send({Verb::create, Ref(pod("big", pod_with("big:1", {5000, 0})))});
  c.run_until(65500ms);
  return c;
}

PodSummary summary(Phase phase, std::vector<ContainerStatus> containers, std::size_t inits, bool sidecar = false,
                   Time deletion = kForever) {
  PodSpec spec;
  spec.init_containers.assign(inits, {.sidecar = sidecar});
  spec.containers.resize(containers.size() - inits);
  return summary_of({.deletion = deletion,
                     .node = "n1",
                     .spec = Stanza::of(spec),
                     .status = Stanza::of(PodStatus{.phase = phase, .containers = std::move(containers)})});
}

}  // namespace

TEST_CASE("ages read as kubectl's do", "[kubernetes]") {
  const std::pair<Duration, const char*> rows[]{
      {-2s, "<invalid>"}, {-1s, "0s"},      {119s, "119s"},     {120s, "2m"},  {190s, "3m10s"},     {659s, "10m"},
      {179min, "179m"},   {181min, "3h1m"}, {8h + 59min, "8h"}, {49h, "2d1h"}, {24h * 8 + 5h, "8d"}};
  for (const auto& [age, text] : rows) CHECK(age_text(age) == text);
}

TEST_CASE("a pod's status is the one that kubectl computes", "[kubernetes]") {
  const ContainerStatus later{State::waiting, "PodInitializing"};
  const ContainerStatus done{State::terminated, "Completed"};
  const ContainerStatus serves{State::running, "", "", true, 1};
  const ContainerStatus loops{State::waiting, "CrashLoopBackOff", "Error", false, 3};
  CHECK(summary(Phase::pending, {{State::running}, later}, 1).status == "Init:0/1");
  CHECK(summary(Phase::pending, {done, later, later}, 2).status == "Init:1/2");
  CHECK(summary(Phase::pending, {loops, later}, 1).status == "Init:CrashLoopBackOff");
  CHECK(summary(Phase::pending, {loops, later}, 1).restarts == 3);
  CHECK(summary(Phase::pending, {done, later}, 1).status == "PodInitializing");
  CHECK(summary(Phase::running, {serves, loops}, 0).status == "CrashLoopBackOff");
  CHECK(summary(Phase::running, {serves, loops}, 0).restarts == 4);
  CHECK(summary(Phase::running, {serves, loops}, 0).ready == 1);
  CHECK(summary(Phase::running, {done, serves}, 0).status == "NotReady");
  CHECK(summary(Phase::failed, {done, {State::terminated, "OOMKilled"}}, 0).status == "OOMKilled");
  CHECK(summary(Phase::running, {serves}, 0, false, 30s).status == "Terminating");
  CHECK(summary(Phase::succeeded, {done}, 0, false, 30s).status == "Completed");
  const PodSummary with_sidecar = summary(Phase::running, {serves, serves}, 1, true);
  CHECK((with_sidecar.ready == 2 && with_sidecar.containers == 2 && with_sidecar.restarts == 2));
}

TEST_CASE("every kind has a cell for each of its columns, and can be described", "[kubernetes]") {
  const Cache store;
  for (std::size_t i = 0; i < kKinds; ++i) {
    const Object object{.key = {static_cast<Kind>(i), "", "x"}};
    const Cells columns = columns_of(object.key.kind, true);
    const auto age = static_cast<std::size_t>(std::find(columns.begin(), columns.end(), "AGE") - columns.begin());
    INFO(object.key.text());
    CHECK(row_of(object, 77s, true).cells.at(age) == "77s");
    Printout out;
    add_description(object, {.store = &store}, 0, out);
    CHECK(out.blocks.back().title == "Events");
  }
}

TEST_CASE("repeated events are folded, and the latest comes last", "[kubernetes]") {
  Events one;
  Events other;
  for (int i = 0; i < 5; ++i) (i % 2 ? one : other).record({i * 20s, {Kind::pod, "a", "p"}, true, "BackOff", "again"});
  one.record({30s, {Kind::pod, "a", "p"}, false, "Pulled", "once"});
  const auto all = series_of({.events = {&one, &other}}, [](const Event&) { return true; });
  REQUIRE(all.size() == 2);
  CHECK(all[0].age(120s) == "90s");
  CHECK(all[1].age(120s) == "40s (x5 over 2m)");
}

TEST_CASE("get and describe tell what runs where, and why not", "[kubernetes]") {
  const Cluster c = shop();
  says(c, "get pods", "NAME READY STATUS RESTARTS AGE\nbig 0/1 Pending 0 45s\nweb-");
  says(c, "kubectl get po -owide -l app=web", "NODE NOMINATED NODE\nweb-");
  says(c, "get deploy web", "NAME READY UP-TO-DATE AVAILABLE AGE\nweb 2/2 2 2 60s\n");
  says(c, "get all -A", "default deployment.apps/web 2/2");
  says(c, "get nodes", "n2 Ready <none>");
  says(c, "get pods -n other", "No resources found in other namespace.");
  says(c, "get events", "Warning FailedScheduling pod/big 0/2 nodes are available: 2 Insufficient cpu.");
  says(c, "describe pod/bi", "PodScheduled False Unschedulable");
  says(c, "describe pod big --attempt 1", "Node Filter\n n1 Insufficient cpu\n n2 Insufficient cpu\n");
  says(c, "describe pod web", "Node Filter Total TaintToleration");
  says(c, "describe pod web", "Normal Scheduled");
  says(c, "describe node n1", "cpu 1 (25%) 0 (0%)\n memory 256Mi (3%)");
  says(c, "describe deploy web", "2 desired | 2 updated | 2 total | 2 available | 0 unavailable");
  const Printout cut = ask_console(kConsoleCommands, c.world, "get pods", 1);
  CHECK((cut.blocks.at(0).rows.size() == 1 && cut.blocks[0].left_out == 2));
  for (const char* line : {"get all,nodes,leases,ns,events -A", "describe pods,nodes,deploy,rs"})
    for (const Printout::Block& block : ask_console(kConsoleCommands, c.world, line).blocks)
      for (const Printout::Row& row : block.rows)
        if (!row.opens.empty()) CHECK(ask_console(kConsoleCommands, c.world, row.opens).error == "");
}

TEST_CASE("a mistyped line is answered with what was expected", "[kubernetes]") {
  const Cluster c = shop();
  says(c, "get pdos", "found \"pdos\", expected a resource type");
  says(c, "get deploymnts", "did you mean \"deployments\"?");
  says(c, "edit pod big --force", "found \"edit\", expected get, describe, apply");
  says(c, "get", "found nothing, expected a resource type");
  says(c, "get pods -o yaml", "found \"yaml\", expected wide");
  says(c, "get pods -n", "expected a namespace");
  says(c, "get deploy web -n x", "deployments.apps \"web\" not found; did you mean \"web\" with -n default?");
  says(c, "describe pod big --attempt 99", "expected at most");
  const std::vector<std::string> words{"get ", "describe ", "pods ", "all", "events ",   "-", "-n",
                                       "--",   "=",         "-l",    "!",   ",",         "/", " ",
                                       "-A ",  "big",       "-o",    ".",   "--attempt "};
  for (std::uint64_t seed = 0; seed < 1000; ++seed) {
    std::string line = words[seed % 2];
    for (std::uint64_t n = hash_of(seed) % 2'000'000; n > 0; n /= words.size())
      line += words[static_cast<std::size_t>(n % words.size())];
    const Printout out = ask_console(kConsoleCommands, c.world, line);
    if (out.error.empty() == out.blocks.empty()) FAIL(line);
  }
}

TEST_CASE("the member of etcd that is furthest on is read", "[kubernetes]") {
  Etcd behind;
  Etcd ahead;
  ahead.store.put({Kind::pod, "default", "new"}, Ref(pod("new", {})));
  ahead.store.revision = 1;
  const Role first = Role::of(behind);
  const Role second = Role::of(ahead);
  const std::vector<const Role*> roles{&first, &second, &first};
  CHECK(kConsoleCommands.answer("get pod new", roles, 0s, 10).error == "");
  CHECK(kConsoleCommands.answer("get pods", {}, 0s, 10).error.starts_with("found no kubernetes.etcd"));
}

TEST_CASE("etcd counts pods as they come and go", "[kubernetes]") {
  Cluster c = shop();
  const auto number = [&](std::string_view group, std::string_view name) {
    const Described all = describe_node(c.world, c.world.find("etcd")).role;
    REQUIRE(all.find(group));
    return all.find(group)->find(name)->number.value();
  };
  CHECK(number("pods", "all") == 3);
  CHECK(number("pods", "pending") == 1);
  CHECK(number("deployment/web", "ready") == 2);
  c.world.apply(command::Crash{c.world.find("n1")});
  c.run_for(400s);
  CHECK(number("pods", "terminating") == 1);
  CHECK(number("pods", "ready") == 2);
  CHECK(c.role<Etcd>("etcd").pod_counts.value == PodCounts::of(c.store()));
}

}  // namespace netsplit::kubernetes::console_test
