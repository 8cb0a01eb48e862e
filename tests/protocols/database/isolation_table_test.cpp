// Levels against anomalies. One small run has a few clients for each anomaly, with keys of their own, who try to bring it about.
// NETSPLIT_RECORD=1 build/dev/netsplit-tests "the table of isolation*" makes all runs again, and writes isolation_table.txt.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <catch2/catch_test_macros.hpp>
#include <cstdlib>
#include <string>
#include <vector>

#include "core/checkers/transactions/transaction_claims.h"
#include "core/scenario/run.h"
#include "tests/kept_table.h"
#include "tests/thorough.h"

namespace netsplit::isolation_table_test {
namespace {

using checkers::Anomaly;

constexpr std::uint64_t kSeeds = 1'000;
constexpr std::size_t kNameWidth = 50, kPromiseWidth = 24, kRunsWidth = 6, kCellWidth = 16;

struct Store {
  std::string_view nodes;  ///< in JSON; clients ask `servers`
  std::string_view servers = "db";
  std::string_view readers = {};
  int ready_ms = 50;
  int lasts_ms = 500;
  std::string_view far =
      {};  ///< the server in the region `west`, 100 ms from `east`, through which the comment is written
};
struct Row {
  std::string_view name;
  Store store;
  std::string_view isolation;
  std::string_view shows;  ///< the letters of its anomalies; it must not show any other
  bool mutated = false;    ///< it does not keep its promise
};

constexpr Store kPostgres{R"({"name": "db", "role": "postgres.server"})"};
constexpr Store kMysql{R"({"name": "db", "role": "mysql.server"})"};
constexpr Store kNoLocks{R"({"name": "db", "role": "mysql.server", "config": {"mutation": "dirty_writes"}})"};
constexpr Store kRds{R"({"name": "db1..db3", "role": "postgres.server",
                         "config": {"members": "db1..db3", "synchronous_standbys": 1, "wake_up": "10ms"}})",
                     "db1", "db2..db3"};
constexpr Store kSpanner{
    R"({"name": "db1..db3", "role": "spanner.server", "config": {"members": "db1..db3", "groups": 4}})",
    "db1..db3",
    {},
    2000};
constexpr Store kCockroach{
    R"({"name": "db1..db3", "role": "cockroach.node", "config": {"members": "db1..db3"}})", "db1..db3", {}, 2000};
constexpr Store kShards{R"({"name": "a1..a3", "role": "raft.server", "config": {"members": "a1..a3"}},
    {"name": "b1..b3", "role": "raft.server", "config": {"members": "b1..b3"}},
    {"name": "db1..db2", "role": "cross_shard.gateway", "config": {"shards": [{"servers": "a1..a3"}, {"servers": "b1..b3"}], "coordinator": "a1..a3"}})",
                        "db1..db2",
                        {},
                        1000,
                        1500};
constexpr Store kTwoRegions{
    R"({"name": "e1..e3", "role": "cockroach.node", "region": "east", "clock": {"offset": "250ms"},
     "config": {"members": ["e1..e3", "w1..w3"], "primary_region": "east",
       "partitions": [{"from": "C/y", "region": "west"}, {"from": "D", "region": "east"}],
       "localities": [{"nodes": "e1..e3", "region": "east"}, {"nodes": "w1..w3", "region": "west"}]}},
    {"name": "w1..w3", "role": "cockroach.node", "region": "west",
     "config": {"members": ["e1..e3", "w1..w3"], "primary_region": "east",
       "partitions": [{"from": "C/y", "region": "west"}, {"from": "D", "region": "east"}],
       "localities": [{"nodes": "e1..e3", "region": "east"}, {"nodes": "w1..w3", "region": "west"}]}})",
    "e1..e3",
    {},
    2000,
    1000,
    "w1"};
constexpr Store kAurora{
    R"({"name": "db1..db2", "role": "aurora.instance",
     "config": {"engine": "aurora-postgresql", "members": "db1..db2", "storage": "s1..s6"}},
    {"name": "s1..s6", "role": "aurora.storage"})",
    "db1", "db2", 300};
constexpr Store kAuroraMysql{R"({"name": "db1..db2", "role": "aurora.instance",
     "config": {"engine": "aurora-mysql", "members": "db1..db2", "storage": "s1..s6"}},
    {"name": "s1..s6", "role": "aurora.storage"})",
                             "db1", "db2", 300};

