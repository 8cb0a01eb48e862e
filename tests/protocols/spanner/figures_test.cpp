#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <vector>

#include "tests/protocols/spanner/played.h"
#include "tests/thorough.h"

// The figures of Corbett et al., OSDI 2012. Times of disks, links and processors are inputs: the paper gives none of them.
namespace netsplit::spanner_figures_test {
namespace {

using namespace spanner;

double in_ms(Duration d) { return static_cast<double>(d.count()) / 1e6; }

/// One client, node 0, that writes to one group for a whole period of the saw-tooth.
std::string single_writes(int replicas, bool wait, std::string_view disk, std::string_view to_client) {
  return fmt::format(R"({{"version": 1, "until": "31s", "defaults": {{"disk": {{"sync": "{2}"}}}},
    "network": {{"default": {{"latency": "100us"}}, "links": [{{"from": "c", "to": "*", "latency": "{3}"}}]}}, "nodes": [
    {{"name": "c", "role": "database.client", "config": {{"servers": "s1", "clients": 1, "start": "1s", "think_time": "200ms",
      "workload": "steps", "steps": [{{"do": "write", "number": 1}}]}}}},
    {{"name": "s1..s5", "role": "spanner.server", "config": {{"members": "s1..s5", "groups": 1, "replicas": {0},
      "commit_wait": {1}}}}}]}})",
                     replicas, wait, disk, to_client);
}

double mean_commit(const std::string& text) {
  Played run(text);
  CHECK(run.to_end().client(0).committed > 10);
  return in_ms(run.client(0).committing.value());
}

double commit_over(int participants) {
  return mean_commit(fmt::format(R"({{"version": 1, "until": "4s", "network": {{"default": {{"latency": "250us"}}}},
    "defaults": {{"disk": {{"sync": {{"uniform": ["5ms", "11ms"]}}}}, "cpu": {{"service_time": "250us"}}}}, "nodes": [
    {{"name": "c", "role": "database.client", "config": {{"servers": "s1..s75", "clients": 1, "start": "500ms", "think_time": "50ms",
      "max_transactions": 11, "workload": "steps", "keys": {0}, "steps": [{{"do": "write", "number": 1, "spread": {0}}}]}},
      "cpu": {{"service_time": "0s"}}}},
    {{"name": "s1..s75", "role": "spanner.server", "config": {{"members": "s1..s75", "groups": {0}, "election_timeout": "5s",
      "zones": [{{"servers": "s1..s25"}}, {{"servers": "s26..s50"}}, {{"servers": "s51..s75"}}],
      "time_uncertainty": "4ms", "time_drift_ppm": 0}}}}]}})",
                                 participants));
}

/// The mean time of a commit that writes to all groups, on machines whose five numbers were fitted to tables 3 and 4 together.
/// A run lasts a whole period of the saw-tooth.
double on_fitted_machines(int zones, int servers_in_zone, int groups, bool wait = true) {
  std::string listed;
  for (int zone = 0; zone < zones; ++zone)
    listed += fmt::format(R"({}{{"servers": "s{}..s{}"}})", zone > 0 ? ", " : "", zone * servers_in_zone + 1,
                          (zone + 1) * servers_in_zone);
  const int servers = zones * servers_in_zone;
  // Among 75 servers, a client seldom talks to the leader itself.
  const int driver = servers_in_zone == 1 ? 1 : servers;
  constexpr int kRuns = 3;
  double sum = 0;
  for (int seed = 1; seed <= kRuns; ++seed)
    sum += mean_commit(fmt::format(R"({{"version": 1, "seed": {0}, "until": "31s",
      "network": {{"default": {{"latency": {{"lognormal": {{"median": "900us", "sigma": 0.9}}}}}}}}, "nodes": [
      {{"name": "c", "role": "database.client", "config": {{"servers": "s{1}", "start": "1s", "think_time": "100ms",
        "workload": "steps", "keys": {2}, "steps": [{{"do": "write", "number": 1, "spread": {2}}}]}}}},
      {{"name": "s1..s{3}", "role": "spanner.server", "cpu": {{"service_time": "550us"}},
        "disk": {{"sync": {{"lognormal": {{"median": "2500us", "sigma": 1.1}}}}}},
        "config": {{"members": "s1..s{3}", "zones": [{4}], "groups": {2}, "commit_wait": {5}}}}}]}})",
                                   seed, driver, groups, servers, listed, wait));
  return sum / kRuns;
}

/// Reads that end in each second from 10 s on, when the faults strike. 200 begin in each, and after 12 s none is left waiting.
/// All leaders are in s1 and s2.
std::vector<std::int64_t> reads_after(std::string_view faults) {
  Played run(fmt::format(R"({{"version": 1, "until": "22s", "network": {{"default": {{"latency": "500us"}}}}, "nodes": [
    {{"name": "c", "role": "database.client", "config": {{"servers": "s9..s10", "rate": 200, "start": "9s", "keys": 20,
      "timeout": "30s", "max_in_flight": 10000, "workload": "steps", "read_only": true, "steps": [{{"do": "read"}}]}}}},
    {{"name": "s1..s10", "role": "spanner.server", "config": {{"members": "s1..s10", "groups": 20, "leaders": "s1..s2",
      "zones": [{{"servers": "s1..s2"}}, {{"servers": "s3..s4"}}, {{"servers": "s5..s6"}}, {{"servers": "s7..s8"}},
                {{"servers": "s9..s10"}}]}}}}], "faults": [{}]}})",
                         faults));
  std::vector<std::int64_t> seconds;
  for (Time t = 10s; t < 22s; t += 1s) {
    const std::int64_t before = run.to(t).client(0).committed;
    seconds.push_back(run.to(t + 1s).client(0).committed - before);
  }
  CHECK(run.wrongs().empty());
  CHECK(run.client(0).in_flight < 5);
  CHECK(run.client(0).aborted == 0);
  return seconds;
}

}  // namespace

