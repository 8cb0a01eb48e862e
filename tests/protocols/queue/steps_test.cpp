// Consumers whose work is steps: the way from a request through a queue to a store, and what its failures come to.
#include <fmt/format.h>

#include "core/checkers/linearizability/store_watch.h"
#include "core/protocols/queue/broker.h"
#include "core/protocols/queue/consumer.h"
#include "core/protocols/queue/deliveries.h"
#include "core/protocols/raft/server.h"
#include "core/scenario/run.h"
#include "tests/protocols/service/lab.h"

namespace netsplit::queue::steps_test {
namespace {

using service::run;

/// People ask an API, which publishes a job for each request; two workers do the steps.
std::string shop(const std::string& people, const std::string& broker, const std::string& steps,
                 const std::string& worker = R"("workers": 4)", const std::string& others = {}) {
  return fmt::format(
      R"({{"name": "people", "role": "service.client", "config": {{"servers": ["api"], {}}}}},
      {{"name": "api", "role": "service", "config": {{"steps": [{{"do": "publish", "to": "jobs", "with_key": true, "attempts": 5}}]}}}},
      {{"name": "jobs", "role": "queue.broker", "disk": {{"sync": "1ms"}}, "config": {{{}}}}},
      {{"name": "w1..w2", "role": "queue.consumer", "config": {{"servers": "jobs", "steps": [{}], {}}}}}{})",
      people, broker, steps, worker, others);
}
constexpr const char* kStore =
    R"(, {"name": "s1..s3", "role": "raft.server", "disk": {"sync": "1ms"}, "config": {"election_timeout_min": "150ms", "election_timeout_max": "300ms"}})";
constexpr const char* kCalm = R"("network": {"default": {"latency": "1ms"}})";

const Broker& jobs(const World& world) { return *world.role(world.find("jobs")).as<Broker>(); }
const Consumer& worker(const World& world, const char* name) { return *world.role(world.find(name)).as<Consumer>(); }
std::uint64_t done(const World& world) { return worker(world, "w1").processed + worker(world, "w2").processed; }
std::uint64_t failed(const World& world) { return worker(world, "w1").failed + worker(world, "w2").failed; }

TEST_CASE("what people ask an API for lies in the store under their key, by way of a queue and workers") {
  const World world =
      run(shop(R"("rate": 50, "most": 100, "keys": 5, "start": "1s")", "",
               R"({"time": "1ms"}, {"do": "write", "to": ["s1..s3"], "attempts": 10})", R"("workers": 4)", kStore),
          6s, kCalm);
  CHECK(service::client(world, "people").ok == 100);
  CHECK(done(world) == 100);
  CHECK(jobs(world).kept == 0);
  CHECK(world.violations().empty());
  const kv::Map& map = world.role(world.find("s1")).as<raft::Server>()->store.map;
  CHECK(map.size() == 5);
  for (const char* key : {"k0", "k1", "k2", "k3", "k4"}) CHECK(map.find(key));
}

TEST_CASE("without the key of a request each message is about something of its own, or about its group") {
  const auto keys = [](const char* groups) {
    const World world = run(
        fmt::format(
            R"({{"name": "p", "role": "queue.producer", "config": {{"rate": 50, "messages": 30, "start": "1s" {}}}}}, {{"name": "jobs", "role": "queue.broker"}},
        {{"name": "w1..w2", "role": "queue.consumer", "config": {{"steps": [{{"do": "write", "to": ["s1..s3"], "attempts": 10}}]}}}} {})",
            groups, kStore),
        6s, kCalm);
    CHECK(done(world) == 30);
    return world.role(world.find("s1")).as<raft::Server>()->store.map.size();
  };
  CHECK(keys("") == 30);
  CHECK(keys(R"(, "groups": 3)") == 3);
}

TEST_CASE("what workers saw of a store whose leader crashes is linearizable, and every job gets done") {
  const std::string nodes = shop(
      R"("rate": 80, "stop": "12s", "keys": 3, "start": "1s")", R"("visibility": "10s")",
      R"({"do": "read", "to": ["s1..s3"], "attempts": 50, "timeout": "200ms"}, {"do": "write", "to": ["s1..s3"], "attempts": 50, "timeout": "200ms"})",
      R"("workers": 8)", kStore);
  const std::string rest =
      R"("network": {"default": {"latency": {"uniform": ["1ms", "3ms"]}, "loss": 0.01}}, "faults": [
      {"at": "3s", "do": "crash", "node": "s1", "for": "2s"}, {"at": "6s", "do": "crash", "node": "s2", "for": "2s"},
      {"at": "9s", "do": "crash", "node": "s3", "for": "2s"}])";
  const auto loaded =
      load_scenario(R"({"version": 1, "until": "40s", "nodes": [)" + nodes + "], " + rest + "}", "test");
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
  checkers::StoreWatch store;
  ScenarioRun outcome(std::get<Scenario>(loaded), {}, 40s, &store);
  while (!outcome.advance(1'000'000)) {}
  while (store.advance(1'000'000, true)) {}
  CHECK(store.operations() > 1000);
  CHECK(store.answer() == checkers::Answer::holds);
  const World world = run(nodes, 40s, rest);
  CHECK(jobs(world).published > 800);
  CHECK(jobs(world).kept == 0);
  CHECK_FALSE(service::breaks(world, kNoMessageLost.name));
}

