// The client against a server that obeys orders: when it tries again and where, what its workloads do, and what their claims see.
#include "core/protocols/database/client.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <cstdlib>

#include "core/protocols/database/claims.h"
#include "core/scenario/run.h"
#include "tests/protocols/database/toy.h"
#include "tests/thorough.h"

namespace netsplit::database::client_test {
namespace {

struct Setup {
  std::string client;
  std::vector<Toy::Config> servers = {{}};
  std::string more = R"("network": {"default": {"latency": "1ms"}})";
  std::string nodes = {};
  std::string until = "3s";

  /// Toys take the place of the servers once it is loaded.
  std::string text() const {
    std::string all;
    for (std::size_t i = 1; i <= servers.size(); ++i)
      all += fmt::format(R"({{"name": "s{0}", "role": "postgres.server", "config": {{"members": "s{0}"}}}}, )", i);
    return fmt::format(R"({{"version": 1, "until": "{}", {}, "nodes": [{}
        {{"name": "c", "role": "database.client", "config": {{{}}}}}{}]}})",
                       until, more, all, client, nodes);
  }
};

struct Played {
  World world;
  std::vector<LevelVerdict> levels;
  std::size_t servers;
  std::uint64_t failed;
  std::uint64_t unknown;

  const Client& client() const { return *world.role(node_id(servers)).as<Client>(); }
  const Toy& toy(std::size_t i = 0) const { return *world.role(node_id(i)).as<Toy>(); }
  std::vector<Toy::Heard> heard(Verb verb, std::size_t server = 0) const {
    std::vector<Toy::Heard> all = toy(server).heard;
    std::erase_if(all, [&](const Toy::Heard& h) { return h.request.statement.verb != verb; });
    return all;
  }
  std::string statements() const {
    std::vector<std::string> all;
    for (const Toy::Heard& h : toy().heard) all.push_back(brief(h.request.statement));
    return fmt::to_string(fmt::join(all, "; "));
  }
};

Played play(const Setup& setup) {
  auto read = load_scenario(setup.text(), "client");
  if (const auto* error = std::get_if<InputError>(&read)) FAIL(error->line());
  auto& scenario = std::get<Scenario>(read);
  for (std::size_t i = 0; i < setup.servers.size(); ++i) scenario.spec.roles[i] = Role::of(Toy{setup.servers[i]});
  checkers::StoreWatch store;
  ScenarioRun run(scenario, {}, scenario.until, &store);
  while (!run.advance(1'000'000)) {}
  return {run.world(), judge_levels(scenario, store, run.world()), setup.servers.size(), run.operations(Outcome::fail),
          run.operations(Outcome::unknown)};
}

std::string refusal(const Setup& setup) {
  const auto read = load_scenario(setup.text(), "client");
  REQUIRE(std::holds_alternative<InputError>(read));
  return std::get<InputError>(read).line();
}

const std::string kOnce = R"("max_transactions": 1, "reads": 0, "server_choice": "in_order", "timeout": "100ms")";

std::string steps(std::string_view list, std::string_view more = {}) {
  return fmt::format(R"("workload": "steps", "max_transactions": 1, "steps": [{}]{})", list, more);
}

TEST_CASE("after a conflict a client waits longer each time, stays at its server and keeps its age", "[database]") {
  const Played run = play({kOnce + R"(, "retries": 6, "backoff": "20ms", "max_backoff": "200ms")",
                           {{true, Verb::read, Status::conflict}, {}}});
  const auto begins = run.heard(Verb::begin);
  REQUIRE(begins.size() == 7);
  CHECK(run.toy(1).heard.empty());
  CHECK(begins[0].request.mode.timestamp == Time{});
  for (std::size_t i = 1; i < begins.size(); ++i) {
    const Duration pause = begins[i].at - begins[i - 1].at - ms(4);
    const Duration longest = std::min<Duration>(ms(10 << i), ms(200));
    CHECK((pause >= longest / 2 && pause <= longest));
    CHECK(begins[i].request.mode.timestamp == begins[0].at);
  }
  CHECK((run.failed == 7 && run.client().retried == 6 && run.client().given_up == 1));
  CHECK(run.client().last_error == "as ordered");
}