TEST_CASE("epsilon is a saw-tooth from 1 to 7 ms, and commit wait is twice its mean (C1)", "[spanner]") {
  Played run(single_writes(1, true, "0s", "100us"));
  std::vector<double> samples;
  double sum = 0;
  for (Time t = 1s; t < 31s; t += 200ms) sum += samples.emplace_back(in_ms(run.to(t).server(1).now.epsilon()));
  CHECK(std::abs(*std::min_element(samples.begin(), samples.end()) - 1) < 0.1);
  CHECK(std::abs(*std::max_element(samples.begin(), samples.end()) - 7) < 0.1);
  CHECK(std::abs(sum / static_cast<double>(samples.size()) - 4) < 0.1);
  const Knowledge& known = run.server(1).known;
  CHECK(std::abs(in_ms(known.commit_waits / known.commits) - 8) < 0.3);
  CHECK(run.client(0).committing.value() > known.commit_waits / known.commits);
}

TEST_CASE("a write takes 14 ms, and 9 without commit wait, if 3 ms of these overlap with the wait (C2)", "[spanner]") {
  // 9.4 ms is an input. The wait of 2 to 14 ms adds the paper's 5 ms only if it runs beside a third of that time.
  const double without = mean_commit(single_writes(1, false, "3ms", "3200us"));
  CAPTURE(without);
  CHECK(std::abs(without - 9.4) < 0.1);
  for (const int replicas : {1, 3, 5}) {
    const double with = mean_commit(single_writes(replicas, true, "3ms", "3200us"));
    CHECK(std::abs(with - 14.4) < 0.5);
  }
  // Beside all of it, it would add 1 ms.
  CHECK(std::abs(mean_commit(single_writes(1, true, "9ms", "200us")) - 10.4) < 0.2);
}

TEST_CASE("two-phase commit costs one more round, little more up to 50 groups, and much more at 200 (C3)",
          "[spanner]") {
  std::vector<double> mean;
  for (const int participants : {1, 2, 5, 10, 25, 50, 100, 200}) mean.push_back(commit_over(participants));
  CAPTURE(mean);
  CHECK(mean[1] - mean[0] > 6);
  CHECK(mean[1] - mean[0] < 11);
  CHECK(mean[5] < 2 * mean[1]);
  CHECK(mean[6] > 1.3 * mean[5]);
  CHECK(mean[7] > 1.5 * mean[6]);
}

TEST_CASE("one kind of machine gives table 3's writes within 1 ms, and table 4's means within 12 % (C2) (C3)",
          "[spanner]") {
  long_pass_only("it takes 36 runs, most of them with 75 servers");
  CHECK(std::abs(on_fitted_machines(1, 1, 1, false) - 9.4) < 0.6);
  for (const auto& [replicas, paper] : {std::pair{1, 14.4}, {3, 13.9}, {5, 14.4}}) {
    const double here = on_fitted_machines(replicas, 1, 1);
    CAPTURE(replicas, here);
    CHECK(std::abs(here - paper) < 1);
  }
  for (const auto& [participants, paper] :
       {std::pair{1, 17.0}, {2, 24.5}, {5, 31.5}, {10, 30.0}, {25, 35.5}, {50, 42.7}, {100, 71.4}, {200, 150.5}}) {
    const double here = on_fitted_machines(3, 25, participants);
    CAPTURE(participants, here);
    CHECK(std::abs(here - paper) < 0.12 * paper);
  }
}

TEST_CASE("only the loss of the leaders' zone without warning stops reads, until the leases end (C4)", "[spanner]") {
  const auto calm = reads_after("");
  const auto followers = reads_after(R"({"at": "10s", "do": "crash", "node": "s3..s4"})");
  const auto soft = reads_after(R"({"at": "10s", "do": "tell", "node": "s1", "request": {"hand_over": {}}},
                                   {"at": "10s", "do": "tell", "node": "s2", "request": {"hand_over": {}}},
                                   {"at": "10500ms", "do": "crash", "node": "s1..s2"})");
  const auto hard = reads_after(R"({"at": "10s", "do": "crash", "node": "s1..s2"})");
  CAPTURE(calm, followers, soft, hard);
  for (std::size_t i = 0; i < calm.size(); ++i) {
    CHECK(std::abs(followers[i] - calm[i]) <= 2);
    CHECK(std::abs(soft[i] - calm[i]) <= calm[i] * 4 / 100);
  }
  CHECK(hard[0] + hard[1] < 5);
  CHECK(*std::max_element(hard.begin(), hard.end()) > 350);
}

TEST_CASE("a follower of an idle group answers reads that are 8 s old, at worst (C5)", "[spanner]") {
  const auto idle = [](std::string_view staleness) {
    return fmt::format(R"({{"version": 1, "until": "40s", "network": {{"default": {{"latency": "1ms"}}}}, "nodes": [
      {{"name": "c", "role": "database.client", "config": {{"servers": "s2", "clients": 1, "start": "9s", "think_time": "45ms",
        "workload": "steps", "read_only": true, "staleness": "{}", "steps": [{{"do": "read"}}]}}}},
      {{"name": "s1..s3", "role": "spanner.server", "config": {{"members": "s1..s3", "groups": 1}}}}]}})",
                       staleness);
  };
  Played old(idle("8020ms"));
  CHECK(old.to_end().server(2).known.follower_reads > 500);
  CHECK(old.server(1).known.leader_reads == 0);
  Played newer(idle("7800ms"));
  CHECK(newer.to_end().server(1).known.leader_reads > 0);
}

}  // namespace netsplit::spanner_figures_test
