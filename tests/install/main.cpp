// A role of one's own in a scenario of one's own: two nodes that throw a ball to each other. A store of one's own for a
// built-in client. And a built-in scenario, judged.
#include <cstdint>
#include <iostream>
#include <string_view>

#include "core/contracts/kv.h"
#include "core/scenario/run.h"

namespace {

using namespace netsplit;

struct Ball {
  static constexpr std::string_view kName = "ball";
  std::uint64_t throws = 0;
  void describe(Describer& d) const { d.number("throws", as_number(throws)); }
  bool operator==(const Ball&) const = default;
};

struct Player {
  struct Config {
    NodeId other = kNobody;
    bool operator==(const Config&) const = default;
  };
  Config config;
  std::uint64_t caught = 0;

  void start(Outbox& out) {
    if (out.self() == node_id(0)) out.send(config.other, Ball{1});
  }
  bool receive(NodeId from, const Value& message, Outbox& out) {
    const auto* ball = message.as<Ball>();
    if (!ball) return false;
    ++caught;
    out.send(from, Ball{ball->throws + 1});
    return true;
  }
  void timeout(Timer, Outbox&) {}
  void describe(Describer& d) const { d.number("caught", as_number(caught)); }
  bool operator==(const Player&) const = default;
};

std::uint64_t play_ball() {
  WorldSpec spec;
  spec.hosts.resize(2);
  spec.hosts[0].name = "anna";
  spec.hosts[1].name = "ben";
  spec.roles = {Role::of(Player{{node_id(1)}}), Role::of(Player{{node_id(0)}})};
  spec.network.fallback.latency = Distribution::constant(ms(1));
  World world(spec);
  world.run_until(std::chrono::seconds{1});
  return world.role(node_id(1)).as<Player>()->caught;
}

/// Counts the requests of the library's own client.
struct SilentStore {
  struct Config {
    bool operator==(const Config&) const = default;
  };
  Config config;
  std::uint64_t requests = 0;

  void start(Outbox&) {}
  bool receive(NodeId, const Value& message, Outbox&) {
    return match(message, [&](const kv::Request&) { ++requests; });
  }
  void timeout(Timer, Outbox&) {}
  void describe(Describer& d) const { d.number("requests", as_number(requests)); }
  bool operator==(const SilentStore&) const = default;
};

std::uint64_t count_requests() {
  constexpr std::string_view kScenario =
      R"({"version": 3, "nodes": [{"name": "s1", "role": "raft.server"}, {"name": "c1", "role": "kv.client"}]})";
  WorldSpec spec = std::get<Scenario>(load_scenario(kScenario, "own store")).spec;
  spec.roles[0] = Role::of(SilentStore{});
  spec.monitors.clear();
  World world(spec);
  world.run_until(std::chrono::seconds{5});
  return world.role(node_id(0)).as<SilentStore>()->requests;
}

}  // namespace

int main() {
  std::cout << "ben caught the ball " << play_ball() << " times in a second\n";
  std::cout << "the store got " << count_requests() << " requests\n";
  const auto loaded = load_builtin("raft/leader_crash");
  if (const auto* error = std::get_if<InputError>(&loaded)) {
    std::cerr << error->line() << '\n';
    return 2;
  }
  const Scenario& scenario = std::get<Scenario>(loaded);
  ScenarioRun run(scenario, {}, scenario.until);
  while (!run.advance(100'000)) {}
  for (const Verdict& verdict : run.verdicts())
    std::cout << verdict.claim->name << (verdict.violations == 0 ? " holds\n" : " is broken\n");
  return run.world().violations().empty() ? 0 : 1;
}
