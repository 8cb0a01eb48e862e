#include "core/protocols/sql/server.h"

#include <catch2/catch_test_macros.hpp>

#include "core/protocols/database/client.h"
#include "core/protocols/sql/mutations.h"
#include "tests/protocols/judged.h"
#include "tests/protocols/sql/random_runs.h"
#include "tests/thorough.h"

namespace netsplit::sql::server_test {
namespace {

using checkers::Answer;

struct Played {
  World world;
  std::vector<LevelVerdict> levels;
  std::uint64_t committed = 0;

  const Server& server(std::size_t index) const { return *world.role(node_id(index)).as<Server>(); }
  Answer says(std::string_view claim) const {
    for (const LevelVerdict& level : levels)
      if (level.claim == claim) return level.answer;
    return Answer::unknown;
  }
  bool breaks(std::string_view claim) const {
    const auto& all = world.violations();
    return says(claim) == Answer::broken ||
           std::any_of(all.begin(), all.end(), [&](const Violation& v) { return v.claim->name == claim; });
  }
};

Played played(const std::string& text, std::string_view also_judged = {}) {
  auto loaded = load_scenario(text, "sql");
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
  auto& scenario = std::get<Scenario>(loaded);
  if (!also_judged.empty()) scenario.expected.holds.emplace_back(also_judged);
  checkers::StoreWatch store;
  ScenarioRun run(scenario, {}, scenario.until, &store);
  while (!run.advance(1'000'000)) {}
  return {run.world(), judge_levels(scenario, store, run.world()), run.operations(Outcome::ok)};
}

/// Three servers, links of 1 ms, disks of 2 ms, and a client of the first server.
std::string cluster(std::string_view product, std::string_view server, std::string_view client,
                    std::string_view faults = {}, std::string_view until = "1s") {
  return fmt::format(
      R"({{"version": 1, "until": "{}", "defaults": {{"disk": {{"sync": "2ms"}}}}, "network": {{"default": {{"latency": "1ms"}}}},
        "nodes": [{{"name": "s1..s3", "role": "{}.server", "config": {{"members": "s1..s3"{}{}}}}},
          {{"name": "c", "role": "database.client", "config": {{"servers": "s1", {}}}}}], "faults": [{}]}})",
      until, product, server.empty() ? "" : ", ", server, client, faults);
}

constexpr std::string_view kCounter =
    R"("clients": 1, "think_time": "0s", "workload": "steps", "steps": [{"do": "add", "key": "x", "number": 1}])";

void check_random_run(std::uint64_t seed) {
  Rng rng = Rng::stream(seed, "sql");
  const std::string text = random_cluster(rng, seed % 2 == 0, "");
  INFO(seed << ": " << text);
  const bool alone = text.find("readers") == std::string::npos && text.find("\"serializable\"") != std::string::npos;
  const Played run = played(text, alone ? "Strict Serializability" : "");
  REQUIRE_FALSE(run.levels.empty());
  for (const LevelVerdict& level : run.levels) {
    INFO(level.claim << ": " << level.why);
    CHECK(level.answer == Answer::holds);
  }
  // The workloads' own rules need serializability.
  if (text.find("\"serializable\"") != std::string::npos) CHECK(run.world.violations().empty());
  CHECK_FALSE(run.breaks(kCommitsSurvive.name));
  CHECK_FALSE(run.breaks(kStandbyNeverAhead.name));
  CHECK(run.world.role(node_id(4)).as<database::Client>()->committed == 3);
  const Server& primary = run.server(0);
  for (std::size_t i = 0; i < 3; ++i) {
    const Server& server = run.server(i);
    CHECK(server.disk.log.empty());
    CHECK(server.disk.checkpoint == primary.disk.checkpoint);
    CHECK(server.engine.transactions.empty());
    CHECK(server.engine.locks.queues.empty());
    CHECK(server.engine.ssi.members.empty());
    CHECK(server.engine.table.overwritten.empty());
    CHECK(std::all_of(primary.disk.checkpoint.rows.begin(), primary.disk.checkpoint.rows.end(),
                      [&](const auto& row) { return server.engine.table.latest(row.key) == row.value; }));
  }
}

}  // namespace

TEST_CASE("whatever happens, SQL servers keep the level that they promise, and standbys catch up", "[sql][property]") {
  for (std::uint64_t seed = 1; seed <= thorough(60u, 10u); ++seed) check_random_run(seed);
}

TEST_CASE("the same in many more runs of SQL servers", "[.][soak]") {
  for (std::uint64_t seed = 100; seed < 2100; ++seed) check_random_run(seed);
}

