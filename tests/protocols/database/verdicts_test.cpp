// What the tools make of the transactions of real runs.
#include <fmt/format.h>

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <string>

#include "core/formats/formats.h"
#include "core/formats/read_history.h"
#include "core/scenario/loading/isolation.h"
#include "core/search/why/why.h"
#include "core/timeline/measure.h"
#include "tests/thorough.h"

namespace netsplit::verdicts_test {
namespace {

using checkers::Answer;

/// The client crashes now and then, so that some transactions have no Trace.
std::string text_of(std::string_view workload, std::string_view isolation, std::uint64_t seed,
                    std::string_view more = {}) {
  return fmt::format(R"({{"version": 1, "title": "Verdicts", "seed": {}, "until": "400ms", {}
    "nodes": [{{"name": "db", "role": "postgres.server",
                "config": {{"deadlock_timeout": "10ms", "idle_in_transaction_session_timeout": "20ms"}}}},
              {{"name": "c1..c2", "role": "database.client", "config": {{"servers": "db", "workload": "{}", "keys": 3,
                "clients": 3, "isolation": "{}", "think_time": "2ms"}}}}],
    "network": {{"default": {{"latency": {{"uniform": ["200us", "3ms"]}}}}}},
    "faults": [{{"at": "60ms", "do": "crash", "node": "c1", "for": "10ms"}}, {{"at": "200ms", "do": "crash", "node": "c2", "for": "10ms"}}]}})",
                     seed, more, workload, isolation);
}

Scenario loaded(const std::string& text) {
  auto scenario = load_scenario(text, "verdicts");
  if (const auto* error = std::get_if<InputError>(&scenario)) FAIL(error->line());
  return std::get<Scenario>(std::move(scenario));
}

constexpr std::array kWorkloads{"transfers", "on_call", "cart", "lists", "orders"};

Answer answer_read_back(checkers::TransactionHistory history, const checkers::IsolationClaim& claim) {
  if (claim.level == checkers::Isolation::repeatable_read)
    for (checkers::Transaction& t : history.transactions)
      std::erase_if(t.steps, [](const checkers::TransactionStep& step) { return step.absent_row; });
  return checkers::check_transactions(history).of(claim.level, claim.keeps).answer;
}

}  // namespace

TEST_CASE("a promise that is kept holds at every moment of the run", "[database]") {
  int with_lost = 0;
  for (const char* workload : kWorkloads)
    for (const char* isolation : {"read_committed", "repeatable_read", "serializable"})
      for (std::uint64_t seed = 1; seed <= thorough<std::uint64_t>(2, 1); ++seed) {
        const Scenario scenario = loaded(text_of(workload, isolation, seed));
        checkers::StoreWatch store;
        ScenarioRun run(scenario, {}, scenario.until, &store);
        while (!run.advance(store.transactions().size() < 40 ? 10 : 400))
          for (const checkers::IsolationVerdict& v : judge_isolation(scenario, store.transactions())) {
            INFO(workload << " " << isolation << " " << seed << ": " << v.why);
            REQUIRE(v.answer == Answer::holds);
          }
        CHECK(run.operations(Outcome::ok) > 20);
        with_lost += run.operations(Outcome::pending) > 6 ? 1 : 0;  // more than there are connections
      }
  CHECK(with_lost > 5);
}

TEST_CASE("exported transactions are read back with the same verdicts", "[database]") {
  for (const char* workload : kWorkloads)
    for (const char* isolation : {"read_committed", "repeatable_read", "serializable"}) {
      const Scenario scenario = loaded(text_of(workload, isolation, 3));
      Timeline timeline(scenario.spec, {scenario.limits(scenario.until)});
      while (!timeline.seek(scenario.until, 100'000)) {}
      search::Trial trial(scenario, {}, scenario.until);
      while (!trial.advance(100'000)) {}
      for (const char* format : {"history", "elle"}) {
        INFO(workload << " " << isolation << " " << format);
        const auto read = read_history(find_export_format(format)->write(timeline, {}, {}));
        if (const auto* error = std::get_if<InputError>(&read)) FAIL(error->line());
        const auto& history = std::get<checkers::TransactionHistory>(std::get<ReadHistory>(read).history);
        CHECK(history.transactions.size() == trial.store().transactions().size());
        for (const checkers::IsolationClaim& claim : checkers::kIsolationClaims)
          CHECK(answer_read_back(history, claim) ==
                judge_transactions(trial.store().transactions(), claim, scenario.spec.hosts).answer);
        const std::string rest = find_export_format(format)->write(timeline, {}, {ms(100), kForever});
        CHECK(std::holds_alternative<InputError>(read_history(rest)));
      }
    }
}

TEST_CASE("why tells the transactions that break a level, and a measure says that it is broken", "[database]") {
  const Scenario scenario =
      loaded(text_of("on_call", "repeatable_read", 1, R"("expect": {"broken": ["Serializability"]},)"));
  search::Inquiry inquiry(scenario, {}, scenario.until);
  while (!inquiry.advance(100'000)) {}
  const auto& all = inquiry.explanations();
  const auto told = std::find_if(all.begin(), all.end(), [](const auto& x) { return x.claim == "Serializability"; });
  REQUIRE(told != all.end());
  CHECK(told->text().find("write skew") != std::string::npos);
  CHECK(told->text().find(" commits T") != std::string::npos);

  std::vector<Measure> measures(3);
  for (Measure& m : measures) {
    m.kind = Measure::Kind::claim;
    m.name = "Serializability";
  }
  measures[1].name = "Snapshot Isolation";
  measures[2].to = ms(5);
  Measurement measurement(scenario, measures);
  while (!measurement.advance(100'000)) {}
  CHECK(measurement.amount(0).value().word == "broken");
  CHECK(measurement.amount(1).value().word == "holds");
  CHECK(measurement.amount(2).value().word == "holds");
}

TEST_CASE("only a scenario with a database may expect a level of isolation", "[database]") {
  const auto refused = load_scenario(R"({"version": 1, "title": "No database", "expect": {"holds": ["Serializability"]},
    "nodes": [{"name": "s1..s3", "role": "raft.server", "config": {"members": "s1..s3"}}]})",
                                     "none");
  REQUIRE(std::holds_alternative<InputError>(refused));
  CHECK(std::get<InputError>(refused).path == "/expect/holds/0");
}

}  // namespace netsplit::verdicts_test
