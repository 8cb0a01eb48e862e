#include "core/checkers/transactions/transaction_claims.h"
#include "tests/protocols/database/trials.h"
#include "tests/protocols/sql/random_runs.h"

// Rows that are missing or initial, the anomalies that a level allows, and the remedies for them.
namespace netsplit::database::anomalies_test {
namespace {

constexpr std::string_view kPause = R"({"do": "wait", "for": "100ms"})";

/// `ann` and `bob` overlap, and `look` reads x afterwards.
std::string overlapping(std::string_view product, std::string_view level, std::string_view ann, std::string_view bob) {
  const std::string server =
      fmt::format(R"({{"name": "db", "role": "{}.server", "config": {{"{}transaction_isolation": "{}"}}}})", product,
                  product == "postgres" ? "default_" : "", level);
  return scenario_text("1s", server + session("ann", "0s", ann) + session("bob", "50ms", bob) +
                                 session("look", "500ms", R"({"do": "read", "key": "x"})"));
}

std::string read_then_write(std::string_view read, std::string_view key = "x") {
  return fmt::format(R"({{{}}}, {}, {{"do": "write", "key": "{}", "number": 1, "from": 1}})", read, kPause, key);
}

const std::string kIncrement = read_then_write(R"("do": "read", "key": "x")");

}  // namespace

TEST_CASE("an update that read committed loses is named with its clients and its row", "[database][anomalies]") {
  const Finished run(overlapping("postgres", "read_committed", kIncrement, kIncrement));
  CHECK(run.last_number("look") == 1);
  CHECK(run.trial.broken().empty());
  const auto found = checkers::allowed_anomalies(run.trial.store(), run.trial.world());
  REQUIRE(found.size() == 1);
  CHECK(found[0].name == "lost update");
  CHECK(found[0].text.starts_with("ann and bob both read nothing of x"));
  CHECK(found[0].text.ends_with("Read Committed"));
  CHECK(found[0].seen != kNoRecord);
}

TEST_CASE("each level shows the anomalies that it allows, and no others", "[database][anomalies]") {
  const std::string reads_twice =
      fmt::format(R"({{"do": "read", "key": "x"}}, {}, {{"do": "read", "key": "x"}})", kPause);
  const std::string reads_both =
      fmt::format(R"({{"do": "read", "key": "x"}}, {}, {{"do": "read", "key": "y"}})", kPause);
  const std::string writes_both =
      R"({"do": "write", "key": "x", "number": 1}, {"do": "write", "key": "y", "number": 1})";
  const std::string rolls_back = fmt::format(R"({}, {}, {{"do": "abort"}})", writes_both, kPause);
  const std::string_view scan = R"("do": "scan", "key": "a", "end": "m")";
  const auto anomalies = [](std::string_view product, std::string_view level, std::string_view ann,
                            std::string_view bob) {
    return Finished(overlapping(product, level, ann, bob)).anomalies();
  };
  CHECK(anomalies("mysql", "repeatable_read", kIncrement, kIncrement) == "lost update");
  CHECK(anomalies("postgres", "repeatable_read", kIncrement, kIncrement).empty());
  CHECK(anomalies("postgres", "read_committed", reads_twice, writes_both) == "non-repeatable read");
  CHECK(anomalies("postgres", "read_committed", reads_both, writes_both) == "read skew");
  CHECK(anomalies("mysql", "repeatable_read", reads_both, writes_both).empty());
  CHECK(anomalies("mysql", "read_uncommitted", rolls_back, R"({"do": "read", "key": "x"})") == "dirty read");
  for (const std::string_view level : {"repeatable_read", "serializable"}) {
    const bool weak = level == "repeatable_read";
    CHECK(anomalies("postgres", level, read_then_write(R"("do": "read", "key": "x")", "y"),
                    read_then_write(R"("do": "read", "key": "y")")) == (weak ? "write skew" : ""));
    CHECK(anomalies("postgres", level, read_then_write(scan, "b"), read_then_write(scan, "c")) ==
          (weak ? "phantom" : ""));
  }
}

TEST_CASE("a run whose commits are serializable in their order is so for the full checker too",
          "[database][anomalies]") {
  int proved = 0;
  int anomalous = 0;
  for (std::uint64_t seed = 0; seed < 60; ++seed) {
    Rng rng = Rng::stream(seed, "anomalies");
    Scenario scenario = loaded(sql::random_cluster(rng, seed % 2 == 0, ""));
    scenario.expected.holds = {std::string(checkers::kSerializability.name)};
    if (seed % 4 < 2) scenario.spec.script.clear();  // A commit with an unknown outcome ends the proof in one pass.
    const Finished run(std::move(scenario));
    INFO(run.scenario.text);
    const checkers::TransactionWatch& watch = run.trial.store().transactions();
    const auto broken = run.trial.broken();
    const bool serializable = std::none_of(broken.begin(), broken.end(), [](const search::Broken& b) {
      return b.claim == checkers::kSerializability.name;
    });
    CHECK(run.anomalies().empty() == serializable);
    CHECK((serializable || watch.serial_commits() < watch.commits()));
    anomalous += serializable ? 0 : 1;
    proved += watch.serial_commits() == watch.commits() ? 1 : 0;
  }
  CHECK(proved > 0);
  CHECK(anomalous > 0);
}

TEST_CASE("answers that overtake each other do not end the proof in one pass", "[database][anomalies]") {
  const Finished run(
      loaded(scenario_text("1s", R"({"name": "db", "role": "postgres.server"}, {"name": "c", "role": "database.client",
    "config": {"clients": 8, "workload": "orders", "update": "read_for_update"}})"),
             {{"/network/default/latency", R"({"uniform": ["200us", "3ms"]})"}}));
  const checkers::TransactionWatch& watch = run.trial.store().transactions();
  CHECK(watch.commits() > 100);
  CHECK(watch.serial_commits() == watch.commits());
}

