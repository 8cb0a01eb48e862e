#include "web/views/common/background.h"

#include <catch2/catch_test_macros.hpp>
#include <filesystem>
#include <fstream>
#include <set>
#include <string>
#include <vector>

#include "tests/web/app/desk.h"
#include "tests/web/views/scene/running_system.h"

namespace netsplit::background_test {
namespace {

/// The labels of the messages that were sent in a stretch of a run.
struct Sent {
  std::set<std::string> background;
  std::set<std::string> others;

  Sent(const std::string& text, Time from, Time to) {
    const RunningSystem system(text.c_str());
    system.timeline->seek(to);
    const Recorder& recorder = system.timeline->recorder();
    recorder.for_each(recorder.first_at(from), recorder.end(), [&](RecordId, const Record& r) {
      if (r.kind == RecordKind::sent) (is_background(recorder, r) ? background : others).emplace(r.label->name);
      return true;
    });
  }
};

std::string scenario_of(const std::string& nodes) {
  return R"({"version": 1, "seed": 3, "until": "60s", "nodes": [)" + nodes + "]}";
}

std::string built_in(const char* name) { return std::get<Scenario>(load_builtin(name)).text; }

/// The first label of each row.
std::set<std::string> labels_in(const std::filesystem::path& file) {
  std::set<std::string> labels;
  std::ifstream rows(file);
  for (std::string row; std::getline(rows, row);)
    if (row.starts_with("{\"")) labels.insert(row.substr(2, row.find('"', 2) - 2));
  return labels;
}

}  // namespace

TEST_CASE("Each label that a family lists as background is sent as that in a run", "[picture]") {
  struct Run {
    const char* family;
    std::string text;
    Time until;
  };
  const std::vector<Run> runs{
      {"alertmanager",
       scenario_of(R"({"name": "m1..m2", "role": "alertmanager.server"}, {"name": "p", "role": "alertmanager.pager"})"),
       60s},
      {"aurora", built_in("databases/replica_lag"), 500ms},
      {"aurora", built_in("databases/zone_and_one_more"), 8s},
      {"chain",
       scenario_of(
           R"({"name": "s1..s2", "role": "chain.server"}, {"name": "m", "role": "chain.master", "config": {"watches": "s1..s2"}})"),
       3s},
      {"cockroach", built_in("databases/causal_reverse"), 4s},
      {"dynamo", built_in("dynamo/shopping_cart"), 8s},
      {"kafka", built_in("kafka/your_settings"), 32s},
      {"kafka", built_in("kafka/share_group"), 32s},
      {"kafka", built_in("kafka/rebalance_storm_cured"), 32s},
      {"kubernetes", built_in("kubernetes/autoscaler_and_apply"), 32s},
      {"kubernetes",
       scenario_of(
           R"({"name": "etcd1..etcd3", "role": "kubernetes.etcd"}, {"name": "api1..api3", "role": "kubernetes.api_server"},
           {"name": "scheduler", "role": "kubernetes.scheduler"}, {"name": "n1..n3", "role": "kubernetes.node"})"),
       50s},
      {"lock", built_in("time/watchdog"), 16s},
      {"paxos", built_in("agreement/flexible_quorums"), 8s},
      {"pbft", built_in("agreement/one_liar_among_three"), 2s},
      {"primary_replica", built_in("replication/split_brain_cured"), 8s},
      {"prometheus", built_in("monitoring/increase_of_1_33"), 32s},
      {"raft", built_in("raft/forgotten_vote"), 1s},
      {"service", built_in("aws/quota_in_failover"), 8s},
      {"spanner", built_in("databases/choose_for_a_shop"), 8s},
      {"sql", R"({"version": 1, "until": "60s", "nodes": [{"name": "db1..db3", "role": "postgres.server"},
           {"name": "patroni", "role": "postgres.patroni", "config": {"servers": "db1..db3"}}],
           "faults": [{"at": "15s", "do": "crash", "node": "db1"}]})",
       60s},
      {"view_stamped", built_in("agreement/replica_that_forgot"), 4s},
      {"zab", built_in("agreement/zookeeper_sync"), 4s},
  };
  std::size_t families = 0;
  for (const auto& folder : std::filesystem::directory_iterator("core/protocols")) {
    std::set<std::string> unseen = labels_in(folder.path() / "background.def");
    families += unseen.empty() ? 0 : 1;
    for (const Run& run : runs) {
      if (folder.path().filename() != run.family) continue;
      const Sent sent(run.text, {}, run.until);
      for (const std::string& label : sent.background) unseen.erase(label);
    }
    INFO(folder.path());
    CHECK(unseen == std::set<std::string>{});
  }
  CHECK(families >= 18);
}

TEST_CASE("An idle system sends only background messages", "[picture]") {
  for (const char* nodes :
       {R"({"name": "s1..s3", "role": "raft.server"})", R"({"name": "s1..s3", "role": "zab.server"})",
        R"({"name": "k1..k3", "role": "kafka.controller"}, {"name": "b1..b3", "role": "kafka.broker"})",
        R"({"name": "etcd", "role": "kubernetes.etcd"}, {"name": "api", "role": "kubernetes.api_server"},
           {"name": "scheduler", "role": "kubernetes.scheduler"}, {"name": "n1", "role": "kubernetes.node"})"}) {
    INFO(nodes);
    const Sent sent(scenario_of(nodes), ms(20'000), ms(35'000));
    CHECK_FALSE(sent.background.empty());
    CHECK(sent.others == std::set<std::string>{});
  }
}

TEST_CASE("Votes, requests and entries are no background, although a heartbeat has the same label", "[picture]") {
  const Sent sent(RunningSystem::kFive, {}, ms(3000));
  CHECK(sent.background == std::set<std::string>{"raft.append_entries", "raft.append_reply"});
  for (const char* label : {"raft.request_vote", "kv.request", "raft.append_entries", "raft.append_reply"})
    CHECK(sent.others.contains(label));
}

TEST_CASE("The event list hides heartbeats until they are asked for", "[picture]") {
  Desk desk;
  desk.app->files().open_anything(scenario_of(R"({"name": "s1..s3", "role": "raft.server"})"), "idle.json");
  desk.open_pane("lower");
  desk.app->seek_to(ms(5000));
  desk.arrive();
  const auto listed = [&] {
    std::set<std::string> ids;
    for (const auto& [id, box] : desk.widgets("event.")) ids.insert(id);
    return ids;
  };
  const std::set<std::string> election = listed();
  REQUIRE_FALSE(election.empty());
  desk.app->seek_to(ms(6000));
  desk.arrive();
  CHECK(listed() == election);
  desk.click("events.background");
  desk.rest();
  CHECK_FALSE(listed().empty());
  for (const std::string& id : listed()) CHECK_FALSE(election.contains(id));
}

}  // namespace netsplit::background_test