// clang-format off
constexpr Row kRows[] = {
    {"MySQL without write locks (a mutation)", kNoLocks, "read_uncommitted", "WDLRSFPC", true},
    {"MySQL, read uncommitted", kMysql, "read_uncommitted", "DLRSFPC"},
    {"MySQL, read committed", kMysql, "read_committed", "LRSFPC"},
    {"MySQL, repeatable read", kMysql, "repeatable_read", "LSP"},
    {"MySQL, serializable", kMysql, "serializable", ""},
    {"PostgreSQL, read uncommitted", kPostgres, "read_uncommitted", "LRSFPC"},
    {"PostgreSQL, read committed", kPostgres, "read_committed", "LRSFPC"},
    {"PostgreSQL, repeatable read", kPostgres, "repeatable_read", "SP"},
    {"PostgreSQL, serializable", kPostgres, "serializable", ""},
    {"RDS for PostgreSQL with readers, repeatable read", kRds, "repeatable_read", "SFP"},
    {"Aurora PostgreSQL with a reader, repeatable read", kAurora, "repeatable_read", "SP"},
    {"Aurora MySQL with a reader, repeatable read", kAuroraMysql, "repeatable_read", "LSP"},
    {"Spanner", kSpanner, "serializable", ""},
    {"CockroachDB, read committed", kCockroach, "read_committed", "LRSFPC"},
    {"CockroachDB, serializable", kCockroach, "serializable", ""},
    {"CockroachDB, two regions, clocks 250 ms apart", kTwoRegions, "serializable", "C"},
    {"two-phase commit over shards, read committed", kShards, "read_committed", "LRSFPC"},
    {"two-phase commit over shards, serializable", kShards, "serializable", ""},
};
// clang-format on

/// `steps` are separated by commas: "read x", "write x", "write x 1" (what step 1 read, and one more), "scan", "wait", "abort".
struct Actor {
  std::string_view steps;
  int times = 1;
  int after_ms = 0;
  bool read_only = false;
  int think_ms = 20;
  bool far = false;
};
struct Probe {
  char letter;
  std::string_view column;
  std::string_view anomaly;
  std::vector<Actor> actors;
};

const std::vector<Probe>& probes() {
  static const std::vector<Probe> all{
      {'W',
       "dirty write",
       name_of(Anomaly::g0),
       {{"append x,wait,append y"}, {"append x,append y"}, {"read x,read y", 1, 200}}},
      {'D', "dirty read", name_of(Anomaly::g1a), {{"write x,wait,abort"}, {"read x"}}},
      {'L', "lost update", name_of(Anomaly::lost_update), {{"read x,wait,write x 1"}, {"read x,write x 1"}}},
      {'R', "read skew", name_of(Anomaly::g_single), {{"write x,write y"}, {"read x,wait,wait,read y", 1, 0, true}}},
      {'S', "write skew", name_of(Anomaly::write_skew), {{"read y,wait,write x"}, {"read x,wait,write y"}}},
      {'F',
       "long fork",
       name_of(Anomaly::long_fork),
       {{"add x", 3, 0, false, 4},
        {"add y", 3, 0, false, 4},
        {"read x,read y", 8, 0, false, 1},
        {"read y,read x", 8, 0, true, 1}}},
      {'P', "phantom", checkers::kPhantom, {{"scan,wait,write x"}, {"scan,wait,write y"}}},
      {'C',
       "causal reverse",
       checkers::kCausalReverse,
       {{"write x"}, {"write y", 1, 40, false, 20, true}, {"read x,wait,wait,wait,wait,read y", 1, 0, true}}},
  };
  return all;
}

std::string steps_text(std::string_view steps, char letter) {
  std::string text;
  for (std::size_t at = 0; at < steps.size();) {
    const std::string_view step = steps.substr(at, steps.find(',', at) - at);
    at += step.size() + 1;
    const std::string_view verb = step.substr(0, step.find(' '));
    const std::string_view rest = step.substr(verb.size());
    text += fmt::format(R"({}{{"do": "{}")", text.empty() ? "" : ", ", verb);
    if (verb == "wait") text += R"(, "for": "20ms")";
    if (verb == "scan") text += fmt::format(R"(, "key": "{0}/", "end": "{0}0")", letter);
    if (!rest.empty()) text += fmt::format(R"(, "key": "{}/{}", "number": 1)", letter, rest[1]);
    if (rest.size() > 2) text += fmt::format(R"(, "from": {})", rest.substr(3));
    text += '}';
  }
  return text;
}