TEST_CASE("while a store has no majority the queue grows, people notice nothing, and the rest is done afterwards") {
  const std::string nodes =
      shop(R"("rate": 100, "stop": "10s", "start": "1s")", "",
           R"({"do": "write", "to": ["s1..s3"], "attempts": 100, "timeout": "200ms"})", R"("workers": 4)", kStore);
  const std::string rest =
      R"("network": {"default": {"latency": "1ms"}}, "faults": [{"at": "3s", "do": "crash", "node": ["s1", "s2"], "for": "5s"}])";
  const World during = run(nodes, 8s, rest);
  CHECK(jobs(during).kept > 450);
  const World after = run(nodes, 20s, rest);
  CHECK(service::client(after, "people").ok == service::client(after, "people").begun);
  CHECK(jobs(after).kept == 0);
  CHECK(done(after) == service::client(after, "people").begun);
}

TEST_CASE("a step that fails is a failure of the work, with what the settings say of one") {
  // Each job fails for as long as nobody answers, up to 4 s.
  const auto at_the_end = [](const char* settings, const char* broker) {
    return run(
        shop(R"("rate": 10, "most": 10)", broker, R"({"do": "call", "to": "mill", "timeout": "100ms"})", settings,
             R"(, {"name": "mill", "role": "service"})"),
        20s,
        R"("network": {"default": {"latency": "1ms"}}, "faults": [{"at": "0s", "do": "crash", "node": "mill", "for": "4s"}])");
  };
  const World back = at_the_end(R"("workers": 1)", R"("visibility": "8s")");
  CHECK(done(back) == 10);
  CHECK(failed(back) > 50);  // given back at once, and tried again

  const World silent = at_the_end(R"("workers": 1, "on_failure": "say_nothing")", R"("visibility": "8s")");
  CHECK(done(silent) == 10);
  CHECK(failed(silent) == 10);  // each comes into sight again after 8 s, when somebody answers

  const World dies = at_the_end(R"("workers": 1, "on_failure": "die", "recovery": "1s")", R"("visibility": "2s")");
  CHECK(done(dies) == 10);
  CHECK((failed(dies) >= 4 && failed(dies) <= 10));

  const World buried = at_the_end(R"("workers": 1)", R"("max_receives": 3)");
  CHECK(done(buried) == 0);
  CHECK(failed(buried) == 30);
  CHECK(jobs(buried).disk.dead.size() == 10);

  const World early = at_the_end(R"("workers": 1, "acknowledge": "before")", "");
  CHECK(done(early) == 0);
  CHECK(jobs(early).kept == 0);
  CHECK(service::breaks(early, kNoMessageLost.name));
}

TEST_CASE("steps of a worker go side by side, by chance, without one that may fail, and on the CPU") {
  const auto took = [](const char* steps) {
    const World world =
        run(shop(R"("rate": 1000, "most": 1, "start": "1s")", "", steps, R"("workers": 1)",
                 R"(, {"name": "mill", "role": "service", "config": {"steps": [{"do": "wait", "time": "20ms"}]}},
          {"name": "broken", "role": "service", "config": {"errors": 1}}, {"name": "more", "role": "queue.broker"})"),
            5s, kCalm);
    CHECK(done(world) == 1);
    return std::pair(worker(world, "w1").doing.flow.jobs.size(),
                     world.role(world.find("more")).as<Broker>()->published);
  };
  CHECK(
      took(
          R"({"do": "call", "to": "mill"}, {"time": "10ms", "together": true}, {"do": "call", "to": "broken", "optional": true})")
          .second == 0);
  CHECK(took(R"({"do": "publish", "to": "more", "times": 3}, {"do": "call", "to": "broken", "chance": 0})").second ==
        3);
}

TEST_CASE("a worker that dies in the middle of steps forgets them, and what still comes for them harms nobody") {
  const std::string nodes = shop(
      R"("rate": 60, "stop": "8s")", R"("visibility": "1s")",
      R"({"time": {"uniform": ["1ms", "30ms"]}}, {"do": "call", "to": "mill", "timeout": "40ms", "attempts": 2}, {"do": "wait", "time": "5ms"})",
      R"("workers": 5, "on_failure": "die", "recovery": "50ms")",
      R"(, {"name": "mill", "role": "service", "config": {"errors": 0.05, "steps": [{"time": {"exponential": {"mean": "8ms"}}}]}})");
  const std::string rest = R"("network": {"default": {"latency": "1ms", "loss": 0.02}}, "faults": [
      {"at": "3s", "do": "crash", "node": "w1", "for": "300ms"}])";
  const World world = service::copied_halfway(nodes, rest, 2900ms, 40s);
  CHECK(failed(world) > 5);
  CHECK(jobs(world).published > 400);
  CHECK(jobs(world).kept == 0);
  CHECK_FALSE(service::breaks(world, kNoMessageLost.name));
}

}  // namespace
}  // namespace netsplit::queue::steps_test
