#include <string>

#include "core/protocols/sharding/balancer.h"
#include "core/protocols/sharding/shard.h"
#include "core/scenario/scenario.h"
#include "tests/bench/bench.h"

// A million keys in eight shards, and a ninth that gets its share of them.
namespace netsplit::bench {
namespace {

constexpr std::uint32_t kSessions = 2000;

/// Writes all keys: each of its sessions every so-many-th of them, one after the other.
struct Loader {
  struct Config {
    NodeId router = kNobody;
    std::uint32_t keys = 0;
    void options(netsplit::Options&) {}
    bool operator==(const Config&) const = default;
  };
  static constexpr Label kBegin{"begin"};
  Config config;
  std::uint32_t done = 0;

  void start(Outbox& out) { out.arm({kBegin}, 1s); }
  void timeout(Timer, Outbox& out) {
    for (std::uint32_t session = 1; session <= kSessions; ++session) write({session, 1}, out);
  }
  void write(kv::RequestId id, Outbox& out) const {
    const std::uint64_t key = id.session - 1 + (id.number - 1) * std::uint64_t{kSessions};
    if (key < config.keys)
      out.send(config.router, kv::Request{id, {kv::OpKind::put, "k" + std::to_string(key), std::to_string(key), {}}});
  }
  bool receive(NodeId, const Value& message, Outbox& out) {
    return match(message, [&](const kv::Reply& reply) {
      const bool ok = reply.status == kv::Status::ok;
      done += ok ? 1 : 0;
      write({reply.id.session, reply.id.number + (ok ? 1 : 0)}, out);
    });
  }
  void describe(Describer& d) const { d.number("done", done); }
  bool operator==(const Loader&) const = default;
};

}  // namespace

void bench_sharding(const Options& options, Report& report) {
  const std::uint32_t keys = options.quick ? 100'000 : 1'000'000;
  const double before = resident_mib();
  auto loaded = load_scenario(R"({"version": 1, "until": "1000h", "nodes": [
    {"name": "s1..s9", "role": "shard.server", "disk": {"sync": "5ms"}},
    {"name": "map", "role": "shard.balancer", "config": {"shards": "s1..s8", "scheme": "jump", "parts": 64, "at_once": 4, "batch": 1000}},
    {"name": "router", "role": "shard.router", "config": {"balancer": "map"}},
    {"name": "loader", "role": "kv.recorded"}],
    "network": {"default": {"latency": "1ms"}}})",
                              "shards");
  WorldSpec spec = std::get<Scenario>(std::move(loaded)).spec;
  spec.roles.back() = Role::of(Loader{{node_id(10), keys}});
  World world(std::move(spec));
  const auto loader = [&]() -> const Loader& { return *world.role(world.find("loader")).as<Loader>(); };
  const std::string name = std::to_string(keys) + " keys in a sharded store";
  const double start = cpu_seconds();
  while (loader().done < keys) world.run_until(world.now() + 1s);
  report.add("sharding", name + ", written in", cpu_seconds() - start, "s");
  if (before > 0) report.at_most("sharding", name + ", memory", resident_mib() - before, "MiB", 512);

  std::vector<NodeId> all;
  for (std::size_t i = 0; i < 9; ++i) all.push_back(node_id(i));
  const double moving = cpu_seconds();
  world.apply(command::Tell{world.find("map"), Value::of(sharding::UseShards{all})});
  const auto balancer = [&] { return world.role(world.find("map")).as<sharding::Balancer>(); };
  do world.run_until(world.now() + 1s);
  while (!balancer()->settled());
  const auto ninth = static_cast<double>(world.role(node_id(8)).as<sharding::Shard>()->keys());
  report.add("sharding", "a ninth shard gets, of all keys", 100 * ninth / keys, "%");
  report.add("sharding", "in", cpu_seconds() - moving, "s");
  if (before > 0)
    report.at_most("sharding", name + ", memory after a ninth shard has joined", resident_mib() - before, "MiB", 512);
  report.exactly("sharding", "claims broken", static_cast<double>(world.violations().size()), "", 0);
}

}  // namespace netsplit::bench
