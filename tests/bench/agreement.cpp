#include <fmt/format.h>

#include "core/scenario/run.h"
#include "tests/bench/bench.h"

// The stores that agree on a log, under one load: operations in a second of the processor, as a share of Raft's.
namespace netsplit::bench {
namespace {

double operations_a_second(std::string_view role, std::int64_t rate, std::int64_t operations) {
  const auto scenario = std::get<Scenario>(load_scenario(
      fmt::format(
          R"({{"version": 1, "until": "{}ms", "network": {{"default": {{"latency": {{"uniform": ["500us", "1500us"]}}}}}},
        "nodes": [{{"name": "s1..s5", "role": "{}", "disk": {{"sync": {{"uniform": ["100us", "300us"]}}}}}},
          {{"name": "c", "role": "kv.client", "config": {{"loop": "open", "rate": {}, "keys": 1000, "start": "1s"}}}}]}})",
          1000 + 1000 * operations / rate, role, rate),
      "bench"));
  const double start = cpu_seconds();
  ScenarioRun run(scenario, {}, scenario.until);
  while (!run.advance(1'000'000)) {}
  return static_cast<double>(run.operations(Outcome::ok)) / (cpu_seconds() - start);
}

}  // namespace

void bench_agreement(const Options& options, Report& report) {
  const std::int64_t operations = options.quick ? 2'000 : 20'000;
  for (const std::int64_t rate : {1'000, 10'000})
    for (const std::string_view family : {"paxos", "view_stamped", "zab", "epaxos", "pbft", "hotstuff"}) {
      double raft = 0;
      double other = 0;
      for (int turn = 0; turn < options.rounds(3); ++turn) {
        raft = std::max(raft, operations_a_second("raft.server", rate, operations));
        other = std::max(other, operations_a_second(fmt::format("{}.server", family), rate, operations));
      }
      const std::string name = fmt::format("{} / raft, {} requests/s, half of them reads", family, rate);
      const std::string peer = "Raft: " + figure_text(raft, "operations/s");
      if (family == "paxos")
        report.at_least("agreement", name, other / raft, "", 0.5, peer);
      else
        report.add("agreement", name, other / raft, "", peer);
    }
}

}  // namespace netsplit::bench
