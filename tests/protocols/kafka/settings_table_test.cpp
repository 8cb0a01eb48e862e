// Which settings do I need? The answer is settings.md, which NETSPLIT_RECORD=1 writes anew.
#include <fmt/format.h>

#include <array>
#include <atomic>
#include <cstdio>
#include <cstdlib>

#include "core/base/rng.h"
#include "core/protocols/kafka/claims.h"
#include "core/search/parallel.h"
#include "tests/kept_table.h"
#include "tests/protocols/kafka/lab.h"
#include "tests/thorough.h"

namespace netsplit::kafka::settings_table_test {
namespace {

constexpr const char* kPath = NETSPLIT_SOURCE_DIR "/tests/protocols/kafka/settings.md";
constexpr std::array kHarms{&kNoRecordLost, &kWrittenOnce, &kInOrderWithinAKey};

struct Settings {
  std::string_view acks;
  bool idempotent = false;
  int min_isr = 1;
  bool unclean = false;
  std::string cells() const { return fmt::format("| {} | {} | {} | {} |", acks, idempotent, min_isr, unclean); }
};

std::vector<Settings> all_settings() {
  std::vector<Settings> rows;
  for (const Settings& producer : {Settings{"0"}, Settings{"1"}, Settings{"all"}, Settings{"all", true}})
    for (const int min_isr : {1, 2})
      for (const bool unclean : {true, false}) rows.push_back({producer.acks, producer.idempotent, min_isr, unclean});
  return rows;
}

/// In a script, {0} is when the trouble begins, {1} how long the leader is alone, {2} the end of that, and {3} how long
/// the fault itself lasts.
struct Trouble {
  std::string_view title;
  std::string_view story;
  std::string_view script;
};
constexpr std::array kTroubles{
    Trouble{
        "Answers get lost", "For a while, nothing that the leader sends reaches the producer.",
        R"({{"at": "{0}ms", "do": "cut", "from": "the leader of orders-0", "to": "p", "one_way": true, "for": "{3}ms"}})"},
    Trouble{"The leader is killed", "Its process ends without warning, and starts again. Its machine stays up.",
            R"({{"at": "{0}ms", "do": "tell", "node": "the leader of orders-0",
                 "request": {{"stop": {{"signal": "kill", "for": "{3}ms"}}}}}})"},
    Trouble{"The leader is alone for a while",
            "The followers can't reach the leader, often for long enough to leave the ISR. Then they come back.",
            R"({{"at": "{0}ms", "do": "cut", "from": "the leader of orders-0", "to": "b1..b3", "for": "{1}ms"}})"},
    Trouble{"The leader is alone, and then killed",
            "The same, but the leader's process is killed before they are back.",
            R"({{"at": "{0}ms", "do": "cut", "from": "the leader of orders-0", "to": "b1..b3", "for": "{1}ms"}},
               {{"at": "{2}ms", "do": "tell", "node": "the leader of orders-0",
                 "request": {{"stop": {{"signal": "kill", "for": "{3}ms"}}}}}})"},
    Trouble{"The leader is alone, and then loses power",
            "The same, but the leader also loses what it had not flushed, which is all of this short run.",
            R"({{"at": "{0}ms", "do": "cut", "from": "the leader of orders-0", "to": "b1..b3", "for": "{1}ms"}},
               {{"at": "{2}ms", "do": "crash", "node": "the leader of orders-0", "for": "{3}ms"}})"},
};

std::string text_of(const Settings& s, const Trouble& trouble, std::uint64_t seed) {
  Rng rng{seed};
  const std::uint64_t begins = 450 + rng.below(100);
  const std::uint64_t alone = 50 + rng.below(500);
  const std::uint64_t lasts = 100 + rng.below(500);
  return fmt::format(
      R"({{"version": 1, "seed": {}, "until": "2200ms", "network": {{"default": {{"latency": {{"uniform": ["1ms", "15ms"]}}}}}},
  "nodes": [{{"name": "k", "role": "kafka.controller", "config": {{"broker.session.timeout.ms": 300,
    "controller.quorum.election.timeout.ms": 10, "controller.quorum.fetch.timeout.ms": 2000}}}},
  {{"name": "b1..b3", "role": "kafka.broker", "config": {{"default.replication.factor": 3, "min.insync.replicas": {},
    "unclean.leader.election.enable": {}, "topics": [{{"name": "orders"}}], "broker.heartbeat.interval.ms": 200,
    "replica.lag.time.max.ms": 200, "replica.fetch.wait.max.ms": 150, "replica.fetch.backoff.ms": 100,
    "replica.socket.timeout.ms": 200}}}},
  {{"name": "p", "role": "kafka.producer", "config": {{"acks": "{}", "enable.idempotence": {}, "request.timeout.ms": 300,
    "retry.backoff.ms": 50, "retry.backoff.max.ms": 200, "keys": 1, "rate": 50, "start": "300ms", "stop": "1200ms"}}}}],
  "faults": [{}]}})",
      seed, s.min_isr, s.unclean, s.acks, s.idempotent,
      fmt::format(fmt::runtime(trouble.script), begins, alone, begins + alone, lasts));
}

using Harms = std::array<bool, kHarms.size()>;

