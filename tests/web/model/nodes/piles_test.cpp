#include "web/model/nodes/piles.h"

#include <catch2/catch_test_macros.hpp>
#include <string>

#include "core/protocols/cdn/edge.h"
#include "core/protocols/raft/server.h"
#include "tests/web/views/scene/running_system.h"
#include "web/model/nodes/gauges.h"

namespace netsplit::piles_test {
namespace {

constexpr Duration kSecond = std::chrono::seconds{1};

/// A system, and what waits in it at any moment.
struct Watched {
  RunningSystem system;
  Piles piles;

  explicit Watched(const std::string& text) : system(text.c_str()) {}
  const World& world() const { return system.timeline->world(); }
  NodeId node(std::string_view name) const { return system.node(name); }
  void seek(Time at) {
    system.timeline->seek(at);
    piles.follow(world());
  }
  void act(Command command) {
    system.timeline->act(std::move(command));
    piles.follow(world());
  }
  const Pile& at(std::string_view name) const { return piles.of(node(name)); }
  std::uint64_t all() const {
    std::uint64_t sum = 0;
    for (std::size_t i = 0; i < world().nodes(); ++i) sum += piles.of(node_id(i)).size();
    return sum;
  }
  template <class R>
  const R& role(std::string_view name) const {
    return *world().role(node(name)).as<R>();
  }
};

/// Five servers whose leader is s1 from 2 s on, and loses all others at 5 s. Two hundred clients begin at 6 s.
std::string raft(const std::string& servers, const std::string& clients) {
  return R"({"version": 1, "seed": 3, "until": "60s",
    "nodes": [{"name": "s1..s5", "role": "raft.server", "config": {)" +
         servers + R"(}},
              {"name": "people", "role": "kv.client",
               "config": {"servers": "s1", "clients": 200, "reads": 0, "start": "6s", )" +
         clients + R"(}}],
    "network": {"default": {"latency": "5ms"}},
    "faults": [{"at": "2s", "do": "tell", "node": "s1", "request": {"transfer_leadership": {"to": "s1"}}},
               {"at": "5s", "do": "crash", "node": "s2"}, {"at": "5s", "do": "crash", "node": "s3"},
               {"at": "5s", "do": "crash", "node": "s4"}, {"at": "5s", "do": "crash", "node": "s5"}]})";
}

}  // namespace

TEST_CASE("Writes that wait for a majority are a pile at the leader") {
  Watched run(raft(R"("check_quorum": false)", R"("timeout": "30s")"));
  run.seek(4 * kSecond);
  CHECK(run.all() == 0);
  run.seek(8 * kSecond);
  REQUIRE(run.role<raft::Server>("s1").core.is_leader());
  const Pile pile = run.at("s1");
  CHECK(pile == Pile{.first = 200});
  CHECK(pile.size() == run.role<raft::Server>("s1").waiting.size());
  CHECK(run.all() == 200);
  run.seek(20 * kSecond);
  run.seek(4 * kSecond);
  CHECK(run.all() == 0);
  run.seek(8 * kSecond);
  CHECK(run.at("s1") == pile);
}

TEST_CASE("Of a write that is sent again only the last copy is waited for") {
  Watched run(raft(R"("check_quorum": false)", R"("timeout": "1s", "retries": 2)"));
  run.seek(ms(6500));
  CHECK(run.at("s1") == Pile{.first = 200});
  run.seek(ms(7500));
  CHECK(run.at("s1") == Pile{.again = 200, .left = 200});
  run.seek(ms(8500));
  CHECK(run.at("s1") == Pile{.again = 200, .left = 400});
  CHECK(waiting_words(run.at("s1"), {}) == "600 requests are here, 200 retried, 400 abandoned by their callers");
  // They give up, and ask for something else.
  run.seek(ms(9500));
  CHECK(run.at("s1") == Pile{.first = 200, .left = 600});
}

TEST_CASE("Where nobody leads, requests that are turned away wait with their clients") {
  Watched run(raft("", R"("timeout": "1s", "retries": 1000, "backoff": "900ms")"));
  run.seek(7 * kSecond);
  REQUIRE_FALSE(run.role<raft::Server>("s1").core.is_leader());
  CHECK(run.at("s1").size() == 0);
  CHECK(run.at("people").again > 190);
  run.act(command::Crash{run.node("s1"), false});
  run.seek(12 * kSecond);
  CHECK(run.at("people") == Pile{.again = 200});
}

TEST_CASE("Readers wait at an edge whose origin is dead") {
  Watched run(R"({"version": 1, "seed": 1, "until": "60s",
    "nodes": [{"name": "shop", "role": "cdn.origin", "config": {"keys": 5, "max_age": "20s"}},
              {"name": "edge", "role": "cdn.edge", "config": {"parent": "shop", "fetch_timeout": "3s"}},
              {"name": "people", "role": "cdn.reader",
               "config": {"servers": "edge", "rate": 50, "keys": 5, "timeout": "2s"}}],
    "network": {"default": {"latency": "5ms"}},
    "faults": [{"at": "15s", "do": "crash", "node": "shop"}]})");
  run.seek(14 * kSecond);
  CHECK(run.all() == 0);
  run.seek(ms(28750));
  const Pile pile = run.at("edge");
  const std::uint64_t waiting = run.role<cdn::Edge>("edge").fetches.waiting;
  CHECK(waiting > 50);
  CHECK(pile.size() == waiting);
  // They wait for two seconds, and the edge for three.
  CHECK(pile.left > 0);
  CHECK(pile.first > pile.left);
  CHECK(run.at("shop").size() == 0);
  run.seek(14 * kSecond);
  CHECK(run.all() == 0);
  run.seek(ms(28750));
  CHECK(run.at("edge") == pile);
}

TEST_CASE("Whoever wants a lock waits at its server while somebody else has it") {
  Watched run(R"({"version": 1, "seed": 1, "until": "60s",
    "nodes": [{"name": "lock", "role": "lock.server", "config": {"lease": "20s", "lock_delay": "5s"}},
              {"name": "page", "role": "lock.store"},
              {"name": "anna", "role": "lock.client", "config": {"lock": "lock", "store": "page", "thinking": "1s"}},
              {"name": "ben1..ben4", "role": "lock.client", "config": {"lock": "lock", "store": "page", "start": "3s"}}],
    "network": {"default": {"latency": "5ms"}},
    "faults": [{"at": "2500ms", "do": "pause", "node": "anna", "for": "50s"}]})");
  run.seek(ms(2400));
  CHECK(run.all() == 0);
  // They ask again and again, and wait all the time.
  for (int i = 0; i < 30; ++i) {
    run.seek(4 * kSecond + i * ms(7));
    CHECK(run.at("lock") == Pile{.first = 4});
  }
  // The lease is over, and nobody gets the lock for five seconds.
  run.seek(25 * kSecond);
  CHECK(run.at("lock") == Pile{.first = 4});
  run.seek(ms(2400));
  CHECK(run.all() == 0);
  run.seek(4 * kSecond);
  CHECK(run.at("lock") == Pile{.first = 4});
}