/// The name of a client begins with "try", and the letter of its anomaly.
std::string text_of(const Row& row, std::uint64_t seed) {
  const Store& store = row.store;
  std::string nodes(store.nodes);
  for (const Probe& probe : probes())
    for (const Actor& a : probe.actors)
      nodes += fmt::format(
          R"(, {{"name": "try{}{}", "role": "database.client", "config": {{"servers": "{}", {}"isolation": "{}", "clients": 1,
          "workload": "steps", "steps": [{}], "read_only": {}, "max_transactions": {}, "retries": 1, "start": "{}ms",
          "think_time": {{"uniform": ["0ms", "{}ms"]}}}}}})",
          probe.letter, &a - probe.actors.data(), a.far && !store.far.empty() ? store.far : store.servers,
          store.readers.empty() ? "" : fmt::format(R"("readers": "{}", )", store.readers), row.isolation,
          steps_text(a.steps, probe.letter), a.read_only, a.times, store.ready_ms + a.after_ms, a.think_ms);
  return fmt::format(
      R"({{"version": 1, "title": "Anomalies", "seed": {}, "until": "{}ms", "nodes": [{}],
                         "network": {{"default": {{"latency": {{"uniform": ["200us", "2ms"]}}}}{}}}}})",
      seed, store.ready_ms + store.lasts_ms, nodes,
      store.far.empty() ? "" : R"(, "links": [{"from": "region=east", "to": "region=west", "latency": "100ms"}])");
}

/// The clients of each anomaly have a history of their own, so that one anomaly cannot hide another.
class Histories final : public RecordSink {
 public:
  explicit Histories(const std::vector<HostSpec>& hosts) : hosts_(hosts) {}
  void record(RecordId, const Record&) override {}
  void invoked(OpId op, RecordId id, NodeId client, Time, const Value& operation) override {
    for (std::size_t p = 0; p < watches.size(); ++p)
      if (hosts_[index_of(client)].name.starts_with(std::string("try") + probes()[p].letter))
        watches[p].invoked(op, id, client, operation);
  }
  void completed(OpId op, RecordId id, Time, Outcome outcome, const Value& result) override {
    for (checkers::TransactionWatch& watch : watches) watch.completed(op, id, outcome, result);
    if (outcome == Outcome::ok && result.as<database::Trace>()) ++committed;
  }

  std::vector<checkers::TransactionWatch> watches{probes().size()};
  std::size_t committed = 0;

 private:
  const std::vector<HostSpec>& hosts_;
};

struct Played {
  std::string shown;  ///< letters
  database::Promise promise = database::Promise::strict_serializable;
};

/// Also checks that the run shows nothing that the row does not name, and keeps its promise.
Played play(const Row& row, std::uint64_t seed) {
  INFO(row.name << ", seed " << seed);
  const auto loaded = load_scenario(text_of(row, seed), "anomalies");
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
  const auto& scenario = std::get<Scenario>(loaded);
  Histories histories(scenario.spec.hosts);
  ScenarioRun run(scenario, {}, scenario.until, &histories);
  while (!run.advance(1'000'000)) {}
  CHECK((row.mutated || run.world().violations().empty()));
  CHECK(histories.committed >= 20);  // else its zeros would say nothing
  const std::string strictest[] = {std::string(checkers::kStrictSerializability.name)};
  Played played;
  for (std::size_t p = 0; p < probes().size(); ++p) {
    const auto verdicts = judge_transactions(histories.watches[p], strictest, scenario.spec.hosts);
    const auto promise = histories.watches[p].promise();
    REQUIRE(promise);
    played.promise = std::min(played.promise, *promise);
    INFO(probes()[p].column << ": " << verdicts.front().why << "\n" << verdicts.back().why);
    CHECK((row.mutated || verdicts.front().answer == checkers::Answer::holds));
    CHECK(verdicts.back().answer != checkers::Answer::unknown);
    const auto& found = verdicts.back().anomalies;
    if (std::find(found.begin(), found.end(), probes()[p].anomaly) == found.end()) continue;
    played.shown += probes()[p].letter;
    CHECK(row.shows.find(probes()[p].letter) != std::string_view::npos);
  }
  return played;
}