std::vector<Harms> harms_in(const Settings& s, const Trouble& trouble, std::uint64_t first, std::size_t seeds,
                            unsigned threads = 1) {
  std::vector<Harms> harms(seeds);
  std::atomic<std::size_t> next{0};
  const auto work = [&](unsigned) {
    for (std::size_t i = next++; i < seeds; i = next++) {
      lab::Play played{lab::scenario_of(text_of(s, trouble, first + i))};
      played.to_end();
      for (std::size_t h = 0; h < kHarms.size(); ++h) harms[i][h] = played.breaks(*kHarms[h]);
    }
  };
  if (threads > 1)
    search::in_parallel(threads, work);
  else
    work(0);
  return harms;
}

std::string table_over(std::size_t seeds) {
  std::string text = fmt::format(
      "# Which settings do I need?\n\n"
      "Each figure says in how many of {} runs an acknowledged record was lost, a record was in the log twice, or "
      "records of one\n"
      "key were out of order. The first such seed is in brackets. With `acks=0`, a record counts as acknowledged once "
      "it is sent.\n\n"
      "One producer sends 50 records a second to one partition with three replicas. It retries, with up to five "
      "requests in\n"
      "flight. Timeouts are fractions of a second, and the fault comes in every run, so the figures show what can "
      "happen, not how\n"
      "often it does in production. Brokers don't flush here, so no row would survive a power cut of all replicas at "
      "once.\n",
      seeds);
  for (const Trouble& trouble : kTroubles) {
    text += fmt::format(
        "\n## {}\n\n{}\n\n| acks | idempotence | min.insync.replicas | unclean election | lost | doubled | reordered "
        "|\n"
        "| --- | --- | --- | --- | ---: | ---: | ---: |\n",
        trouble.title, trouble.story);
    for (const Settings& s : all_settings()) {
      const std::vector<Harms> runs = harms_in(s, trouble, 1, seeds, 2);
      text += s.cells();
      for (std::size_t h = 0; h < kHarms.size(); ++h) {
        const auto harmed = [h](const Harms& run) { return run[h]; };
        const auto first = std::find_if(runs.begin(), runs.end(), harmed);
        text += first == runs.end()
                    ? " 0 |"
                    : fmt::format(" {} ({}) |", std::count_if(first, runs.end(), harmed), first - runs.begin() + 1);
      }
      text += "\n";
    }
  }
  return text;
}

struct Kept {
  std::uint64_t runs = 0;
  std::uint64_t first = 0;
};

std::array<Kept, kHarms.size()> kept_row(const std::string& table, const Settings& s, const Trouble& trouble) {
  std::size_t at = table.find("\n" + s.cells(), table.find(fmt::format("## {}\n", trouble.title)));
  REQUIRE(at != std::string::npos);
  at += s.cells().size() + 1;
  std::array<Kept, kHarms.size()> row;
  for (Kept& kept : row) {
    char* end = nullptr;
    kept.runs = std::strtoull(table.c_str() + at, &end, 10);
    if (kept.runs > 0) kept.first = std::strtoull(end + 2, nullptr, 10);
    at = table.find('|', at) + 1;
  }
  return row;
}

TEST_CASE("the table of Kafka's settings says what is lost, doubled and reordered", "[kafka]") {
  long_pass_only("the table is the same from every build");
  const char* fewer = std::getenv("NETSPLIT_SEEDS");
  const std::string table = std::getenv("NETSPLIT_RECORD")
                                ? kept_table(kPath, table_over(fewer ? std::strtoul(fewer, nullptr, 10) : 1000))
                                : kept_table(kPath);
  for (const Trouble& trouble : kTroubles)
    for (const Settings& s : all_settings()) {
      const auto row = kept_row(table, s, trouble);
      const std::vector<Harms> runs = harms_in(s, trouble, 1, 3);
      for (std::size_t h = 0; h < kHarms.size(); ++h) {
        INFO(trouble.title << " " << s.cells() << " " << kHarms[h]->name);
        // What Kafka promises, whatever is recorded.
        if (s.idempotent && (h > 0 || s.min_isr == 2)) CHECK(row[h].runs == 0);
        bool seen = std::any_of(runs.begin(), runs.end(), [h](const Harms& run) { return run[h]; });
        // A change to the model moves a rare failure to another seed.
        for (std::uint64_t i = 0; row[h].runs > 0 && !seen && i <= 1000; ++i)
          seen = harms_in(s, trouble, i == 0 ? row[h].first : i, 1).front()[h];
        CHECK(seen == (row[h].runs > 0));
      }
    }
}

TEST_CASE("Kafka's details.md shows the table of settings", "[kafka]") {
  long_pass_only("the table is the same from every build");
  const std::string table = kept_table(kPath);
  const std::string page = kept_table("core/protocols/kafka/details.md");
  for (const Settings& s : all_settings()) {
    std::string line = s.cells();
    for (const Trouble& trouble : kTroubles) {
      const auto row = kept_row(table, s, trouble);
      line += fmt::format(" {} / {} / {} |", row[0].runs, row[1].runs, row[2].runs);
    }
    INFO("the page should have: " << line);
    CHECK(page.find(line + "\n") != std::string::npos);
  }
}

}  // namespace
}  // namespace netsplit::kafka::settings_table_test
