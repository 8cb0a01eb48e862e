// What the health probe says of a CockroachDB cluster, and the remedies for it.
#include <fmt/format.h>

#include "tests/protocols/probed_run.h"

namespace netsplit::cockroach::health_test {
namespace {

std::string cluster(int nodes, std::string_view config, std::string_view faults, std::string_view clients = "") {
  return fmt::format(R"({{"version": 1, "until": "22s", "network": {{"default": {{"latency": "1ms"}}}}, "nodes": [
    {{"name": "n1..n{}", "role": "cockroach.node", "config": {{{}}}}}{}], "faults": [{}]}})",
                     nodes, config, clients, faults);
}

constexpr std::string_view kCrashOfOne = R"({"at": "1s", "do": "crash", "node": "n1"})";
constexpr std::string_view kCrashOfTwo = R"({"at": "1s", "do": "crash", "node": "n1..n2"})";

}  // namespace

TEST_CASE("a range without a majority is an alarm, and a usual failover is none", "[cockroach]") {
  CHECK(ProbedRun(cluster(3, R"("ranges": 3)", kCrashOfOne)).health().status == HealthStatus::healthy);

  const ProbedRun two_down(cluster(5, "", kCrashOfTwo));
  CHECK(two_down.health().status == HealthStatus::down);
  CHECK(mentions(two_down.alarms(),
                 "2 of its 3 voters are unavailable (n1 is down, n2 is down), so there is no majority"));
  CHECK(mentions(two_down.alarms(), "with `num_replicas` at 3, a range survives the loss of 1"));
  CHECK(two_down.cured_by("five replicas"));

  const ProbedRun some(cluster(5, R"("ranges": 5)", kCrashOfTwo));
  CHECK(some.health().status == HealthStatus::degraded);

  const ProbedRun split(
      cluster(3, "", R"({"at": "1s", "do": "cut", "from": "n1"}, {"at": "1s", "do": "cut", "from": "n2"})"));
  CHECK(mentions(split.alarms(), "the network is cut so that none of its 3 voters reaches a majority of 2"));
}

TEST_CASE("clients that wait for the usual failover of one range raise no alarm", "[cockroach]") {
  const ProbedRun run(load_builtin("databases/clock_400ms_off"));
  CHECK(run.health().status == HealthStatus::healthy);
  CHECK(mentions(health_line(run.health()), "too short for an alarm: app: no request succeeded"));
}

TEST_CASE("a long lease is named as the cause of a long failover", "[cockroach]") {
  const ProbedRun run(cluster(3, R"("lease_duration": "60s")", kCrashOfOne));
  CHECK(mentions(run.alarms(), "the leaseholder n1 is down"));
  CHECK(mentions(run.alarms(), "`lease_duration` is 60s"));
  CHECK(run.cured_by("the default lease"));
}

TEST_CASE("replicas that share a zone are cured by localities", "[cockroach]") {
  const ProbedRun run(std::string(R"({"version": 1, "until": "16s", "nodes": [
    {"name": "a1..a2", "role": "cockroach.node", "zone": "a"}, {"name": "b1", "role": "cockroach.node", "zone": "b"},
    {"name": "c1", "role": "cockroach.node", "zone": "c"}], "faults": [{"at": "1s", "do": "crash", "node": "zone=a"}]})"));
  CHECK(run.health().status == HealthStatus::down);
  CHECK(run.cured_by("tell the nodes where they are"));
}

TEST_CASE("an idle transaction that keeps others waiting is an alarm in CockroachDB", "[cockroach]") {
  const ProbedRun run(cluster(3, R"("idle_in_transaction_session_timeout": "10min")", "", R"(,
    {"name": "slow", "role": "database.client", "config": {"servers": "n2", "start": "1s", "timeout": "60s", "max_transactions": 1,
      "retries": 0, "workload": "steps", "steps": [{"do": "write", "key": "x", "number": 1}, {"do": "wait", "for": "30s"}]}},
    {"name": "app", "role": "database.client", "config": {"start": "2s", "think_time": "200ms", "workload": "steps",
      "steps": [{"do": "add", "key": "x", "number": 1}]}})"));
  CHECK(mentions(
      run.alarms(),
      "on x: the lock's holder is idle in its transaction at n2, and `idle_in_transaction_session_timeout` is 10min"));
  CHECK(run.cured_by("roll back transactions that are idle"));
}

TEST_CASE("a cut link and a wrong clock are causes, with their settings", "[cockroach]") {
  const std::string_view cut = R"({"at": "1s", "do": "cut", "from": "n2", "to": "n1"})";
  const std::string_view app =
      R"(, {"name": "app", "role": "database.client", "config": {"servers": "n2", "think_time": "500ms"}})";
  CHECK(mentions(ProbedRun(cluster(3, R"("kv.dist_sender.proxy.enabled": false)", cut, app)).causes(),
                 "the gateway n2 is cut off from the leaseholder n1, and `kv.dist_sender.proxy.enabled` is false"));
  CHECK(ProbedRun(cluster(3, "", cut, app)).causes().empty());

  const ProbedRun stopped(cluster(3, "", R"({"at": "1s", "do": "step_clock", "node": "n2", "by": "450ms"},
                                            {"at": "4s", "do": "crash", "node": "n3"})"));
  CHECK(mentions(stopped.causes(), "the clocks of n1 and n2 are 450ms apart, and a node stops beyond 400ms"));
  CHECK(mentions(stopped.alarms(), "stopped by the clock check"));
  CHECK(stopped.cured_by("a maximum offset that covers"));
}

TEST_CASE("a causal reverse is cured by waiting out the offset", "[cockroach]") {
  const ProbedRun run(load_builtin("databases/causal_reverse"));
  CHECK(!run.keeps_claims());
  CHECK(run.alarms().empty());
  CHECK(run.cured_by("wait out the maximum offset"));
}

}  // namespace netsplit::cockroach::health_test