TEST_CASE("every mutation of MySQL is caught", "[sql][property]") {
  for (const MutationEntry& mutation : kMysqlMutations) {
    INFO(mutation.name);
    bool caught = false;
    for (std::uint64_t seed = 1; seed <= 200 && !caught; ++seed) {
      Rng rng = Rng::stream(seed, "mysql");
      caught = played(random_mutated(rng, false, mutation.name), mutation.caught_by).breaks(mutation.caught_by);
    }
    CHECK(caught);
  }
}

TEST_CASE("each level of each product promises what it really is", "[sql]") {
  const auto promised = [](std::string_view product, std::string_view level, std::string_view readers = "s1") {
    const std::string client = fmt::format(R"("isolation": "{}", "readers": "{}", "reads": 0.5)", level, readers);
    return played(cluster(product, "", client, "", "200ms")).levels.at(0).claim;
  };
  CHECK(promised("postgres", "default") == "Read Committed");
  CHECK(promised("postgres", "read_uncommitted") == "Read Committed");
  CHECK(promised("postgres", "repeatable_read") == "Snapshot Isolation");
  CHECK(promised("postgres", "repeatable_read", "s2") == "Read Committed");
  CHECK(promised("postgres", "serializable") == "Serializability");
  CHECK(promised("mysql", "read_uncommitted") == "Read Uncommitted");
  CHECK(promised("mysql", "repeatable_read") == "Read Committed");
  CHECK(promised("mysql", "serializable") == "Strict Serializability");
  CHECK(promised("mysql", "serializable", "s2") == "Serializability");
}

TEST_CASE("a commit takes as long as what synchronous_commit waits for", "[sql]") {
  const auto commits = [](std::string_view setting) {
    const std::string server = fmt::format(
        R"("wake_up": "0s", "synchronous_standbys": 1, "recovery_min_apply_delay": "17ms", "synchronous_commit": "{}")",
        setting);
    return played(cluster("postgres", server, kCounter, "", "1001ms")).committed;
  };
  // Begin, the statement and commit make three round trips of 2 ms.
  CHECK(commits("off") == 1001 / 6);
  CHECK(commits("local") == 1001 / (6 + 2));
  CHECK(commits("remote_write") == 1001 / (6 + 2 + 2));
  CHECK(commits("on") == 1001 / (6 + 2 + 2 + 2));
  CHECK(commits("remote_apply") == 1001 / (6 + 17 + 1));
}

TEST_CASE("a crash loses commits only if they don't wait for the disk", "[sql]") {
  const auto loses = [](std::string_view product, std::string_view server) {
    return played(cluster(product, server, kCounter, R"({"at": "300ms", "do": "crash", "node": "s1", "for": "10ms"})"))
        .breaks(kCommitsSurvive.name);
  };
  CHECK_FALSE(loses("postgres", ""));
  CHECK_FALSE(loses("mysql", ""));
  CHECK(loses("postgres", R"("synchronous_commit": "off")"));
  CHECK(loses("mysql", R"("innodb_flush_log_at_trx_commit": 0)"));
  CHECK(loses("mysql", R"("innodb_flush_log_at_trx_commit": 2)"));
}

TEST_CASE("RDS commits with one standby, and waits without any", "[sql]") {
  const auto without = [](std::string_view nodes) {
    const std::string crash = fmt::format(R"({{"at": "0s", "do": "crash", "node": "{}"}})", nodes);
    return played(cluster("postgres", R"("synchronous_standbys": 1, "log_kept": 10)", kCounter, crash));
  };
  const Played one = without("s3");
  CHECK(one.committed > 80);
  CHECK(one.server(0).disk.log.size() <= 11);
  CHECK(without("s2..s3").committed == 0);
}

TEST_CASE("a healthy RDS cluster has a long fork, and none with commit sequence numbers", "[sql]") {
  const auto rds = [](bool cured, std::string_view bob_asks) {
    std::string clients;
    for (const char* key : {"x", "y"})
      clients += fmt::format(R"(, {{"name": "{0}", "role": "database.client", "config": {{"servers": "s1", "clients": 1,
        "think_time": "0s", "workload": "steps", "steps": [{{"do": "add", "key": "{0}", "number": 1}}]}}}})",
                             key);
    for (const auto& [name, server] : {std::pair<std::string_view, std::string_view>{"alice", "s1"}, {"bob", bob_asks}})
      clients += fmt::format(R"(, {{"name": "{}", "role": "database.client", "config": {{"servers": "{}", "clients": 2,
        "think_time": "0s", "workload": "steps", "steps": [{{"do": "read", "key": "x"}}, {{"do": "read", "key": "y"}}]}}}})",
                             name, server);
    return played(fmt::format(R"({{"version": 1, "until": "1s", "defaults": {{"disk": {{"sync": "1ms"}}}},
      "network": {{"default": {{"latency": {{"uniform": ["200us", "600us"]}}}}}},
      "nodes": [{{"name": "s1..s3", "role": "postgres.server", "config": {{"synchronous_standbys": 1, "wake_up": "10ms",
        "default_transaction_isolation": "repeatable_read", "commit_sequence_numbers": {}}}}}{}]}})",
                              cured, clients),
                  "Snapshot Isolation");
  };
  const Played forked = rds(false, "s2");
  CHECK(forked.says("Read Committed") == Answer::holds);
  CHECK(forked.says("Snapshot Isolation") == Answer::broken);
  CHECK(forked.levels.back().why.starts_with("long fork"));
  CHECK(rds(false, "s1").says("Snapshot Isolation") == Answer::holds);
  CHECK(rds(true, "s2").says("Snapshot Isolation") == Answer::holds);
}

