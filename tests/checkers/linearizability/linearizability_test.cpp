#include "core/checkers/linearizability/linearizability.h"

#include <fmt/format.h>

#include <array>
#include <catch2/catch_test_macros.hpp>
#include <string>

#include "core/checkers/history/list_text.h"
#include "core/checkers/transactions/transaction_model.h"
#include "tests/checkers/random_history.h"
#include "tests/checkers/told.h"
#include "tests/checkers/transactions/plain_isolation.h"
#include "tests/checkers/transactions/small_transactions.h"
#include "tests/thorough.h"

namespace netsplit::linearizability_test {
using namespace netsplit::checkers;

TEST_CASE("what nobody did is linearizable") { CHECK(Told().linearizable("register")); }

TEST_CASE("a read after a write sees it") {
  CHECK(Told().at_once(0, Verb::write, "1").at_once(1, Verb::read, "", "1").linearizable("register"));
  CHECK_FALSE(Told().at_once(0, Verb::write, "1").at_once(1, Verb::read, "").linearizable("register"));
}

TEST_CASE("a read beside a write may see it or not, but nothing else") {
  const auto may_see = [](std::string_view seen) {
    Told t;
    t.at_once(0, Verb::write, "1").ask(0, Verb::write, "2").at_once(1, Verb::read, "", seen).answer(0);
    return t.linearizable("register");
  };
  CHECK(may_see("1"));
  CHECK(may_see("2"));
  CHECK_FALSE(may_see("3"));
}

TEST_CASE("once a read has seen the new value, no later read sees the old one") {
  Told t;
  t.at_once(0, Verb::write, "1").ask(0, Verb::write, "2");
  t.at_once(1, Verb::read, "", "2").at_once(2, Verb::read, "", "1").answer(0);
  CHECK_FALSE(t.linearizable("register"));
}

TEST_CASE("a write without an answer may happen late, or never") {
  Told t;
  t.at_once(0, Verb::write, "1").ask(1, Verb::write, "2");
  t.at_once(0, Verb::read, "", "1").at_once(0, Verb::read, "", "1");
  CHECK(t.linearizable("register"));
  t.at_once(0, Verb::read, "", "2");
  CHECK(t.linearizable("register"));
  t.at_once(0, Verb::read, "", "1");
  CHECK_FALSE(t.linearizable("register"));
}

TEST_CASE("a compare and set that failed has seen another value") {
  Told t;
  t.at_once(0, Verb::write, "1");
  t.ask(1, Verb::compare_and_set, "3", "2").answer(1, "", Said::no);
  CHECK(t.linearizable("cas_register"));
  t.ask(1, Verb::compare_and_set, "3", "1").answer(1, "", Said::no);
  CHECK_FALSE(t.linearizable("cas_register"));
}

TEST_CASE("objects are apart from one another") {
  Told t;
  t.of("x").at_once(0, Verb::write, "1").of("y").at_once(0, Verb::read, "");
  CHECK(t.linearizable("kv"));
  t.of("y").at_once(0, Verb::read, "", "1");
  const Linearizability l = t.check("kv");
  REQUIRE(l.answer == Answer::broken);
  CHECK(l.objects == 2);
  CHECK(t.history().atoms.text(l.witness->stuck.object) == "y");
}

TEST_CASE("a witness is the few operations that matter, whatever stands around them") {
  Told t;
  for (int i = 0; i < 50; ++i) {
    t.ask(3, Verb::write, "a" + std::to_string(i)).at_once(4, Verb::read, "", "a" + std::to_string(i)).answer(3);
  }
  t.at_once(0, Verb::write, "old").at_once(1, Verb::write, "new").at_once(2, Verb::read, "", "old");
  for (int i = 0; i < 50; ++i) t.at_once(3, Verb::write, "b" + std::to_string(i));
  const Linearizability l = t.check("register");
  REQUIRE(l.answer == Answer::broken);
  const Witness& w = *l.witness;
  REQUIRE(w.calls.size() == 3);
  CHECK(tell(w.calls[0], t.history().atoms) == "write old to x");
  CHECK(tell(w.calls[1], t.history().atoms) == "write new to x");
  CHECK(tell(w.calls[2], t.history().atoms) == "read x: old");
  CHECK(w.stuck.origin == w.calls[2].origin);
  CHECK(w.state == "new");
  CHECK(w.order.size() == 102);
}

TEST_CASE("a witness is broken by itself, and without any one of its operations it is not") {
  std::size_t found = 0;
  for (std::uint64_t seed = 0; seed < thorough<std::uint64_t>(2'000, 200); ++seed) {
    const History h = random_history({.model = "kv", .processes = 4, .calls = 12, .values = 3, .wrong_in = 6}, seed);
    const Linearizability l = check_linearizability(h, *find_model("kv"));
    if (l.answer != Answer::broken) continue;
    ++found;
    std::vector<Call> believed;
    const auto only = [&](std::size_t without) {
      History part;
      for (std::size_t i = 1; i < h.atoms.size(); ++i) part.atoms.of(h.atoms.text(static_cast<Atom>(i)));
      for (Call c : h.calls) {
        bool believe = false;
        for (std::size_t i = 0; i < l.witness->calls.size(); ++i)
          believe |= i != without && l.witness->calls[i].invoked == c.invoked;
        if (!believe) c.answered = kNever;
        part.calls.push_back(c);
      }
      return check_linearizability(part, *find_model("kv")).answer;
    };
    REQUIRE(only(l.witness->calls.size()) == Answer::broken);
    for (std::size_t i = 0; i < l.witness->calls.size(); ++i) REQUIRE(only(i) == Answer::holds);
  }
  CHECK(found > 20);
}

TEST_CASE("a budget that does not suffice is said, and nothing is claimed") {
  Told t;
  for (std::uint32_t p = 0; p < 12; ++p) t.ask(p, Verb::write, "v" + std::to_string(p));
  for (std::uint32_t p = 0; p < 12; ++p) t.answer(p);
  for (std::uint32_t p = 0; p < 12; ++p) t.ask(p, Verb::read);
  for (std::uint32_t p = 0; p < 12; ++p) t.answer(p, "v" + std::to_string(p));
  const Linearizability little = t.check("register", {.steps = 100});
  CHECK(little.answer == Answer::unknown);
  CHECK(little.undecided == 1);
  CHECK(t.check("register").answer == Answer::broken);
}

TEST_CASE("slices come to the same answer as one go") {
  for (std::uint64_t seed = 0; seed < 200; ++seed) {
    const History h = random_history({.model = "kv", .processes = 5, .calls = 30, .values = 4, .wrong_in = 40}, seed);
    LinearizabilityCheck slow(h, *find_model("kv"));
    while (!slow.advance(7)) {}
    const Linearizability whole = check_linearizability(h, *find_model("kv"));
    REQUIRE(slow.result().answer == whole.answer);
    REQUIRE(slow.result().explored == whole.explored);
  }
}

TEST_CASE("the answer comes first, then a good witness, and then one that is no longer") {
  std::size_t in_two_rounds = 0;
  for (std::uint64_t seed = 0; seed < 12; ++seed) {
    const History h =
        random_history({.model = "cas_register", .processes = 5, .calls = 60, .values = 5, .wrong_in = 40}, seed);
    const ModelEntry& model = *find_model("cas_register");
    LinearizabilityCheck check(h, model);
    while (check.searching()) check.advance(1'000'000);
    REQUIRE(check.result().answer != Answer::unknown);
    if (check.result().answer == Answer::holds) continue;
    bool smallest = false;
    while (!check.result().witness) smallest = check.advance(1'000'000);
    in_two_rounds += !smallest;
    const std::size_t good = check.result().witness->calls.size();
    while (!check.advance(1'000'000)) {}
    CHECK(check.result().witness->calls.size() <= good);
  }
  CHECK(in_two_rounds > 0);
}

TEST_CASE("on small histories every model's checker agrees with trying all orders") {
  for (const ModelEntry& model : models()) {
    if (model.name == "bank") continue;  // how it began isn't known; below
    if (model.name == "etcd") continue;  // asked in words of its own; etcd_model_test.cpp
    std::size_t broken = 0;
    const auto tries = thorough<std::uint64_t>(100'000, 3'000);
    for (std::uint64_t seed = 0; seed < tries; ++seed) {
      RandomHistory how{.model = model.name};
      how.processes = 2 + seed % 3;
      how.calls = 3 + seed % 4;
      how.values = 1 + seed % 3;
      how.unknown_in = 2 + seed % 5;
      how.wrong_in = seed % 2 == 0 ? 4 : 0;
      const History h = random_history(how, seed);
      const bool truth = orders_exist(model.name, h.calls, h.atoms, {}, 0);
      INFO(model.name << ", seed " << seed);
      REQUIRE((check_linearizability(h, model).answer == Answer::holds) == truth);
      broken += truth ? 0 : 1;
      if (how.wrong_in == 0) REQUIRE(truth);
    }
    INFO(model.name << ": " << broken << " of " << tries << " broken");
    CHECK(broken > tries / 20);
  }
}

TEST_CASE("a set that only grows is judged by its whole reads as by trying all orders") {
  std::size_t broken = 0;
  const auto tries = thorough<std::uint64_t>(20'000, 1'000);
  for (std::uint64_t seed = 0; seed < tries; ++seed) {
    // Of counters it is known who adds what and when; the reads are then given sets.
    History h = random_history(
        {.model = "counter", .processes = 2 + seed % 4, .calls = 4 + seed % 4, .unknown_in = 2 + seed % 5}, seed);
    Rng rng{seed};
    std::vector<std::string> added;
    for (Call& c : h.calls)
      if (c.verb == Verb::add) c.value = h.atoms.of(added.emplace_back(std::to_string(added.size())));
    for (Call& c : h.calls) {
      if (c.verb != Verb::read || !c.known()) continue;
      // Mostly what was added first, since that may be right.
      std::vector<std::string> seen(added.begin(),
                                    added.begin() + static_cast<std::ptrdiff_t>(rng.below(added.size() + 1)));
      if (!seen.empty() && rng.below(4) == 0)
        seen.erase(seen.begin() + static_cast<std::ptrdiff_t>(rng.below(seen.size())));
      c.result = h.atoms.of(list_text(seen));
    }
    const bool truth = orders_exist("set", h.calls, h.atoms, {}, 0);
    INFO("seed " << seed);
    const Linearizability l = check_linearizability(h, *find_model("set"));
    REQUIRE((l.answer == Answer::holds) == truth);
    REQUIRE(guess_model(h) != nullptr);
    if (truth) continue;
    ++broken;
    // Up to the answer that no order explains there is one, and with it there is none.
    REQUIRE(orders_exist("set", as_of(h.calls, l.witness->stuck.answered), h.atoms, {}, 0));
    REQUIRE_FALSE(orders_exist("set", as_of(h.calls, l.witness->stuck.answered + 1), h.atoms, {}, 0));
    REQUIRE_FALSE(orders_exist("set", l.witness->calls, h.atoms, {}, 0));
  }
  CHECK(broken > tries / 5);
  CHECK(broken < tries * 4 / 5);
}

TEST_CASE("thousands of elements and timeouts do not keep a set from being judged") {
  Told t;
  std::string all;
  for (int i = 0; i < 3'000; ++i) {
    const std::string element = std::to_string(i);
    t.ask(static_cast<std::uint32_t>(i), Verb::add, element);
    if (i % 3 != 0) t.answer(static_cast<std::uint32_t>(i));
    if (i % 6 != 0) all += (all.empty() ? "" : " ") + element;
  }
  t.at_once(4'000, Verb::read, "", "[" + all + "]");
  CHECK(t.check("set").answer == Answer::holds);
  t.at_once(4'000, Verb::read, "", "[" + all.substr(all.find(' ') + 1) + "]");
  const Linearizability l = t.check("set");
  REQUIRE(l.answer == Answer::broken);
  CHECK(l.witness->calls.size() == 2);
}

TEST_CASE("transactions whose values repeat are judged as by trying all serial orders") {
  std::size_t broken = 0;
  const auto tries = thorough<std::uint64_t>(100'000, 3'000);
  for (std::uint64_t seed = 0; seed < tries; ++seed) {
    TransactionHistory h = SmallTransactions(seed % 2 == 0, seed % 3 == 0, seed).run();
    const std::array<Atom, 2> values{h.atoms.of("odd"), h.atoms.of("even")};
    for (Transaction& t : h.transactions)
      for (TransactionStep& step : t.steps) {
        if (step.value != kNothing) step.value = values[step.value % 2];
        for (Atom& item : step.list) item = values[item % 2];
      }
    const History calls = as_calls(h);
    const bool truth = PlainIsolation(h).holds(Isolation::serializable, Keeps::time);
    INFO("seed " << seed);
    REQUIRE((check_linearizability(calls, *guess_model(calls)).answer == Answer::holds) == truth);
    broken += truth ? 0 : 1;
  }
  CHECK(broken > tries / 20);
  CHECK(broken < tries * 19 / 20);
}

TEST_CASE("transfers without an answer are used where a read asks for them, as if all orders were tried") {
  std::size_t broken = 0;
  const auto tries = thorough<std::uint64_t>(50'000, 1'000);
  for (std::uint64_t seed = 0; seed < tries; ++seed) {
    History h = random_history({.model = "counter", .processes = 4, .calls = 7, .unknown_in = 2}, seed);
    Rng rng{seed};
    std::array<long, 3> balances{9, 9, 9};
    std::array<long, 3> before = balances;
    for (Call& c : h.calls) {
      const std::size_t from = rng.below(3);
      const std::size_t to = (from + 1 + rng.below(2)) % 3;
      if (c.verb == Verb::add) {
        c.verb = Verb::transfer;
        c.value = h.atoms.of(fmt::format("[{} {} 1]", from, to));
        if (rng.below(3) == 0) continue;
        before = balances;
        --balances[from];
        ++balances[to];
      } else if (c.known()) {
        const auto& seen = rng.below(3) == 0 ? before : balances;
        c.result = h.atoms.of(fmt::format("{{0 {} 1 {} 2 {}}}", seen[0], seen[1], seen[2]));
      }
    }
    const bool truth = orders_exist("bank", h.calls, h.atoms, {}, 0);
    INFO("seed " << seed);
    REQUIRE((check_linearizability(h, *find_model("bank")).answer == Answer::holds) == truth);
    broken += truth ? 0 : 1;
  }
  CHECK(broken > tries / 50);
  CHECK(broken < tries * 19 / 20);
}

TEST_CASE("money in a bank is neither made nor lost, and each read shows one moment") {
  const auto judged = [](std::string_view second, std::string_view third) {
    Told t;
    t.at_once(0, Verb::read, "", "{a 10 b 0}").at_once(0, Verb::transfer, "[a b 4]").ask(1, Verb::transfer, "[a b 1]");
    t.at_once(0, Verb::read, "", second).at_once(0, Verb::read, "", third);
    return t.check("bank").answer;
  };
  CHECK(judged("{a 6 b 4}", "{a 5 b 5}") == Answer::holds);
  CHECK(judged("{a 5 b 5}", "{a 5 b 5}") == Answer::holds);
  CHECK(judged("{a 5 b 5}", "{a 6 b 4}") == Answer::broken);
  CHECK(judged("{a 10 b 0}", "{a 6 b 4}") == Answer::broken);   // stale
  CHECK(judged("{a 6 b 0}", "{a 6 b 4}") == Answer::broken);    // half of a transfer
  CHECK(judged("{a 11 b -1}", "{a 6 b 4}") == Answer::broken);  // overdrawn
  CHECK(judged("{a 6}", "{a 6 b 4}") == Answer::broken);
  CHECK(judged("{a 6 b 4 c 0}", "{a 6 b 4}") == Answer::broken);
}

}  // namespace netsplit::linearizability_test
