#include "core/checkers/linearizability/containers.h"

#include <catch2/catch_test_macros.hpp>
#include <string>

#include "core/checkers/linearizability/linearizability.h"
#include "tests/checkers/random_history.h"
#include "tests/checkers/told.h"
#include "tests/thorough.h"

namespace netsplit::containers_test {
using namespace netsplit::checkers;

/// Two processes put values in, two at a time, and one takes them all out again.
History filled_and_drained(bool stack, int values) {
  Told t;
  const Verb put = stack ? Verb::push : Verb::enqueue;
  const Verb take = stack ? Verb::pop : Verb::dequeue;
  for (int v = 0; v < values; v += 2)
    t.ask(0, put, std::to_string(v)).ask(1, put, std::to_string(v + 1)).answer(0).answer(1);
  for (int i = 0; i < values; i += 2) {
    // Of the two that were put in together the later one comes out first.
    const int v = stack ? values - 2 - i : i;
    t.at_once(0, take, "", std::to_string(v + 1)).at_once(0, take, "", std::to_string(v));
  }
  return std::move(t).take();
}

TEST_CASE("queues and stacks of distinct values are decided as trying all orders decides them") {
  for (const char* name : {"queue", "stack"}) {
    const auto decide = *name == 'q' ? decide_queue : decide_stack;
    std::size_t broken = 0;
    std::size_t open = 0;
    const auto tries = thorough<std::uint64_t>(30'000, 3'000);
    for (std::uint64_t seed = 0; seed < tries; ++seed) {
      RandomHistory how{.model = name, .values = 1'000};
      how.processes = 2 + seed % 4;
      how.calls = 4 + seed % 6;
      how.unknown_in = seed % 3 == 0 ? 4 : 1'000;
      how.wrong_in = seed % 2 == 0 ? 4 : 0;
      const History h = random_history(how, seed);
      const Decision d = decide(h.calls);
      INFO(name << ", seed " << seed);
      if (d.answer == Answer::unknown) {
        ++open;
        continue;
      }
      REQUIRE((d.answer == Answer::holds) == orders_exist(name, h.calls, h.atoms, {}, 0));
      if (d.answer == Answer::holds) continue;
      ++broken;
      REQUIRE_FALSE(orders_exist(name, d.core, h.atoms, {}, 0));
    }
    CHECK(broken > tries / 20);
    CHECK(open < tries / 50);
  }
}

TEST_CASE("a long queue that is filled and then drained needs no search") {
  for (const bool stack : {false, true}) {
    History h = filled_and_drained(stack, 4'000);
    const ModelEntry& model = *find_model(stack ? "stack" : "queue");
    const Linearizability right = check_linearizability(h, model);
    CHECK(right.answer == Answer::holds);
    CHECK(right.explored < 10);
    // Two that come out in the wrong order.
    std::swap(h.calls[6'000].result, h.calls[6'002].result);
    const Linearizability wrong = check_linearizability(h, model);
    REQUIRE(wrong.answer == Answer::broken);
    CHECK(wrong.witness->calls.size() == (stack ? 3 : 2));
  }
}

TEST_CASE("a queue is not empty while something surely lies in it") {
  Told t;
  t.ask(0, Verb::dequeue).at_once(1, Verb::enqueue, "a").answer(0);
  CHECK(t.linearizable("queue"));
  t.ask(0, Verb::dequeue).at_once(1, Verb::dequeue, "", "a").at_once(1, Verb::enqueue, "b").answer(0);
  CHECK(t.linearizable("queue"));
  t.at_once(0, Verb::dequeue, "");
  CHECK_FALSE(t.linearizable("queue"));
}

TEST_CASE("what a search keeps in mind is bounded, whatever its model keeps") {
  // The same value again and again: only a search can tell.
  Told t;
  for (std::uint32_t p = 0; p < 40; ++p) t.ask(p, Verb::enqueue, std::to_string(p % 20));
  for (std::uint32_t p = 0; p < 40; ++p) t.answer(p);
  for (int i = 0; i < 20; ++i) t.at_once(0, Verb::dequeue, "", std::to_string(i));
  for (int i = 0; i < 20; ++i) t.at_once(0, Verb::dequeue, "", "0");
  const Linearizability l = t.check("queue", {.bytes = 8u << 20});
  CHECK(l.answer == Answer::unknown);
  CHECK(l.undecided == 1);
}

}  // namespace netsplit::containers_test
