#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>
#include <string>

#include "core/checkers/transactions/transactions.h"
#include "core/formats/read_history.h"
#include "tests/checkers/transactions/plain_isolation.h"
#include "tests/checkers/transactions/random_transactions.h"
#include "tests/checkers/transactions/small_transactions.h"
#include "tests/thorough.h"

// Every level, held to its definition on small histories, and on shapes that databases have shown.
namespace netsplit::transaction_levels_test {
using namespace netsplit::checkers;

namespace {

std::string told(const TransactionHistory& h) {
  std::string text;
  for (const Transaction& t : h.transactions)
    text += "\n  process " + std::to_string(t.process) + ", " + std::to_string(t.invoked) + " to " +
            (t.answered == kNever ? "never" : std::to_string(t.answered)) + ", end " +
            std::to_string(static_cast<int>(t.end)) + ": " + tell(t, h.atoms);
  return text;
}

/// How many answers there were of each kind.
struct Answers {
  std::size_t holds = 0;
  std::size_t broken = 0;
  std::size_t unknown = 0;
};

void compare(const TransactionHistory& h, bool may_be_unknown, Answers& answers) {
  const TransactionVerdict verdict = check_transactions(h);
  PlainIsolation plain(h);
  for (int level = 0; level < kIsolations; ++level)
    for (int keeps = 0; keeps < kKeeps; ++keeps) {
      const Answer answer = verdict.of(Isolation(level), Keeps(keeps)).answer;
      const bool holds = plain.holds(Isolation(level), Keeps(keeps));
      answers.holds += answer == Answer::holds ? 1 : 0;
      answers.broken += answer == Answer::broken ? 1 : 0;
      answers.unknown += answer == Answer::unknown ? 1 : 0;
      if (answer == Answer::unknown && may_be_unknown) continue;
      if (answer == (holds ? Answer::holds : Answer::broken)) continue;
      FAIL(name_of(Isolation(level)) << ", keeps " << keeps << ": by its definition it is "
                                     << (holds ? "kept" : "broken") << told(h));
    }
}

Answers compare_all(const SmallHistory& how) {
  Answers answers;
  AllWays ways;
  do compare(small_history(how, ways), false, answers);
  while (ways.advance());
  return answers;
}

Answers compare_some(const SmallHistory& how, std::uint64_t histories) {
  Answers answers;
  for (std::uint64_t seed = 0; seed < histories; ++seed) {
    SomeWay ways{Rng{seed}};
    compare(small_history(how, ways), how.lists && how.values > 0, answers);
  }
  return answers;
}

/// Answers alone, a transaction a line: "0: w x 1, r y 2" of process 0; "r x nil" saw nothing.
TransactionVerdict judge(std::string_view text) {
  std::string edn;
  for (std::size_t from = 0; from < text.size();) {
    const std::string line(text.substr(from, text.find('\n', from) - from));
    from += line.size() + 1;
    const auto colon = line.find(':');
    edn += "{:type :ok :f :txn :process " + line.substr(0, colon) + " :value [[:";
    for (const char c : line.substr(colon + 2)) edn += c == ',' ? "] [:" : std::string(1, c);
    edn += "]]}\n";
  }
  for (auto at = edn.find("[: "); at != std::string::npos; at = edn.find("[: ")) edn.replace(at, 3, "[:");
  const auto read = read_history(edn);
  REQUIRE(std::holds_alternative<ReadHistory>(read));
  return check_transactions(std::get<TransactionHistory>(std::get<ReadHistory>(read).history));
}

std::string answers(const TransactionVerdict& verdict, Keeps keeps) {
  std::string text;
  for (const Isolation level : {Isolation::read_committed, Isolation::snapshot_isolation, Isolation::serializable}) {
    const Answer answer = verdict.of(level, keeps).answer;
    text += answer == Answer::holds ? "holds " : answer == Answer::broken ? "broken " : "unknown ";
  }
  text.pop_back();
  return text;
}

}  // namespace

TEST_CASE("all histories of two small transactions have each level if and only if its definition says so") {
  for (const bool lists : {false, true})
    for (const bool in_turn : {false, true}) {
      const Answers found = compare_all({.lists = lists, .in_turn = in_turn});
      CHECK(found.holds > 20'000);
      CHECK(found.broken > 4'000);
      CHECK(found.unknown == 0);
    }
}

TEST_CASE(
    "all histories of three transactions with two steps each have each level if and only if its definition says so") {
  long_pass_only("it is the same everywhere, and the small ones are tried there");
  const Answers found = compare_all({.transactions = 3, .ends = 1, .always_as_many = true});
  CHECK(found.holds > 100'000);
  CHECK(found.broken > 100'000);
}

TEST_CASE("larger histories have each level if and only if its definition says so") {
  const auto histories = thorough<std::uint64_t>(4'000, 100);
  for (const bool lists : {false, true}) {
    const Answers found = compare_some({.lists = lists, .transactions = 4, .steps = 3, .in_turn = true}, histories);
    CHECK(found.broken > histories);
    CHECK(found.unknown == 0);
  }
}

TEST_CASE("values that are written more than once leave a choice, and no wrong answer") {
  const auto histories = thorough<std::uint64_t>(5'000, 100);
  const Answers registers = compare_some({.transactions = 4, .steps = 3, .values = 2, .in_turn = true}, histories);
  CHECK(registers.broken > histories);
  CHECK(registers.unknown == 0);
  compare_some({.transactions = 4, .steps = 3, .erases = true, .values = 2, .in_turn = true}, histories);
  const Answers lists = compare_some({.lists = true, .transactions = 3, .steps = 3, .values = 2}, histories);
  CHECK(lists.broken > histories);
  CHECK(lists.unknown > histories);
}

TEST_CASE("write skew over registers has no serial order, though nobody read what was written last") {
  const auto verdict = judge("0: w a 10, w b 20\n1: r a 10, w b 21\n2: r b 20, w a 11");
  CHECK(answers(verdict, Keeps::nothing) == "holds holds broken");
  REQUIRE(verdict.anomalies.size() == 1);
  CHECK(verdict.anomalies[0].anomaly == Anomaly::write_skew);
  CHECK(verdict.anomalies[0].why == "T2 read a before T3 wrote 11; T3 read b before T2 wrote 21");
}

TEST_CASE("write skew among transactions that read one key and write another is found, as PostgreSQL has shown it") {
  const auto verdict =
      judge("0: w x 0, w y 0, w z 0\n1: w x 1, r y 0\n2: w z 1, r x 1\n3: w y 1, r x 0\n4: r z 1, r y 1");
  CHECK(answers(verdict, Keeps::nothing) == "holds holds broken");
}

TEST_CASE("two writes that each would have to come first break snapshot isolation, as YugabyteDB has shown it") {
  const auto verdict = judge("0: r a nil, w b 1, w c 1\n1: r b nil, w a 1, w c 2");
  CHECK(answers(verdict, Keeps::nothing) == "holds broken broken");
  REQUIRE(verdict.anomalies.size() == 2);
  const AnomalyFound& found = verdict.anomalies[1];
  CHECK(found.anomaly == Anomaly::no_order);
  CHECK(found.weakest == Isolation::snapshot_isolation);
  CHECK(found.transactions == std::vector<std::uint32_t>{0, 1});
  CHECK(found.why ==
        "T1 and T2 both wrote c. If T1 was first: T2 read b before T1 wrote 1; T2 wrote 2 to c over what T1 wrote. "
        "If T2 was first: T1 read a before T2 wrote 1; T1 wrote 1 to c over what T2 wrote.");
}

TEST_CASE("the same is found where a list's last elements were never read") {
  const auto verdict = judge("0: r a [], append b 1, append c 1\n1: r b [], append a 1, append c 2");
  CHECK(answers(verdict, Keeps::nothing) == "holds broken broken");
}

TEST_CASE("one of thousands of pairs of a reader and a later writer is found") {
  std::string text;
  for (int i = 0; i < 70; ++i)
    text += fmt::format("{}: r x []\n{}: append x {}{}\n", i, 100 + i, i, i == 35 ? ", append y 1" : "");
  CHECK(answers(judge(text + "200: r y [1]"), Keeps::nothing) == "holds holds holds");
  CHECK(answers(judge(text + "200: r y [1], r x []"), Keeps::nothing) == "holds broken broken");
}

TEST_CASE("a process that forgets what it saw breaks snapshot isolation of sessions, as Dgraph has shown it") {
  const auto verdict = judge("0: w x 1\n1: r x 1, w x 2\n2: r x 2\n2: r x 1");
  CHECK(answers(verdict, Keeps::nothing) == "holds holds holds");
  CHECK(answers(verdict, Keeps::processes) == "holds broken broken");
}

TEST_CASE("transactions of no known process are in no process's order") {
  TransactionHistory h;
  const Atom x = h.atoms.of("x");
  const Atom one = h.atoms.of("1");
  for (const Atom seen : {one, kNothing}) {
    Transaction& t = h.transactions.emplace_back();
    t.process = Transaction::kNoProcess;
    t.end = Transaction::End::committed;
    t.steps.push_back({.kind = TransactionStep::Kind::read, .key = x, .value = seen});
  }
  h.transactions.push_back(h.transactions[0]);
  h.transactions[2].steps[0].kind = TransactionStep::Kind::write;
  h.timed = false;
  CHECK(answers(check_transactions(h), Keeps::processes) == "holds holds holds");
  h.processes.emplace_back("0");
  for (Transaction& t : h.transactions) t.process = 0;
  CHECK(answers(check_transactions(h), Keeps::processes) == "broken broken broken");
}

TEST_CASE("what a budget does not suffice for is unknown, and says what is open") {
  const auto history = serial_transactions({.lists = false, .transactions = 500, .processes = 50, .keys = 4}, 3);
  CHECK(check_transactions(history).holds(Isolation::serializable, true));
  const auto verdict = check_transactions(history, {.steps = 10, .bytes = 1 << 20});
  CHECK(verdict.anomalies.empty());
  const LevelAnswer& answer = verdict.of(Isolation::serializable, Keeps::time);
  CHECK(answer.answer == Answer::unknown);
  CHECK(answer.open.find("the budget was used up with ") == 0);
  CHECK(answer.open.find(" choices left in the order of what was written to k") != std::string::npos);
  CHECK(verdict.holds(Isolation::read_committed, true));
}

TEST_CASE("a search that is stopped before it has looked at every key proves nothing") {
  const auto history = serial_transactions({.lists = false, .transactions = 500, .processes = 50, .keys = 4}, 3);
  CHECK(check_transactions(history, {.bytes = 0}).of(Isolation::serializable, Keeps::time).answer == Answer::unknown);
}

TEST_CASE("a value that was appended twice leaves it open whose was read") {
  const auto verdict = judge("0: w y 1\n1: r y 1");
  CHECK(answers(verdict, Keeps::nothing) == "holds holds holds");
  TransactionHistory h;
  const Atom x = h.atoms.of("x");
  for (int i = 0; i < 2; ++i) {
    Transaction& t = h.transactions.emplace_back();
    t.end = Transaction::End::committed;
    t.process = Transaction::kNoProcess;
    t.steps.push_back({.kind = TransactionStep::Kind::append, .key = x, .value = h.atoms.of("1")});
  }
  h.timed = false;
  const auto twice = check_transactions(h);
  CHECK(answers(twice, Keeps::nothing) == "unknown unknown unknown");
  CHECK(twice.of(Isolation::serializable, Keeps::nothing).open ==
        "1 was appended to x more than once, so a read does not say whose it saw");
}

}  // namespace netsplit::transaction_levels_test
