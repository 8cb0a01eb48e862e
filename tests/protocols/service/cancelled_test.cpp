// Attempts that are given up because another one was answered: whoever counts attempts has to hear of their end.
#include <fmt/format.h>

#include <algorithm>

#include "core/protocols/service/claims.h"
#include "tests/protocols/service/lab.h"

namespace netsplit::service::cancelled_test {
namespace {

/// Two servers that take 50 ms, and a client that asks the second one after 10 ms.
std::string hedging(const char* config) {
  return fmt::format(
      R"({{"name": "c", "role": "service.client", "config": {{"servers": ["s1", "s2"], "rate": 50, "timeout": "500ms",
        "patience": "1s", "hedge_after": "10ms", {}}}}},
      {{"name": "s1..s2", "role": "service", "config": {{"steps": [{{"do": "wait", "time": "50ms"}}]}}}})",
      config);
}
constexpr const char* kBreaker = R"("breaker_errors": 0.5, "breaker_calls": 10, "breaker_open": "1s")";
constexpr const char* kBothAway = R"("network": {"default": {"latency": "1ms"}}, "faults": [
    {"at": "2s", "do": "crash", "node": ["s1", "s2"], "for": "3s"}])";

const Balancer& balancer(const World& world) { return client(world, "c").caller.balancer; }

TEST_CASE("a circuit breaker over hedged calls closes when the other side is back") {
  for (const int probes : {1, 2, 3, 5}) {
    INFO(probes << " probes");
    const World world = run(
        hedging(fmt::format(R"({}, "breaker_probes": {}, "stop": "12s")", kBreaker, probes).c_str()), 15s, kBothAway);
    const Client& c = client(world, "c");
    CHECK(c.caller.breaker.opened >= 1);
    CHECK(c.caller.breaker.state == Breaker::State::closed);
    // Nobody is answered from 2 s to 5 s, and for little more than a second after that, of 12 s with 50 requests each.
    CHECK(c.ok > 50 * 6);
    CHECK(c.in_a_row > 50 * 4);
  }
}

TEST_CASE("the same circuit breaker in a service, between people and two servers that restart") {
  const World world = run(
      R"({"name": "people", "role": "service.client", "config": {"servers": ["shop"], "rate": 50, "stop": "20s"}},
      {"name": "shop", "role": "service", "config": {"concurrency": 100, "steps": [{"do": "call", "to": ["s1", "s2"],
        "timeout": "500ms", "hedge_after": "10ms", "breaker_errors": 0.5, "breaker_calls": 10, "breaker_open": "1s"}]}},
      {"name": "s1..s2", "role": "service", "config": {"concurrency": 100, "steps": [{"do": "wait", "time": "50ms"}]}})",
      21s, kBothAway);
  CHECK(client(world, "people").in_a_row > 50 * 13);
}

TEST_CASE("a hedge that the circuit breaker refuses leaves the first attempt alone") {
  // After a second of silence one attempt is let through: it has no place for a hedge, and is answered.
  const World world = run(
      hedging(R"("breaker_errors": 0.5, "breaker_calls": 2, "breaker_open": "1s", "breaker_probes": 1, "stop": "8s")"),
      9s, kBothAway);
  const Client& c = client(world, "c");
  CHECK(c.caller.refused_locally > 0);
  CHECK(c.caller.breaker.state == Breaker::State::closed);
  CHECK(c.in_a_row > 50);
}

TEST_CASE("a probe that is given up gives its place back, but not to a later opening") {
  CallPolicy p;
  p.breaker_errors = Ratio::percent(50);
  p.breaker_calls = 2;
  p.breaker_open = 1s;
  p.breaker_probes = 2;
  Breaker b;
  CHECK(b.admit(p, 0s));
  CHECK(b.probe() == 0);
  b.cancelled(b.probe());  // says nothing while it is closed
  CHECK((b.last.empty() && b.failures == 0));
  for (int i = 0; i < 2; ++i) b.report(p, true, 0s);
  REQUIRE(b.state == Breaker::State::open);
  CHECK(b.admit(p, 1s));
  const std::uint32_t first = b.probe();
  CHECK(b.admit(p, 1s));
  CHECK_FALSE(b.admit(p, 1s));
  b.cancelled(first);
  CHECK(b.admit(p, 1s));
  CHECK(b.report(p, true, 1s));
  CHECK(b.admit(p, 2s));
  CHECK(b.admit(p, 2s));
  b.cancelled(first);
  CHECK_FALSE(b.admit(p, 2s));
}

TEST_CASE("a server that only ever loses the race is neither well nor ill") {
  // s1 answers after two seconds with a failure, s2 at once: no attempt at s1 is waited for.
  const auto failing = [](const char* hedge_after) {
    const World world = run(
        fmt::format(
            R"({{"name": "c", "role": "service.client", "config": {{"servers": ["s1", "s2"], "rate": 20, "stop": "9s",
          "eject_after": 3, "timeout": "300ms", "patience": "10s", "hedge_after": "{}"}}}},
        {{"name": "s1", "role": "service", "config": {{"steps": [{{"do": "wait", "time": "2s"}}]}}}},
        {{"name": "s2", "role": "service", "config": {{"steps": [{{"do": "wait", "time": "10ms"}}]}}}})",
            hedge_after),
        10s);
    const Balancer::Server& slow = balancer(world).servers[0];
    CHECK(slow.answered == 0);
    CHECK(slow.outstanding == 0);
    return slow.failed;
  };
  CHECK(failing("50ms") == 0);
  const std::uint64_t alone = failing("0s");  // the third puts it out for half a minute, when others are under way
  CHECK((alone >= 3 && alone < 10));
}

TEST_CASE("failures in a row count on when an attempt between them is given up") {
  BalancePolicy p;
  p.eject_after = 2;
  const std::array<NodeId, 2> nodes{node_id(1), node_id(2)};
  Balancer b;
  b.meet(p, nodes);
  for (int i = 0; i < 3; ++i) b.called(nodes[0]);
  b.ended(p, nodes[0], true, 1s);
  b.cancelled(nodes[0]);
  CHECK(b.servers[0].outstanding == 1);
  CHECK(b.servers[0].ejected_until == 0s);
  b.ended(p, nodes[0], true, 1s);
  CHECK(b.servers[0].ejected_until == 31s);
  CHECK(b.servers[0].answered == 0);
}

TEST_CASE("nobody has calls under way when all have ended, for every way of balancing") {
  for (const char* balance :
       {"round_robin", "random", "weighted", "least_outstanding", "two_choices", "ring_hash", "maglev"}) {
    INFO(balance);
    const World world =
        run(hedging(fmt::format(R"("balance": "{}", "attempts": 3, "stop": "8s")", balance).c_str()), 12s, kBothAway);
    CHECK(client(world, "c").caller.hedges > 300);
    for (const Balancer::Server& s : balancer(world).servers) CHECK(s.outstanding == 0);
  }
}

TEST_CASE("hedges are paid for out of the retry budget, and a call goes on alone when it is used up") {
  const World world = run(hedging(R"("retry_budget": 0.1, "stop": "20s")"), 22s);
  const Client& c = client(world, "c");
  CHECK(c.ok == c.begun);
  // Ten are there at the start, and one more for ten calls.
  CHECK((c.caller.hedges >= c.begun / 10 && c.caller.hedges <= 10 + c.begun / 10));
  CHECK(world.violations().empty());
}

}  // namespace
}  // namespace netsplit::service::cancelled_test
