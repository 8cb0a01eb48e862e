#include "tests/protocols/cross_shard/random_runs.h"

#include <vector>

#include "tests/protocols/random_runs.h"

namespace netsplit::cross_shard {
namespace {

constexpr std::string_view kRouted = R"({"name": "a1..a3", "role": "shard.server"},
  {"name": "b1", "role": "shard.balancer", "config": {"shards": "a1..a2", "scheme": "modulo", "parts": 12}},
  {"name": "b2..b3", "role": "shard.router", "config": {"balancer": "b1"}})";

std::string group_of(Below below, char name) {
  const auto servers = [&](std::string_view role, std::string_view more = "") {
    return fmt::format(R"({{"name": "{0}1..{0}3", "role": "{1}", "config": {{"members": "{0}1..{0}3"{2}}}}})", name,
                       role, more);
  };
  const auto watcher = [&](std::string_view role) {
    return fmt::format(R"(, {{"name": "{0}0", "role": "{1}", "config": {{"watches": "{0}1..{0}3",
      "check_every": "50ms", "patience": "300ms"}}}})",
                       name, role);
  };
  switch (below) {
    case Below::paxos: return servers("paxos.server");
    case Below::zab: return servers("zab.server");
    case Below::stale_zab: return servers("zab.server", R"(, "reads": "local")");
    case Below::chain: return servers("chain.server") + watcher("chain.master");
    case Below::async_replicas: return servers("primary.server") + watcher("primary.orchestrator");
    case Below::mixed: return group_of(name == 'a' ? Below::paxos : Below::zab, name);
    default: return servers("raft.server", name == 'a' ? R"(, "max_sessions": 8)" : "");
  }
}

std::string more_faults(Rng& rng, std::span<const std::string_view> nodes, Below below) {
  const std::uint64_t at = 500 + rng.below(2000);
  const std::string_view node = nodes[rng.below(nodes.size())];
  const std::uint64_t lasts = 1 + rng.below(900);
  const std::int64_t step = static_cast<std::int64_t>(rng.below(1000)) - 500;
  std::string faults = fmt::format(R"({{"at": "{}ms", "do": "cut", "from": "{}", "for": "{}ms"}},
    {{"at": "{}ms", "do": "step_clock", "node": "g2", "by": "{}ms", "for": "500ms"}})",
                                   at, node, lasts, 3000 - at, step);
  if (below == Below::router)
    faults += R"(, {"at": "500ms", "do": "tell", "node": "b1", "request": {"use_shards": {"shards": "a1..a3"}}})";
  for (const std::string& some : {random_faults(rng, nodes, 4, 3000), random_faults(rng, nodes.first(2), 4, 3000)})
    if (!some.empty()) faults += "," + some;
  return faults;
}

}  // namespace

std::string trial_text(Rng& rng, const Trial& trial) {
  static constexpr std::string_view kNodes[] = {"g1", "g2", "a1", "a2", "a3", "b1", "b2", "b3"};
  static constexpr std::string_view kLockTimeouts[] = {"20ms", "60ms", "300ms"};
  static constexpr std::string_view kUpdates[] = {"read_then_write", "read_for_update", "add"};
  static constexpr std::string_view kSchemes[] = {
      R"("shards": [{"servers": "a1..a3"}, {"servers": "b1..b3"}])",
      R"("scheme": "range", "shards": [{"servers": "a1..a3"}, {"servers": "b1..b3", "from": "k0001/1"}])"};
  const bool routed = trial.below == Below::router;
  const std::uint64_t seed = rng.below(1'000'000);
  const std::string_view lock_timeout = kLockTimeouts[rng.below(3)];
  const std::string_view update = kUpdates[rng.below(3)];
  const std::string_view scheme = kSchemes[rng.below(2)];
  const std::string_view audit = rng.below(2) == 0 ? "read" : "scan";
  const std::string faults = more_faults(rng, kNodes, trial.below);
  const std::string work =
      fmt::format(R"("workload": "{}", "isolation": "{}", "update": "{}", "audit": "{}", "keys": 4, "cart_limit": 3)",
                  trial.workload, trial.isolation, update, audit);
  return fmt::format(
      R"({{"version": 1, "seed": {0}, "until": "{1}", {2}"defaults": {{"disk": {{"sync": "2ms"}}}}, "nodes": [{3},
        {{"name": "g1..g2", "role": "cross_shard.gateway", "config": {{{4}, "decision": "{5}", "lock_timeout": "{6}",
          "index_rows": 2, "resend": "{10}", "statement_timeout": "600ms"}}}},
        {{"name": "people", "role": "database.client", "config": {{{7}, "clients": 4, "think_time": "30ms",
          "timeout": "700ms", "retries": 2, "stop": "3s"}}}},
        {{"name": "later", "role": "database.client", "config": {{{7}, "start": "6s", "max_transactions": 4, "timeout": "700ms"}}}}],
        "network": {{"default": {{"latency": {{"uniform": ["500us", "4ms"]}}, "loss": 0.01, "duplicate": 0.03}}}},
        "faults": [{8}]{9}}})",
      seed, trial.mutation.empty() ? "9s" : "4s",
      trial.mutation.empty() ? "" : fmt::format(R"("mutation": "{}", )", trial.mutation),
      routed ? std::string(kRouted) : group_of(trial.below, 'a') + "," + group_of(trial.below, 'b'),
      routed ? R"("store": "b2..b3")" : scheme, trial.decision, lock_timeout, work, faults,
      trial.isolation == "serializable" ? R"(, "expect": {"holds": ["Serializability"]})" : "", trial.resend);
}

std::string random_run(Rng& rng, std::string_view mutation) {
  const std::string_view workload = mutation == "skip_index_validation" ? "cart"
                                    : mutation == "skip_validation"     ? "on_call"
                                                                        : "transfers";
  Trial trial{.below = Below::router, .workload = workload, .mutation = mutation};
  // A lock has to outlast the next commit in the same record, so a lost message is sent again late.
  if (mutation == "reuse_record_early")
    trial = {Below::router, "lists", "read_committed", "replicated", mutation, "200ms"};
  return trial_text(rng, trial);
}

}  // namespace netsplit::cross_shard
