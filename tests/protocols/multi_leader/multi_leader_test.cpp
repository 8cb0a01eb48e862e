// A store with several leaders: what each topology survives, and what each way to resolve a conflict loses.
#include "core/protocols/clocks/time_user.h"
#include "core/protocols/kv/kv_client.h"
#include "core/protocols/multi_leader/claims.h"
#include "tests/protocols/clocks/lab.h"

namespace netsplit::multi_leader::server_test {
namespace {

using clocks::breaks;
using clocks::lab;
using clocks::role;

/// anna writes at l1, ben at l2 shortly after, before l2 has heard of it; then carl reads at l3.
World conflict(const std::string& config, const std::string& hers = "tea", const std::string& his = "cake") {
  const std::string nodes = fmt::format(
      R"({{"name": "l1..l3", "role": "multi_leader.server", "config": {{{}}}}},
         {{"name": "anna", "role": "time.user", "config": {{"carries_clock": false, "steps": [{{"wait": "100ms", "key": "k", "value": "{}", "to": "l1"}}]}}}},
         {{"name": "ben", "role": "time.user", "config": {{"carries_clock": false, "steps": [{{"wait": "110ms", "key": "k", "value": "{}", "to": "l2"}}]}}}},
         {{"name": "carl", "role": "time.user", "config": {{"carries_clock": false, "steps": [{{"wait": "2s", "do": "get", "key": "k", "to": "l3"}}]}}}})",
      config, hers, his);
  return lab(nodes, R"("default": {"latency": "50ms"})", 3s);
}
std::string read_by_carl(const World& world) { return role<clocks::TimeUser>(world, "carl").read; }

TEST_CASE("each way to resolve a conflict gives all readers the same, in every topology") {
  for (const char* topology : {"all_to_all", "ring", "star"}) {
    INFO(topology);
    const auto run = [&](const char* resolve, const char* hers = "tea", const char* his = "cake") {
      return conflict(fmt::format(R"("topology": "{}", "resolve": "{}")", topology, resolve), hers, his);
    };
    const World last = run("last_writer_wins");
    CHECK(read_by_carl(last) == "cake");
    CHECK(breaks(last, kNoUnseenWriteLost));
    CHECK_FALSE(breaks(last, kNoReplacementUndone));
    const World both = run("siblings");
    CHECK(read_by_carl(both) == "tea | cake");
    CHECK(both.violations().empty());
    CHECK(read_by_carl(run("union", "tea, milk", "milk, cake")) == "cake, milk, tea");
    CHECK(read_by_carl(run("highest", "100", "99")) == "100");
    for (const char* leader : {"l1", "l2", "l3"}) {
      CHECK(role<Server>(both, leader).disk.values == role<Server>(both, "l1").disk.values);
      CHECK(role<Server>(both, leader).settled(both.find(leader)));
    }
  }
}

TEST_CASE("one who is down stops a ring and, as the hub, a star, but no leaders that tell all others") {
  const auto reaches_l3 = [](const char* topology, const char* down) {
    const std::string nodes = fmt::format(
        R"({{"name": "l1..l4", "role": "multi_leader.server", "config": {{"topology": "{}"}}}},
           {{"name": "anna", "role": "time.user", "config": {{"carries_clock": false, "steps": [{{"wait": "1s", "key": "k", "value": "v", "to": "l2"}}]}}}})",
        topology);
    const World world = lab(nodes, R"("default": {"latency": "10ms"})", 5s,
                            fmt::format(R"({{"at": "500ms", "do": "crash", "node": "{}"}})", down));
    return role<Server>(world, "l3").disk.values.find("k") != nullptr;
  };
  CHECK(reaches_l3("all_to_all", "l1"));
  CHECK(reaches_l3("all_to_all", "l4"));
  CHECK_FALSE(reaches_l3("star", "l1"));
  CHECK(reaches_l3("star", "l4"));
  CHECK(reaches_l3("ring", "l1"));  // l2 tells l3
  const auto reaches_l1 = [](const char* down) {
    const World world = lab(
        R"({"name": "l1..l4", "role": "multi_leader.server", "config": {"topology": "ring"}},
           {"name": "anna", "role": "time.user", "config": {"carries_clock": false, "steps": [{"wait": "1s", "key": "k", "value": "v", "to": "l2"}]}})",
        R"("default": {"latency": "10ms"})", 5s,
        fmt::format(R"({{"at": "500ms", "do": "crash", "node": "{}"}})", down));
    return role<Server>(world, "l1").disk.values.find("k") != nullptr;
  };
  CHECK_FALSE(reaches_l1("l3"));
}

TEST_CASE("a client gets an answer when its write is on the disk, and operations do what they do in any store") {
  const World world = lab(
      R"({"name": "l1", "role": "multi_leader.server", "disk": {"sync": "20ms"}},
         {"name": "c", "role": "kv.client", "config": {"reads": 0.3, "appends": 0.3, "compare_and_sets": 0.1, "deletes": 0.1, "keys": 3, "stop": "2s"}})",
      R"("default": {"latency": "1ms"})", 3s);
  const auto& client = role<kv::Client>(world, "c");
  CHECK(client.ok > 30);
  CHECK(client.ok == client.invoked);
  CHECK(client.latency_sum / static_cast<std::int64_t>(client.ok) > 12ms);
}

TEST_CASE("of two writes that a leader takes at the same moment the second one stays") {
  const World world = lab(
      R"({"name": "l1", "role": "multi_leader.server"},
         {"name": "c", "role": "kv.client", "config": {"clients": 5, "keys": 1, "reads": 0, "deletes": 0.5, "think_time": "10ms", "stop": "1s"}})",
      R"("default": {"latency": "1ms"})", 2s);
  CHECK(role<kv::Client>(world, "c").ok > 300);
  CHECK(world.violations().empty());
}

}  // namespace
}  // namespace netsplit::multi_leader::server_test
