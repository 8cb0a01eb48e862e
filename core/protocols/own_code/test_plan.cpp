#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <span>
#include <string>
#include <string_view>

#include "core/protocols/own_code/claims.h"
#include "core/protocols/own_code/clients.h"
#include "core/text/json_text.h"
#include "core/text/plain_text.h"

namespace netsplit {
namespace {

/// What a pipe between two processes takes. With no delay at all, a node that retries at once would stop the clock.
constexpr Duration kPipeLatency = std::chrono::microseconds{100};

std::string latency_json(const TestPlan& plan) {
  const std::string mean = format_duration(std::max(plan.latency, kPipeLatency));
  if (plan.latency <= kPipeLatency || plan.latency_distribution == "constant") return quoted_json(mean);
  if (plan.latency_distribution == "exponential") return fmt::format(R"({{"exponential": {{"mean": "{}"}}}})", mean);
  return fmt::format(R"({{"uniform": ["{}", "{}"]}})", format_duration(kPipeLatency),
                     format_duration(2 * plan.latency));
}

}  // namespace

std::span<const std::string_view> workload_names() {
  static constexpr std::string_view kWorkloads[] = {
      "echo",   "unique-ids", "broadcast",       "g-set",           "g-counter", "pn-counter",
      "lin-kv", "kafka",      "txn-rw-register", "txn-list-append", "election"};
  return kWorkloads;
}

std::string test_scenario(const TestPlan& plan) {
  using std::chrono::seconds;
  const auto names = workload_names();
  const auto workload =
      static_cast<own_code::Workload>(std::find(names.begin(), names.end(), plan.workload) - names.begin());
  // After faults, each node is asked again. A store may first have to elect a leader.
  const int after_faults = plan.faults.empty() ? 0 : workload < own_code::Workload::lin_kv ? 1 : 10;
  const Duration settle = seconds{own_code::needs_final_reads(workload) ? 10 : after_faults};
  const Duration timeout =
      workload == own_code::Workload::lin_kv ? std::max<Duration>(seconds{1}, 10 * plan.latency) : seconds{5};
  const std::string nodes = plan.nodes == 1 ? "n0" : fmt::format("n0..n{}", plan.nodes - 1);
  const std::string stop = format_duration(plan.time_limit);
  std::string config = fmt::format(R"("harness": 2, "workload": {}, "stop": "{}", "settle": "{}", "timeout": "{}")",
                                   quoted_json(plan.workload), stop, format_duration(settle), format_duration(timeout));
  for (const Setting& option : plan.client_options) config += fmt::format(R"(, "{}": {})", option.path, option.value);
  std::string nemesis;
  if (!plan.faults.empty())
    nemesis = fmt::format(
        ",\n"
        R"(  "nemesis": {{"faults": ["{}"], "nodes": "{}", "interval": "{}", "until": "{}"}})",
        fmt::join(plan.faults, "\", \""), nodes, format_duration(plan.fault_interval), stop);
  // A log is read to its end in several polls, and a store in several reads.
  const Duration last_answers = (workload == own_code::Workload::log ? 24
                                 : after_faults > 0                  ? 5
                                                                     : 1) *
                                    timeout +
                                seconds{1};
  return fmt::format(R"({{
  "version": 1,
  "title": {},
  "until": "{}",
  "nodes": [
    {{"name": "{}", "role": "own_code.node", "disk": {{"sync": "1ms"}}}},
    {{"name": "clients", "role": "own_code.clients", "config": {{{}}}}},
    {{"name": "services", "role": "own_code.services"}}
  ],
  "network": {{"default": {{"latency": {}}}, "links": [{{"from": "clients", "to": "*", "latency": "{}"}}]}}{}
}}
)",
                     quoted_json("Test of " + plan.workload), format_duration(plan.time_limit + settle + last_answers),
                     nodes, config, latency_json(plan), format_duration(kPipeLatency), nemesis);
}

DrawnRequests drawn_requests(const WorldSpec& spec) {
  World world(spec);
  DrawnRequests drawn;
  for (std::size_t i = 0; i < world.nodes(); ++i) world.step();  // Each node starts.
  for (std::size_t i = 0; i < world.nodes(); ++i) {
    const auto* clients = world.role(node_id(i)).as<own_code::Clients>();
    if (!clients || !clients->plan.value) continue;
    drawn.clients = node_id(i);
    for (const own_code::Request& request : *clients->plan.value)
      drawn.requests.push_back(fmt::format(R"({{"at":"{}","client":{},"to":"{}","body":{}}})",
                                           format_duration(request.at), request.client, world.host(request.to).name,
                                           quoted_json(request.body)));
  }
  return drawn;
}

bool is_statistical(std::string_view claim) {
  return claim == own_code::kEfficient.name || claim == own_code::kAvailable.name;
}

}  // namespace netsplit
