// Registers kept by majorities: what reads and writes cost, what is left with a minority, what they can't do; and in random runs they
// behave like one copy, and each broken one is caught.
#include "core/protocols/abd/claims.h"
#include "core/protocols/abd/server.h"
#include "core/protocols/catalog.h"
#include "core/protocols/kv/kv_client.h"
#include "tests/protocols/abd/random_runs.h"
#include "tests/protocols/clocks/lab.h"
#include "tests/protocols/judged.h"
#include "tests/thorough.h"

namespace netsplit::abd::abd_test {
namespace {

/// Five servers and a client, a message 5 ms long, a disk that takes 1 ms.
World run(const std::string& client, const std::string& faults = {}, const std::string& config = {}) {
  return clocks::lab(R"({"name": "s1..s5", "role": "abd.server", "disk": {"sync": "1ms"}, "config": {)" + config +
                         R"(}},
         {"name": "c", "role": "kv.client", "config": {"servers": "s1", "keys": 1, "think_time": "20ms", )" +
                         client + "}}",
                     R"("default": {"latency": "5ms"})", 3s, faults);
}
const kv::Client& client(const World& world) { return clocks::role<kv::Client>(world, "c"); }

TEST_CASE("a write takes two rounds, and a read one where a majority agrees", "[abd]") {
  // To the server and back, and there and back from it to the others; the second time with their disks.
  const auto mean = [](const World& world) {
    return client(world).latency_sum / static_cast<std::int64_t>(client(world).ok);
  };
  CHECK(mean(run(R"("reads": 0)")) == 31ms);
  CHECK(mean(run(R"("reads": 1)")) == 20ms);
  const World always = run(R"("reads": 0.5)", "", R"("write_back": "always")");
  CHECK(mean(always) >= 30ms);
  CHECK(clocks::role<Server>(always, "s1").written_back > 10);
  CHECK(always.violations().empty());
}

TEST_CASE("two of five may be gone, and three not", "[abd]") {
  const World two = run(R"("reads": 0.5)", R"({"at": "1s", "do": "crash", "node": "s4..s5"})");
  CHECK(client(two).ok > 50);
  CHECK(client(two).failed + client(two).unknown == 0);
  const World three =
      run(R"("reads": 0.5, "retries": 0, "timeout": "1500ms")", R"({"at": "1s", "do": "crash", "node": "s3..s5"})");
  CHECK(client(three).failed + client(three).unknown > 0);
  CHECK(clocks::role<Server>(three, "s1").without_majority > 0);
  CHECK(three.violations().empty());
}

TEST_CASE("a server finds each write that it remembers and no other, also after a restart", "[abd]") {
  const World world =
      run(R"("reads": 0, "clients": 50)",
          R"({"at": "2s", "do": "crash", "node": "s2"}, {"at": "2.1s", "do": "restart", "node": "s2"})");
  for (const char* name : {"s2", "s3"}) {
    const Server& server = clocks::role<Server>(world, name);
    CHECK(server.forgotten.value > 0);
    CHECK(server.writers.value.size() == server.disk.writes.size());
    for (std::uint32_t place = 0; place < server.disk.writes.size(); ++place)
      REQUIRE(server.writers.value.find(hash_of(server.disk.writes[place].writer)) == server.forgotten.value + place);
  }
}

TEST_CASE("what depends on the value that is there is denied", "[abd]") {
  for (const char* kind : {"appends", "compare_and_sets", "deletes"}) {
    INFO(kind);
    const World world = run(std::string(R"("reads": 0, ")") + kind + R"(": 1)");
    CHECK(client(world).ok == 0);
    CHECK(client(world).failed > 50);
  }
}

TEST_CASE("registers are linearizable in random runs", "[property][abd]") {
  for (std::uint64_t seed = 1; seed <= thorough(500u, 10u); ++seed) {
    INFO("seed " << seed);
    Rng rng = Rng::stream(seed, "abd");
    const Judged run = judged(random_run(rng, ""));
    for (const Violation& v : run.violations) {
      INFO(v.claim->name << ": " << v.why);
      CHECK(false);
    }
    CHECK(run.linearizable == checkers::Answer::holds);
  }
}

TEST_CASE("each mistake of a register's server is caught, and clients see new values, then old ones",
          "[property][abd]") {
  for (const MutationEntry& mutation : find_role("abd.server")->mutations) {
    INFO(mutation.name);
    bool caught = false;
    bool seen = false;
    for (std::uint64_t seed = 1; seed <= 200 && !(caught && seen); ++seed) {
      Rng rng = Rng::stream(seed, "abd");
      const Judged run = judged(random_run(rng, mutation.name));
      caught = caught || run.breaks(mutation.caught_by);
      seen = seen || run.linearizable == checkers::Answer::broken;
    }
    CHECK(caught);
    CHECK(seen);
  }
}

}  // namespace
}  // namespace netsplit::abd::abd_test
