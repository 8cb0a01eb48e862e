#include "core/checkers/transactions/transaction_replay.h"

#include <catch2/catch_test_macros.hpp>
#include <string>

#include "tests/checkers/transactions/small_transactions.h"
#include "tests/thorough.h"

namespace netsplit::transaction_replay_test {
namespace {

using namespace checkers;

/// Values of different keys become different values.
TransactionHistory with_distinct_values(TransactionHistory h) {
  for (Transaction& t : h.transactions)
    for (TransactionStep& step : t.steps) {
      const auto rename = [&](Atom& value) {
        if (value != kNothing) value = h.atoms.of(std::to_string(step.key) + "/" + std::to_string(value));
      };
      rename(step.value);
      for (Atom& value : step.list) rename(value);
    }
  return h;
}

struct Counts {
  std::size_t replayed = 0, holds = 0, broken = 0;
};

void compare(const TransactionHistory& history, Counts& counts) {
  const TransactionVerdict verdict = check_transactions(history);
  for (int level = 0; level < kIsolations; ++level)
    for (const Keeps keeps : {Keeps::nothing, Keeps::time}) {
      const Answer answer = verdict.of(Isolation(level), keeps).answer;
      ++(answer == Answer::holds ? counts.holds : counts.broken);
      if (!replays(history, Isolation(level), keeps)) continue;
      ++counts.replayed;
      if (answer == Answer::holds) continue;
      std::string told;
      for (const Transaction& t : history.transactions) told += tell(t, history.atoms) + "\n";
      FAIL(name_of(Isolation(level)) << (keeps == Keeps::time ? ", strictly\n" : "\n") << told);
    }
}

}  // namespace

TEST_CASE("a history that can be replayed has the level, and most that have it can", "[isolation]") {
  for (const bool lists : {false, true})
    for (std::size_t transactions = 2; transactions <= 5; ++transactions) {
      Counts counts;
      for (std::uint64_t seed = 1; seed <= thorough<std::uint64_t>(2'000, 100); ++seed) {
        SomeWay way{Rng{seed}};
        const SmallHistory how{.lists = lists,
                               .transactions = transactions,
                               .steps = 1 + static_cast<std::size_t>(seed % 4),
                               .ends = seed % 3 == 0 ? 3u : 1u,
                               .in_turn = seed % 5 < 3};
        compare(with_distinct_values(small_history(how, way)), counts);
      }
      CHECK(counts.replayed * 2 > counts.holds);
      CHECK(counts.broken * 20 > counts.holds);
    }
}

}  // namespace netsplit::transaction_replay_test