TEST_CASE("a client tries another server when one is unavailable, takes no writes or is silent", "[database]") {
  for (const Status status : {Status::unavailable, Status::read_only, Status::ok}) {
    const Played run = play({kOnce, {{true, Verb::write, status}, {}}});
    CHECK(run.heard(Verb::write).size() == 1);
    CHECK(run.heard(Verb::abort).size() == (status == Status::ok ? 1 : 0));
    CHECK(run.heard(Verb::commit, 1).size() == 1);
    CHECK((run.client().committed == 1 && run.failed == 1 && run.unknown == 0));
  }
}

TEST_CASE("a client never repeats a transaction that was refused, or that may have committed", "[database]") {
  for (const Status status : {Status::refused, Status::unknown, Status::ok}) {
    const Played run = play({kOnce, {{true, Verb::commit, status}, {}}});
    CHECK(run.heard(Verb::begin).size() == 1);
    CHECK(run.toy(1).heard.empty());
    CHECK(run.unknown == (status == Status::refused ? 0 : 1));
    CHECK(run.unknown + run.failed == 1);
  }
}

TEST_CASE("connections are spread over the servers, and read-only transactions go to the readers", "[database]") {
  for (const char* pace : {R"("clients": 2)", R"("rate": 50)"}) {
    const Played run = play(
        {fmt::format(R"({}, "servers": "s1..s2", "readers": "s3", "staleness": "5s", "keys": 2)", pace), {{}, {}, {}}});
    for (std::size_t server = 0; server < 3; ++server) {
      const auto begins = run.heard(Verb::begin, server);
      CHECK(begins.size() > 15);
      CHECK(std::all_of(begins.begin(), begins.end(), [&](const Toy::Heard& h) {
        return h.request.mode.read_only == (server == 2) && h.request.mode.staleness == (server == 2 ? 5s : 0s);
      }));
    }
  }
}

TEST_CASE("a causality token is the timestamp of the latest commit", "[database]") {
  const Played run = play({R"("max_transactions": 2, "causality_token": true)"});
  CHECK(run.heard(Verb::begin).at(0).request.mode.after == Time{});
  CHECK(run.heard(Verb::begin).at(1).request.mode.after == run.heard(Verb::commit).at(0).at);
  CHECK(play({R"("max_transactions": 2)"}).heard(Verb::begin).at(1).request.mode.after == Time{});
}

TEST_CASE("a client believes an endpoint's address for its time to live", "[database]") {
  const Played run = play({R"("resolver": "dns", "name": "db", "reader_name": "ro", "keys": 2, "think_time": "20ms")",
                           {{}, {}, {}},
                           R"("network": {"default": {"latency": "1ms"}}, "faults": [
        {"at": "500ms", "do": "tell", "node": "dns", "request": {"set_record": {"name": "db", "nodes": "s2"}}}])",
                           R"(, {"name": "dns", "role": "dns.server", "config": {"ttl": "2s",
        "records": [{"name": "db", "nodes": "s1"}, {"name": "ro", "nodes": "s3"}]}})"});
  CHECK(run.heard(Verb::begin, 0).back().at > 1800ms);
  CHECK(run.heard(Verb::begin, 1).at(0).at > 2s);
  CHECK(run.heard(Verb::begin, 1).at(0).at < 2300ms);
  CHECK((run.heard(Verb::write, 2).empty() && !run.heard(Verb::commit, 2).empty()));
}