TEST_CASE("FOR UPDATE locks a row only if it exists", "[database][anomalies]") {
  const std::string missing = read_then_write(R"("do": "read_for_update", "key": "x")");
  const Finished lost(overlapping("postgres", "read_committed", missing, missing));
  CHECK(lost.last_number("look") == 1);
  CHECK(lost.anomalies() == "lost update");
  // One client's `initial` makes the row for all.
  const std::string existing = read_then_write(R"("do": "read_for_update", "key": "x", "initial": 0)");
  CHECK(Finished(overlapping("postgres", "read_committed", missing, existing)).last_number("look") == 2);
}

TEST_CASE("two sessions that lock missing rows in one gap of InnoDB deadlock when they insert them",
          "[database][anomalies]") {
  const std::string p = read_then_write(R"("do": "read_for_update", "key": "p")", "p");
  const std::string q = read_then_write(R"("do": "read_for_update", "key": "q")", "q");
  const Finished run(overlapping("mysql", "repeatable_read", p, q));
  CHECK(run.node("ann").committed == 1);
  CHECK(run.node("bob").last_error.starts_with("ERROR 1213"));
  CHECK(run.period("transactions given up").cause.ends_with("has used up its `retries` (0)"));
  CHECK(Finished(overlapping("mysql", "read_committed", p, q)).node("bob").committed == 1);
  CHECK(Finished(with_remedy(run.scenario, "retry transactions")).node("bob").committed == 1);
}

TEST_CASE("a scan finds the initial rows of its range, in every database", "[database][anomalies]") {
  const std::string_view steps =
      R"({"do": "read", "key": "b", "initial": 100}, {"do": "add", "key": "c", "initial": 20, "number": 3},
    {"do": "read", "key": "z", "initial": 7}, {"do": "scan", "key": "a", "end": "z"})";
  for (const std::string_view server :
       {R"("db", "role": "postgres.server")", R"("db", "role": "mysql.server")",
        R"("n1..n3", "role": "cockroach.node")", R"("n1..n3", "role": "spanner.server")"}) {
    const Finished run(scenario_text("5s", fmt::format(R"({{"name": {}}})", server) + session("ann", "4s", steps)));
    CHECK(run.last_number("ann") == 123);
    CHECK(run.trial.broken().empty());
  }
  const std::string bank = R"({"name": "db", "role": "postgres.server"}, {"name": "bank", "role": "database.client",
    "config": {"keys": 100000, "stop": "100ms"}})";
  const Finished run(scenario_text("1s", bank + session("sum", "500ms", R"({"do": "scan", "key": "k", "end": "l"})")));
  CHECK(run.last_number("sum") == 10'000'000);
}

TEST_CASE("the remedies for a lost update keep both increments", "[database][anomalies]") {
  for (const std::string_view product : {"postgres", "mysql"}) {
    const Scenario lossy = loaded(overlapping(product, "read_committed", kIncrement, kIncrement));
    for (const std::string_view remedy : {"SELECT ... FOR UPDATE", "update in one statement"})
      CHECK(Finished(with_remedy(lossy, remedy)).last_number("look") == 2);
    const Finished run(with_remedy(with_remedy(lossy, "the isolation level serializable"), "retry transactions"));
    CHECK(run.last_number("look") == 2);
    CHECK(run.anomalies().empty());
  }
}

}  // namespace netsplit::database::anomalies_test