std::string trimmed(std::string line) { return line.erase(line.find_last_not_of(' ') + 1) + '\n'; }

std::string heading() {
  std::string line =
      fmt::format("{:{}}{:{}}{:{}}", "product and level", kNameWidth, "held to", kPromiseWidth, "runs", kRunsWidth);
  for (const Probe& probe : probes()) line += fmt::format("{:{}}", probe.column, kCellWidth);
  return "In how many runs an anomaly shows, and in brackets the seed of the first. The readers that look for read "
         "skew write nothing.\n\n" +
         trimmed(line);
}

std::string line_of(const Row& row) {
  const char* const fewer = std::getenv("NETSPLIT_SEEDS");
  const std::uint64_t seeds = fewer ? std::stoull(fewer) : kSeeds;
  std::vector<std::uint64_t> runs(probes().size()), first(probes().size());
  database::Promise promise = database::Promise::strict_serializable;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    const Played played = play(row, seed);
    promise = std::min(promise, played.promise);
    for (std::size_t p = 0; p < probes().size(); ++p)
      if (played.shown.find(probes()[p].letter) != std::string::npos && runs[p]++ == 0) first[p] = seed;
  }
  std::string line = fmt::format("{:{}}{:{}}", row.name, kNameWidth, checkers::claim_of(promise).name, kPromiseWidth);
  line += fmt::format("{:<{}}", seeds, kRunsWidth);
  for (std::size_t p = 0; p < probes().size(); ++p)
    line += fmt::format("{:{}}", runs[p] == 0 ? "-" : fmt::format("{} ({})", runs[p], first[p]), kCellWidth);
  return trimmed(line);
}

/// Empty if it has none.
std::string kept_line(const std::string& table, const Row& row) {
  const std::size_t at = table.find(fmt::format("\n{:{}}", row.name, kNameWidth));
  return at == std::string::npos ? std::string() : table.substr(at + 1, table.find('\n', at + 1) - at);
}

/// The first seeds, and the first run of each cell.
void check_row(const Row& row, const std::string& line) {
  INFO(row.name);
  REQUIRE_FALSE(line.empty());
  std::vector<std::uint64_t> first, seeds{1, thorough<std::uint64_t>(2, 1)};
  for (std::size_t p = 0; p < probes().size(); ++p) {
    INFO(probes()[p].column);
    const std::string cell = line.substr(kNameWidth + kPromiseWidth + kRunsWidth + p * kCellWidth, kCellWidth);
    first.push_back(cell.starts_with('-') ? 0 : std::stoull(cell.substr(cell.find('(') + 1)));
    CHECK((first[p] > 0) == (row.shows.find(probes()[p].letter) != std::string_view::npos));
    if (first[p] > 0) seeds.push_back(first[p]);
  }
  std::sort(seeds.begin(), seeds.end());
  seeds.erase(std::unique(seeds.begin(), seeds.end()), seeds.end());
  for (const std::uint64_t seed : seeds) {
    const std::string shown = play(row, seed).shown;
    for (std::size_t p = 0; p < probes().size(); ++p) {
      INFO(probes()[p].column << ", seed " << seed);
      if (seed <= first[p]) CHECK((shown.find(probes()[p].letter) != std::string::npos) == (seed == first[p]));
    }
  }
}

}  // namespace

TEST_CASE("the table of isolation levels against anomalies", "[database]") {
  const char* const path = NETSPLIT_SOURCE_DIR "/tests/protocols/database/isolation_table.txt";
  std::string table = kept_table(path);
  // NETSPLIT_RECORD=Spanner makes only the rows with that word again, and NETSPLIT_SEEDS=100 fewer runs.
  if (const char* record = std::getenv("NETSPLIT_RECORD")) {
    std::string now = heading();
    for (const Row& row : kRows) {
      const bool anew = std::string_view(record) == "1" || row.name.find(record) != std::string_view::npos;
      now += anew ? line_of(row) : kept_line(table, row);
    }
    table = kept_table(path, now);
  }
  CHECK(table.starts_with(heading()));
  for (const Row& row : kRows) check_row(row, kept_line(table, row));
}

}  // namespace netsplit::isolation_table_test