TEST_CASE("Orders wait at the shop for a bank that is down") {
  Watched run(R"({"version": 1, "seed": 1, "until": "60s",
    "nodes": [{"name": "shop", "role": "payment.shop",
               "config": {"design": "saga_orchestrated", "provider": "bank", "mailer": "bank", "attempts": 1000}},
              {"name": "bank", "role": "payment.provider"},
              {"name": "people1..people8", "role": "payment.customer",
               "config": {"servers": "shop", "patience": "5s", "start": "3s"}}],
    "network": {"default": {"latency": "5ms"}},
    "faults": [{"at": "2s", "do": "crash", "node": "bank"}]})");
  run.seek(2 * kSecond);
  CHECK(run.all() == 0);
  run.seek(7 * kSecond);
  CHECK(run.at("shop") == Pile{.first = 8});
  // They have gone away, and ordered something else.
  run.seek(12 * kSecond);
  CHECK(run.at("shop") == Pile{.first = 8, .left = 8});
}

TEST_CASE("All stores show what waits for servers that are gone") {
  struct Store {
    const char* nodes;
    const char* asked;
  };
  for (const Store& store : {
           Store{R"({"name": "s1..s3", "role": "abd.server", "config": {"timeout": "40s"}})", "s1"},
           Store{R"({"name": "s1..s3", "role": "dynamo.server",
                     "config": {"read_quorum": 2, "write_quorum": 2, "quorum": "strict", "timeout": "40s"}})",
                 "s1"},
           Store{R"({"name": "s1..s3", "role": "primary.server",
                     "config": {"replication": "synchronous", "confirmations": 1}})",
                 "s1"},
           Store{R"({"name": "s1..s3", "role": "chain.server"},
                    {"name": "master", "role": "chain.master", "config": {"watches": "s1..s3", "patience": "50s"}})",
                 "s1"},
       }) {
    INFO(store.nodes);
    Watched run(std::string(R"({"version": 1, "seed": 1, "until": "60s", "nodes": [)") + store.nodes + R"(,
      {"name": "people", "role": "kv.client",
       "config": {"servers": "s1", "clients": 20, "reads": 0, "start": "6s", "timeout": "40s"}}],
      "network": {"default": {"latency": "5ms"}},
      "faults": [{"at": "5s", "do": "crash", "node": "s2"}, {"at": "5s", "do": "crash", "node": "s3"}]})");
    run.seek(4 * kSecond);
    CHECK(run.all() == 0);
    run.seek(8 * kSecond);
    CHECK(run.at(store.asked) == Pile{.first = 20});
    CHECK(run.all() == 20);
  }
}

TEST_CASE("The number on the stage is told as it is made up") {
  CHECK(waiting_words({}, {}).empty());
  CHECK(waiting_words({.first = 1}, {}) == "1 request is here");
  CHECK(waiting_words({}, {.waiting = 4}) == "4 tasks wait for its CPU");
  CHECK(waiting_words({.first = 13, .again = 8}, {.waiting = 4}) ==
        "25 wait here: 21 requests, 8 retried, and 4 tasks for its CPU");
}

}  // namespace netsplit::piles_test
