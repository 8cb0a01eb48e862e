#include "core/protocols/kubernetes/kubectl/changes.h"

#include "core/protocols/kubernetes/kubectl/console.h"
#include "core/timeline/description.h"
#include "tests/protocols/kubernetes/lab.h"

namespace netsplit::kubernetes::changes_test {
namespace {

using namespace lab;

constexpr std::string_view kFiles =
    R"("files": [{"name": "web.yaml", "manifests": ["apiVersion: apps/v1", "kind: Deployment", "metadata: {name: web}",
  "spec: {replicas: 2, minReadySeconds: 5, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}},",
  "  spec: {containers: [{name: app, image: 'web:1'}]}}}"]}])";

std::string printed(const Cluster& c, std::string_view line) {
  std::string text;
  for (const std::string& one : printed_lines(ask_console(kConsoleCommands, c.world, line))) text += one + '\n';
  return text;
}

void says(const Cluster& c, std::string_view line, std::string_view words) {
  const std::string text = printed(c, line);
  INFO(line << ", expected: " << words << "\n" << text);
  CHECK(text.find(words) != std::string::npos);
}

void enter(Cluster& c, std::string_view line, Duration wait = 60s) {
  INFO(line);
  const auto change = change_asked(kConsoleCommands, c.world, line);
  REQUIRE(change);
  REQUIRE(change->error == "");
  c.world.apply(command::Tell{change->node, change->request});
  c.run_for(wait);
}

void runs(Cluster& c, std::string_view line, std::string_view output) {
  enter(c, line);
  says(c, line, output);
}

Cluster shop() {
  Cluster c({.nodes = usual_nodes(2), .kubectl = std::string(kFiles)});
  c.run_until(5s);
  says(c, "apply -f web.yaml", "has not been run");
  runs(c, "kubectl apply -f ./web.yaml", "$ kubectl apply -f web.yaml\ndeployment/web created\n");
  return c;
}

}  // namespace

TEST_CASE("kubectl's spellings of a change give the same command", "[kubernetes]") {
  const std::pair<const char*, const char*> rows[]{
      {"k apply --filename=a.yaml", "apply -f a.yaml"},
      {"-n shop scale deploy web --replicas 3", "scale deployment/web -n shop --replicas=3"},
      {"scale --replicas=0 deployments.apps/web", "scale deployment/web --replicas=0"},
      {"delete po web-0 --grace-period=0 --force", "delete pod/web-0 --force"},
      {"delete pods -lapp=web,tier=a", "delete pods -l app=web,tier=a"},
      {"delete rs --all --cascade=orphan", "delete replicasets --cascade=orphan"},
      {"drain node/n1 --ignore-daemonsets --force", "drain n1"},
      {"rollout undo sts/db --to-revision=2", "rollout undo statefulset/db --to-revision=2"},
      {"set image deploy -l app=web '*=web:2'", "set image deployments -l app=web *=web:2"},
      {"label node n1 disk- --overwrite", "label node/n1 disk-"}};
  for (const auto& [typed, meant] : rows) {
    const auto change = read_change(typed);
    REQUIRE(change);
    CHECK(change->error == "");
    CHECK(change->command.text() == std::string("kubectl ") + meant);
  }
  for (const char* line : {"", "get pods", "rollout status deploy/web", "rollout", "-n apply get pods"})
    CHECK_FALSE(read_change(line));
}

TEST_CASE("typed changes are made, and answered as kubectl does", "[kubernetes]") {
  Cluster c = shop();
  runs(c, "apply -f web.yaml", "$ kubectl apply -f web.yaml\ndeployment/web unchanged\n");
  runs(c, "scale deployment web --replicas=3", "deployment/web scaled");
  CHECK(c.all(Kind::pod).size() == 3);
  runs(c, "drain n1 --ignore-daemonsets", "node/n1 drained");
  for (const Ref& pod : c.all(Kind::pod)) CHECK(pod->node == "n2");
  const auto standing = [&] {
    NodeId id = node_id(0);
    while (c.world.host(id).name != "n1") id = node_id(index_of(id) + 1);
    return describe_node(c.world, id).standing;
  };
  CHECK(standing() == "cordoned");
  runs(c, "uncordon n1", "node/n1 uncordoned");
  CHECK(standing() == "ready");
  runs(c, "delete pod " + c.all(Kind::pod).front()->key.name, "\" deleted");
  runs(c, "delete -f web.yaml", "deployments.apps \"web\" deleted");
  CHECK(c.all(Kind::pod).empty());
  CHECK(c.role<Kubectl>("kubectl").failed == 0);
}