TEST_CASE("a client's own steps are sent as they are written", "[database]") {
  const Played run = play({steps(R"({"do": "read", "key": "x", "initial": 7}, {"do": "wait", "for": "50ms"},
      {"do": "write", "key": "y", "from": 1, "number": -2}, {"do": "append", "key": "z", "number": 1, "times": 2},
      {"do": "read_for_update", "key": "y"}, {"do": "add", "key": "x", "from": 5})")});
  CHECK(run.statements() ==
        "begin; read x; write 5 to y; append 1 to z; append 1 to z; read y for update; add 5 to x; commit");
  CHECK(run.client().writing.value() == ms(8 * 2 + 50));
  CHECK(run.client().committing.value() == ms(2));
  CHECK(number_read(run.client().last_read) == 5);

  const Played aborted = play({steps(R"({"do": "scan"}, {"do": "abort"})", R"(, "first_key": 99995)")});
  CHECK(aborted.statements() == "begin; scan k099995 to k1000040; abort");
  CHECK((aborted.failed == 1 && aborted.client().given_up == 0));
  CHECK(play({steps(R"({"do": "write", "spread": 4})", R"(, "keys": 1000, "key_choice": "hot", "hot_share": 1)")})
            .statements() == "begin; write 0 to k0000; write 0 to k0250; write 0 to k0500; write 0 to k0750; commit");
}

TEST_CASE("keys are chosen by Zipf's law", "[database]") {
  const Played run = play({R"("workload": "steps", "steps": [{"do": "read"}], "key_choice": "zipf", "keys": 1000000,
                              "rate": 5000)",
                           {{true, Verb::read, Status::refused}}});
  const auto reads = run.heard(Verb::read);
  const auto per_mille_below = [&](const char* key) {
    const auto below = [&](const Toy::Heard& h) { return h.request.statement.key < key; };
    return 1000 * std::count_if(reads.begin(), reads.end(), below) / as_number(reads.size());
  };
  // H(n) / H(1,000,000), of the harmonic numbers.
  CHECK(std::abs(per_mille_below("k000001") - 69) < 8);
  CHECK(std::abs(per_mille_below("k000003") - 127) < 10);
  CHECK(std::abs(per_mille_below("k001000") - 520) < 15);
  CHECK(std::abs(per_mille_below("k750000") - 980) < 5);
}

struct Rule {
  const char* options;
  const Label* claim;
};
constexpr Rule kRules[] = {
    {R"("workload": "transfers", "keys": 7, "audit_size": 3)", &kAuditsBalance},
    {R"("workload": "transfers", "keys": 4, "update": "add")", &kAuditsBalance},
    {R"("workload": "transfers", "keys": 4, "update": "read_for_update", "audit": "scan")", &kAuditsBalance},
    {R"("workload": "on_call", "keys": 5)", &kShiftCovered},
    {R"("workload": "cart", "keys": 2)", &kCartWithinLimit},
    {R"("workload": "orders", "keys": 3)", &kUniqueOrderNumbers},
    {R"("workload": "orders", "keys": 3, "update": "add")", &kUniqueOrderNumbers},
    {R"("workload": "lists", "keys": 3)", nullptr},
};

TEST_CASE("each workload breaks its own claim in a database that does not isolate", "[database]") {
  for (const Rule& rule : kRules) {
    INFO(rule.options);
    const Played run =
        play({fmt::format(R"({}, "clients": 5, "think_time": {{"uniform": ["0ms", "9ms"]}})", rule.options),
              {{false}},
              R"("network": {"default": {"latency": "2ms"}})",
              {},
              "1s"});
    REQUIRE(run.world.violations().size() == (rule.claim ? 1 : 0));
    if (rule.claim) CHECK(run.world.violations()[0].claim == rule.claim);
    std::vector<const Label*> made;
    for (const Monitor& monitor : run.world.monitors())
      if (monitor.claims()[0] == &kAuditsBalance) made = monitor.made();
    CHECK(made == (rule.claim ? std::vector{rule.claim} : std::vector<const Label*>{}));
  }
}

TEST_CASE("no claim breaks in a serializable database, whatever happens to messages and clients", "[database]") {
  for (const Rule& rule : kRules)
    for (int seed = 1; seed <= thorough(4, 1); ++seed) {
      INFO(rule.options << ", seed " << seed);
      const std::string options =
          fmt::format(R"({}, "clients": 3, "timeout": "15ms", "max_backoff": "30ms")", rule.options);
      const Played run = play(
          {options,
           {{}},
           fmt::format(
               R"("seed": {}, "expect": {{"eventually": [{{"claim": "Clients Commit", "from": "2s", "by": "3s"}}]}},
          "network": {{"default": {{"latency": {{"uniform": ["1ms", "8ms"]}}, "loss": 0.03, "duplicate": 0.1}}}},
          "faults": [{{"at": "700ms", "every": "500ms", "times": 3, "do": "crash", "node": "c", "for": "50ms"}},
                     {{"at": "300ms", "every": "400ms", "times": 4, "do": "pause", "node": "d", "for": "40ms"}}])",
               seed),
           fmt::format(R"(, {{"name": "d", "role": "database.client", "config": {{{}}}}})", options)});
      CHECK(run.world.violations().empty());
      CHECK(run.unknown > 0);
      REQUIRE(run.levels.size() == 1);
      INFO(run.levels[0].why);
      CHECK(run.levels[0].answer == checkers::Answer::holds);
    }
}

