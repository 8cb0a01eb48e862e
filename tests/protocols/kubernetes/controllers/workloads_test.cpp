#include "core/protocols/kubernetes/objects/cluster_objects.h"
#include "core/protocols/kubernetes/objects/cron.h"
#include "tests/protocols/kubernetes/workloads_lab.h"

namespace netsplit::kubernetes::workloads_test {

using namespace lab;
using Phase = PodStatus::Phase;

Object db(std::int64_t replicas) { return workload(Kind::stateful_set, "db", replicas, pod_with("v1")); }

/// The image of each pod, by ordinal or by node; in brackets while it terminates.
std::string images(const Workloads& c) {
  std::vector<Ref> pods = c.all(Kind::pod);
  std::sort(pods.begin(), pods.end(), [](const Ref& a, const Ref& b) {
    const auto place = [](const Ref& p) {
      return std::pair(p->owner.kind == Kind::daemon_set ? pod_spec(*p).placement.only_node : p->key.name, p->uid);
    };
    return place(a) < place(b);
  });
  std::string text;
  for (const Ref& pod : pods)
    text += (text.empty() ? "" : " ") + (pod->is_terminating() ? '[' + c.image_in(*pod) + ']' : c.image_in(*pod));
  return text;
}

TEST_CASE("a StatefulSet starts from the bottom, and updates and shrinks from the top", "[kubernetes]") {
  Workloads c;
  c.create(db(3));
  CHECK(images(c) == "v1");
  c.step();
  CHECK(images(c) == "v1 v1");
  c.step(2);
  c.set_image("sts/db", "v2");
  CHECK(images(c) == "v1 v1 [v1]");
  c.step();
  CHECK(images(c) == "v1 v1 v2");
  c.step();
  CHECK(images(c) == "v1 [v1] v2");
  c.step(4);
  CHECK(c.status(Kind::stateful_set, "db").current_revision == c.status(Kind::stateful_set, "db").update_revision);
  c.scale("sts/db", 1);
  CHECK(images(c) == "v2 v2 [v2]");
  c.step();
  CHECK(images(c) == "v2 [v2]");
}

TEST_CASE("pods below a partition keep the old revision, even when they are deleted", "[kubernetes]") {
  Workloads c;
  c.create(db(3), [](WorkloadSpec& s) {
    s.parallel = true;
    s.strategy.partition = 2;
  });
  CHECK(images(c) == "v1 v1 v1");
  c.step();
  c.set_image("sts/db", "v2");
  c.remove(*c.find(Kind::pod, "db-0"));
  c.step(4);
  CHECK(images(c) == "v1 v1 v2");
  c.edit(Kind::stateful_set, "db", [](WorkloadSpec& s) { s.strategy = {.type = UpdateStrategy::Type::on_delete}; });
  c.report(*c.find(Kind::pod, "db-0"), {.phase = Phase::failed});
  c.step(3);
  CHECK(images(c) == "v2 v1 v2");
}

TEST_CASE("a broken StatefulSet stays stuck after an undo, until the bad pod is deleted", "[kubernetes]") {
  Workloads c;
  c.create(db(2), [](WorkloadSpec& s) { s.strategy.history_limit = 0; });
  c.step(2);
  c.set_image("sts/db", "bad");
  c.step(2);
  c.type({.action = Action::undo, .object = "sts/db"});
  c.step(3);
  CHECK(images(c) == "v1 bad");
  CHECK(c.all(Kind::controller_revision).size() == 2);
  c.remove(*c.find(Kind::pod, "db-1"));
  c.step(2);
  CHECK(images(c) == "v1 v1");
  REQUIRE(c.all(Kind::controller_revision).size() == 1);
  CHECK(workload_spec(*c.all(Kind::controller_revision)[0]).revision == 3);
}

TEST_CASE("a StatefulSet doesn't replace a terminating pod, unless it is mutated", "[kubernetes]") {
  for (const bool mutated : {false, true}) {
    Workloads c(mutated ? R"("mutation": "replace_unreachable")" : "");
    c.add_node("n");
    c.create(db(1));
    c.step();
    c.remove(*c.find(Kind::pod, "db-0"));
    c.run_for(35s);
    CHECK(images(c) == (mutated ? "v1" : "[v1]"));
  }
}

void start_daemons(Workloads& c, IntOrPercent surge, IntOrPercent unavailable) {
  for (const char* node : {"a", "b", "c"}) c.add_node(node);
  c.create(workload(Kind::daemon_set, "agent", 0, pod_with("v1")),
           [&](WorkloadSpec& s) { s.strategy = {.max_surge = surge, .max_unavailable = unavailable}; });
  c.step();
}

TEST_CASE("a DaemonSet has a pod on each node that it may run on", "[kubernetes]") {
  Workloads c;
  start_daemons(c, {0}, {1});
  const auto taint = [&](const std::string& name, Taint::Effect effect) {
    Object node = *c.find(Kind::node, name);
    node.spec = Stanza::of(NodeSpec{.taints = {{"special", "", effect}}});
    c.send(patch(Verb::update, node));
    c.settle();
  };
  c.type({.action = Action::cordon, .object = "c"});
  taint("a", Taint::Effect::no_schedule);
  taint("b", Taint::Effect::no_execute);
  CHECK(images(c) == "v1 [v1] v1");
  CHECK(c.status(Kind::daemon_set, "agent").desired == 1);
  c.add_node("d");
  c.step(2);
  CHECK(c.status(Kind::daemon_set, "agent").available == 2);
  for (const Toleration& t : pod_spec(*c.pods()[0]).placement.tolerations) CHECK(!t.lasts);
}

TEST_CASE("a DaemonSet rolls within maxUnavailable, and an undo replaces bad pods at once", "[kubernetes]") {
  Workloads c;
  start_daemons(c, {0}, {50, true});
  c.set_image("ds/agent", "bad");
  CHECK(images(c) == "[v1] [v1] v1");
  c.step(3);
  CHECK(images(c) == "bad bad v1");
  c.type({.action = Action::undo, .object = "ds/agent"});
  c.step(3);
  CHECK(images(c) == "v1 v1 v1");
  CHECK(c.status(Kind::daemon_set, "agent").updated == 3);
}

TEST_CASE("a surging DaemonSet deletes an old pod when the new one is available", "[kubernetes]") {
  Workloads c;
  start_daemons(c, {1}, {0});
  c.set_image("ds/agent", "v2");
  CHECK(images(c) == "v1 v2 v1 v1");
  c.step();
  CHECK(images(c) == "[v1] v2 v1 v2 v1");
  c.step(3);
  CHECK(images(c) == "v2 v2 v2");
}

TEST_CASE("a DaemonSet replaces failing pods ever more slowly", "[kubernetes]") {
  Workloads c;
  c.add_node("a");
  c.create(workload(Kind::daemon_set, "agent", 0, pod_with("v1")));
  for (const Time end = c.world.now() + 20s; c.world.now() < end; c.run_for(100ms))
    for (const Ref& pod : c.pods()) c.report(*pod, {.phase = Phase::failed});
  CHECK(c.events("FailedDaemonPod").size() == 5);  // after 0, 1, 3, 7 and 15 s
}

void start_job(Workloads& c, const JobSpec& job, PodSpec::Restart restart = PodSpec::Restart::never) {
  PodSpec spec = pod_with("v1");
  spec.restart = restart;
  c.create(workload(Kind::job, "pi", 0, spec), [&](WorkloadSpec& s) { s.job = job; });
}

void finish_pods(Workloads& c, Phase phase) {
  for (const Ref& pod : c.pods()) c.report(*pod, {.phase = phase});
  c.run_for(3s);
}

TEST_CASE("a Job counts each pod once, through deletions and restarts of its controller", "[kubernetes]") {
  Workloads c;
  start_job(c, {.parallelism = 2, .completions = 5, .ttl_after_finished = 20s});
  REQUIRE(c.pods().size() == 2);
  for (const Ref& pod : c.pods()) {
    c.report(*pod, {.phase = Phase::succeeded});
    c.remove(*pod);
  }
  c.run_for(3s);
  CHECK(c.status(Kind::job, "pi").succeeded == 2);
  finish_pods(c, Phase::succeeded);
  c.restart_controllers();
  CHECK(c.status(Kind::job, "pi").succeeded == 4);
  CHECK(c.pods().size() == 1);
  finish_pods(c, Phase::succeeded);
  CHECK(c.status(Kind::job, "pi").reason == "Complete");
  CHECK(c.status(Kind::job, "pi").succeeded == 5);
  CHECK(c.status(Kind::job, "pi").failed == 0);
  c.run_for(20s);
  const Ref job = c.find(Kind::job, "pi");
  CHECK((!job || job->is_terminating()));
}

TEST_CASE("a failing Job waits 10 s, 20 s and 40 s, and gives up beyond its backoffLimit", "[kubernetes]") {
  Workloads c;
  start_job(c, {.backoff_limit = 3});
  for (const Duration pause : {10s, 20s, 40s}) {
    finish_pods(c, Phase::failed);
    c.run_for(pause - 3500ms);
    CHECK(c.pods().empty());
    c.settle();
    CHECK(c.pods().size() == 1);
  }
  finish_pods(c, Phase::failed);
  CHECK(c.status(Kind::job, "pi").failed == 4);
  CHECK(c.events("BackoffLimitExceeded").size() == 1);
}

TEST_CASE("restarts under OnFailure count against the backoffLimit", "[kubernetes]") {
  Workloads c;
  start_job(c, {.backoff_limit = 2}, PodSpec::Restart::on_failure);
  for (const std::int64_t restarts : {1, 2}) {
    REQUIRE(c.pods().size() == 1);
    c.report(*c.pods()[0], {.phase = Phase::running, .containers = {{.restarts = restarts}}});
    c.run_for(3s);
  }
  CHECK(images(c) == "[v1]");
  CHECK(c.status(Kind::job, "pi").finished == kForever);
  c.step(2);
  CHECK(c.events("BackoffLimitExceeded").size() == 1);
  CHECK(c.status(Kind::job, "pi").failed == 1);
}

TEST_CASE("suspending a Job is no failure, and its deadline begins anew", "[kubernetes]") {
  Workloads c;
  start_job(c, {.backoff_limit = 0, .active_deadline = 10s});
  c.step();
  c.edit(Kind::job, "pi", [](WorkloadSpec& s) { s.job.suspend = true; });
  CHECK(images(c) == "[v1]");
  c.step(12);
  c.edit(Kind::job, "pi", [](WorkloadSpec& s) { s.job.suspend = false; });
  c.run_for(8s);
  CHECK(images(c) == "v1");
  CHECK(c.status(Kind::job, "pi").failed == 0);
  c.run_for(3s);
  CHECK(c.events("DeadlineExceeded").size() == 1);
}

TEST_CASE("schedules are read as cron reads them", "[kubernetes]") {
  const auto next = [](std::string_view text, Time after = {}) { return parse_schedule(text).value().next(after); };
  CHECK(next("*/15 * * * *", 15min) == 30min);
  CHECK(next("5/20 1-3,7 * * ?", 3h + 45min) == 7h + 5min);
  CHECK(next("@hourly", -1s) == 0s);
  CHECK(next("@weekly") == 6 * 24h);
  CHECK(next("30 9 * * MON-fri", 4 * 24h + 10h) == 7 * 24h + 9h + 30min);
  CHECK(next("0 0 29 feb *") == 59 * 24h);
  CHECK(next("0 0 13 * 5") == 4 * 24h);  // the 13th, or a Friday
  CHECK(next("0 0 30 2 *") == kForever);
  CHECK(next("@every 1h30m", 7s) == 90min + 7s);
  CHECK(parse_schedule("*/7 * * * *").value().last({}, 1000h + 20min) == 1000h + 14min);
  for (const char* bad : {"", "* * * *", "* * * * * *", "60 * * * *", "*/0 * * * *", "5-1 * * * *", "* * * * 7",
                          "* * 0 * *", "@often", "@every 5", "@every 4000000000h", "99999999999 * * * *"})
    CHECK(!parse_schedule(bad));
}

std::string jobs_of(const Workloads& c) {
  std::string minutes;
  for (const Ref& job : c.all(Kind::job)) minutes += job->key.name.back();
  return minutes;
}

void start_cron(Workloads& c, CronSpec cron) {
  cron.schedule = "* * * * *";
  c.create(workload(Kind::cron_job, "tick", 0, pod_with("v1")), [&](WorkloadSpec& s) { s.cron = cron; });
}

TEST_CASE("a CronJob names its Jobs by their time, and keeps a few", "[kubernetes]") {
  Workloads c;
  start_cron(c, {.successful_history = 2});
  c.run_until(181s);
  CHECK(c.find(Kind::job, "tick-28401121"));
  CHECK(jobs_of(c) == "123");
  finish_pods(c, Phase::succeeded);
  CHECK(jobs_of(c) == "23");
}

TEST_CASE("a CronJob replaces a running Job, or waits for it until its starting deadline", "[kubernetes]") {
  const auto jobs_under = [](const CronSpec& cron) {
    Workloads c;
    start_cron(c, cron);
    c.run_until(200s);
    finish_pods(c, Phase::succeeded);
    return jobs_of(c);
  };
  CHECK(jobs_under({.concurrency = CronSpec::Concurrency::replace}) == "3");
  CHECK(jobs_under({.concurrency = CronSpec::Concurrency::forbid}) == "13");
  CHECK(jobs_under({.concurrency = CronSpec::Concurrency::forbid, .starting_deadline = 10s}) == "1");
  CHECK(jobs_under({.suspend = true}).empty());
}

}  // namespace netsplit::kubernetes::workloads_test