TEST_CASE("a SQL server turns away transactions beyond max_connections", "[sql]") {
  const Played run = played(cluster("mysql", R"("max_connections": 3)",
                                    R"("clients": 9, "workload": "steps", "steps": [{"do": "wait", "for": "5s"}])"));
  CHECK(run.server(0).engine.transactions.size() == 3);
  CHECK(run.world.role(node_id(3)).as<database::Client>()->aborted >= 6);
}

TEST_CASE("a cluster of SQL servers that can't work is refused", "[sql]") {
  const auto refusal = [](std::string_view nodes) {
    const auto loaded = load_scenario(fmt::format(R"({{"version": 1, "until": "1s", "nodes": [{}]}})", nodes), "sql");
    const auto* error = std::get_if<InputError>(&loaded);
    return error ? error->line() : "";
  };
  const auto names = [&](std::string_view nodes, std::string_view words) {
    return refusal(nodes).find(words) != std::string::npos;
  };
  CHECK(refusal(R"({"name": "a", "role": "mysql.server"})").empty());
  CHECK(names(R"({"name": "a", "role": "postgres.server", "config": {"synchronous_standbys": 1}})", "wait for ever"));
  CHECK(names(R"({"name": "a", "role": "postgres.server", "config": {"members": ["a", "b"]}},
                 {"name": "b", "role": "mysql.server"})",
              "expected a postgres.server"));
  CHECK(names(R"({"name": "a", "role": "mysql.server", "config": {"members": ["a", "b"]}},
                 {"name": "b", "role": "mysql.server", "config": {"members": ["b", "a"]}})",
              "expected the same at all"));
  CHECK(names(R"({"name": "a1..a3", "role": "mysql.server", "config": {"members": ["a2", "a3"]}})", "among them"));
}

TEST_CASE("a setting that PostgreSQL or MySQL doesn't take is refused by its name, with what is allowed", "[sql]") {
  const auto refuses = [](std::string_view product, std::string_view name, std::string_view value,
                          std::string_view words) {
    const auto loaded = load_scenario(cluster(product, fmt::format(R"("{}": {})", name, value), kCounter), "sql");
    const auto* error = std::get_if<InputError>(&loaded);
    return error && error->line().find(fmt::format("/{}: ", name)) != std::string::npos &&
           error->line().find(words) != std::string::npos;
  };
  CHECK(refuses("postgres", "wal_writer_delay", R"("11s")", R"(from "1ms" to "10s")"));
  CHECK(refuses("postgres", "deadlock_timeout", R"("0s")", R"(from "1ms")"));
  CHECK(refuses("postgres", "max_connections", "0", "from 1 to"));
  CHECK(refuses("postgres", "synchronous_commit", R"("maybe")", "off, local, remote_write, on, remote_apply"));
  CHECK(refuses("postgres", "default_transaction_isolation", R"("snapshot")", "repeatable_read, serializable"));
  CHECK(refuses("postgres", "innodb_lock_wait_timeout", R"("1s")", "unknown field"));
  CHECK(refuses("mysql", "innodb_flush_log_at_trx_commit", "3", "from 0 to 2"));
  CHECK(refuses("mysql", "innodb_flush_log_at_timeout", R"("2701s")", R"(to "45min")"));
  CHECK(refuses("mysql", "innodb_lock_wait_timeout", R"("0s")", R"(from "1s")"));
  CHECK(refuses("mysql", "wait_timeout", R"("0s")", R"(from "1s")"));
  CHECK(refuses("mysql", "transaction_isolation", R"("snapshot")", "repeatable_read, serializable"));
  CHECK(refuses("mysql", "synchronous_commit", R"("on")", "unknown field"));
}

}  // namespace netsplit::sql::server_test