TEST_CASE("lists and carts are followed by fresh ones when they are full", "[database]") {
  const Played lists = play({R"("workload": "lists", "keys": 2, "clients": 2, "think_time": "1ms")"});
  CHECK(lists.toy().rows.size() > 10);
  for (const auto& [key, content] : lists.toy().rows) CHECK(content.size() < 45);
  const Played carts = play({R"("workload": "cart", "keys": 1, "reads": 0, "max_transactions": 9)"});
  std::string keys;
  for (const auto& [key, content] : carts.toy().rows) keys += key.substr(6, 1);
  CHECK(keys == "0001112");
}

TEST_CASE("order numbers are remembered as runs", "[database]") {
  WorkloadMonitor monitor;
  for (const std::int64_t number : {1, 5, 3, 2, 6, 4}) CHECK(monitor.take("a", number));
  CHECK((monitor.take("b", 7) && monitor.take("b", 3)));
  CHECK(monitor.taken.size() == 3);
  for (std::int64_t number = 1; number <= 6; ++number) CHECK_FALSE(monitor.take("a", number));
  CHECK(monitor.take("a", 7));
}

TEST_CASE("a client that commits nothing misses its aim", "[database]") {
  const Played run = play({{},
                           {{true, Verb::commit, Status::conflict}},
                           R"("expect": {"eventually": [{"claim": "Clients Commit", "by": "2s"}]})"});
  REQUIRE(run.world.violations().size() == 1);
  CHECK(run.world.violations()[0].claim == &kClientsCommit);
}

TEST_CASE("a client's settings that cannot work are refused at their place", "[database]") {
  const std::pair<std::string, const char*> wrong[] = {
      {steps(""), "steps: found none"},
      {R"("steps": [{"do": "read"}])", "workload: found \"transfers\""},
      {steps(R"({"do": "abort"}, {"do": "read"})"), "steps/0/do: "},
      {steps(R"({"do": "wait"})"), "steps/0/for: "},
      {steps(R"({"do": "scan", "key": "b", "end": "a"})"), "steps/0/end: "},
      {steps(R"({"do": "write", "from": 1})"), "steps/0/from: "},
      {steps(R"({"do": "wait", "for": "1s"}, {"do": "write", "from": 1})"), "steps/1/from: "},
      {steps(R"({"do": "read", "spread": 11})"), "steps/0/spread: "},
      {steps(R"({"do": "read", "spread": 10, "times": 101})"), "steps: found 1010 statements"},
      {R"("keys": 1)", "keys: "},
      {R"("name": "db")", "resolver: found nobody"},
      {R"("readers": "c")", "readers: found c"},
  };
  for (const auto& [options, told] : wrong) {
    const std::string line = refusal({options});
    INFO(line);
    CHECK(line.starts_with(std::string("/nodes/1/config/") + told));
  }
  CHECK(refusal({.nodes = R"(, {"name": "d", "role": "database.client", "config": {"keys": 5}})"})
            .starts_with("/nodes/2/config/key_prefix: found keys that c uses by other rules"));
}

}  // namespace
}  // namespace netsplit::database::client_test