TEST_CASE("a rollout is started, watched, listed and undone", "[kubernetes]") {
  Cluster c = shop();
  enter(c, "rollout restart deploy/web", 500ms);
  says(c, "rollout status deploy/web", "Waiting for deployment \"web\" rollout to finish: 1 out of 2 new replicas");
  c.run_for(60s);
  says(c, "rollout status deployment web", "deployment \"web\" successfully rolled out");
  runs(c, "set image deploy/web app=web:2", "image updated");
  says(c, "rollout history deploy/web", "  3         <none>");
  runs(c, "rollout undo deploy/web", "deployment/web rolled back");
  says(c, "get deploy -o wide", "web:1");
  c.send({Verb::create, Ref(workload(Kind::stateful_set, "db", 2, pod_with("db:1")))});
  c.send({Verb::create, Ref(workload(Kind::daemon_set, "agent", 1, pod_with("agent:1")))});
  c.run_for(60s);
  says(c, "rollout status sts/db", "roll out complete: 2 new pods");
  says(c, "rollout status ds/agent", "daemon set \"agent\" successfully rolled out");
  says(c, "rollout history sts/db", "  1         <none>");
  says(c, "rollout status pod/db-0", "expected a deployment, a statefulset or a daemonset");
  says(c, "rollout pause deploy/web", "expected status, history, restart or undo");
}

TEST_CASE("a mistaken change gets one line, and no request", "[kubernetes]") {
  const Cluster c = shop();
  const std::pair<std::string, const char*> rows[]{
      {"apply web.yaml", R"(found "web.yaml", expected -f and a file, as in "apply -f web.yaml")"},
      {"apply -f", "found nothing, expected a file after -f"},
      {"apply -f wep.yaml", R"(the path "wep.yaml" does not exist; this scenario has web.yaml)"},
      {"apply -f web.yaml --dry-run", R"(found "--dry-run", expected only these flags: -f)"},
      {"apply -f " + std::string(101, 'a'), "at most 100 characters"},
      {"delete pods", "expected a name after pods"},
      {"delete pod a b", R"(found "b", expected nothing more)"},
      {"delete pod web", R"(pods "web" not found; did you mean "web-)"},
      {"delete pods -l app!=web", "expected a selector such as app=web"},
      {"delete pods -l app=none", "no such objects"},
      {"delete pods --all=false", "expected no value after --all"},
      {"scale deploy/web", "expected --replicas"},
      {"scale deploy/web --replicas=-1", "expected a number from 0 to 150000"},
      {"scale deploy/web --replicas=", "expected a number from 0 to 150000"},
      {"scale node/n1 --replicas=2", "nodes cannot be scaled"},
      {"drain", "expected the name of a node"},
      {"drain n9", R"(nodes "n9" not found)"},
      {"rollout undo deploy/web", "no rollout history found"},
      {"rollout restart node/n1", "has no pod template"},
      {"set image deploy/web web:2", "expected NAME=VALUE"}};
  for (const auto& [line, words] : rows) {
    const auto change = change_asked(kConsoleCommands, c.world, line);
    REQUIRE(change);
    INFO(line << ": " << change->error);
    CHECK(change->error.find(words) != std::string::npos);
    CHECK(change->node == kNobody);
  }
}

TEST_CASE("any jumble of a change's words is either refused or a request", "[kubernetes]") {
  const Cluster c = shop();
  const std::vector<std::string> verbs{"apply ",        "delete ", "scale ", "set image ",
                                       "rollout undo ", "label ",  "drain "};
  const std::vector<std::string> words{"deploy", "/", " ",      "web", "n1 ",        "-", "-f",
                                       "-l",     "=", "--all ", "*",   "--replicas", "2"};
  for (std::uint64_t seed = 0; seed < 3000; ++seed) {
    std::string line = verbs[seed % verbs.size()];
    for (std::uint64_t rest = seed * 7919; rest > 0; rest /= words.size()) line += words[rest % words.size()];
    const auto change = change_asked(kConsoleCommands, c.world, line);
    INFO(line);
    REQUIRE(change);
    CHECK(change->error.empty() == (change->node != kNobody));
  }
}

}  // namespace netsplit::kubernetes::changes_test
