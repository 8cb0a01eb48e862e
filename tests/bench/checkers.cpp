#include <algorithm>

#include "core/checkers/consistency/causal.h"
#include "core/checkers/consistency/levels.h"
#include "core/checkers/consistency/sequential.h"
#include "core/checkers/consistency/staleness.h"
#include "core/checkers/linearizability/linearizability.h"
#include "core/checkers/streams/streams.h"
#include "core/checkers/transactions/transactions.h"
#include "core/formats/read_history.h"
#include "core/scenario/run.h"
#include "tests/bench/bench.h"
#include "tests/checkers/consistency/weak_history.h"
#include "tests/checkers/random_history.h"
#include "tests/checkers/streams/random_streams.h"
#include "tests/checkers/transactions/random_transactions.h"

// Linearizability of histories like those that Porcupine, the fastest public checker, was measured with on such a machine;
// the targets are a third of its times. Then weaker levels, transactions, and sends and polls.
namespace netsplit::bench {
namespace {

using checkers::History;
using checkers::RandomHistory;

/// The same kind of history on many keys at once.
History on_keys(RandomHistory how, std::size_t keys, std::uint64_t seed) {
  History all;
  for (std::size_t k = 0; k < keys; ++k) {
    const History one = random_history(how, seed + k);
    all.processes = one.processes;
    const auto again = [&](checkers::Atom atom) {
      return atom == checkers::kNothing ? atom : all.atoms.of(one.atoms.text(atom));
    };
    for (checkers::Call c : one.calls) {
      c.object = all.atoms.of("k" + std::to_string(k));
      c.value = again(c.value);
      c.expected = again(c.expected);
      c.result = again(c.result);
      c.invoked = c.invoked * keys + k;
      if (c.known()) c.answered = c.answered * keys + k;
      all.calls.push_back(c);
    }
  }
  std::sort(all.calls.begin(), all.calls.end(), [](const auto& a, const auto& b) { return a.invoked < b.invoked; });
  return all;
}

double milliseconds(const std::vector<History>& histories) {
  return best_milliseconds([&] {
    for (const History& h : histories) {
      checkers::LinearizabilityCheck check(h, *checkers::guess_model(h));
      while (check.searching()) check.advance(100'000);
    }
  });
}

std::vector<History> one(const RandomHistory& how, std::size_t keys, std::uint64_t seed) {
  std::vector<History> histories;
  histories.push_back(on_keys(how, keys, seed));
  return histories;
}

/// Copies that lag behind one log: the weaker levels.
void bench_levels(const Options& options, Report& report) {
  using namespace checkers;
  const std::size_t calls = options.quick ? 10'000 : 100'000;
  const History h =
      replicated_history({.processes = 50, .calls = calls, .objects = 1'000, .lag = 500, .wrong_in = 0}, 7);
  const ReadsFrom reads = read_from(h);
  const std::string size = " of " + std::to_string(calls) + " operations, 50 processes, 1,000 keys";
  const auto add = [&](std::string_view what, auto work) {
    report.add("checkers", std::string(what) + size, best_milliseconds(work), "ms");
  };
  const ModelEntry& model = *find_model("register");
  add(name_of(Level::sequential), [&] { check_sequential(h, model); });
  add(name_of(Level::causal_convergence), [&] { check_sessions(h, reads, {true, true, true, true}); });
  add(name_of(Level::causal), [&] { check_causal(h, reads); });
  add(name_of(Level::monotonic_reads), [&] { check_sessions(h, reads, {.monotonic_reads = true}); });
  add("staleness", [&] { measure_staleness(reads, [](Moment m) { return Time(static_cast<std::int64_t>(m)); }); });
}

double milliseconds(const checkers::TransactionHistory& history) {
  bool right = true;
  const double best = best_milliseconds([&] { right &= checkers::check_transactions(history).anomalies.empty(); });
  return right ? best : 1e9;  // that would be another measurement
}

/// Ten times as many transactions should take about ten times as long.
void bench_transactions(bool lists, const Options& options, Report& report) {
  const std::size_t many = options.quick ? 10'000 : 100'000;
  const std::string of = lists ? " transactions over lists" : " transactions over registers";
  const double few = milliseconds(checkers::serial_transactions({.lists = lists, .transactions = many / 10}, 4));
  const double all = milliseconds(checkers::serial_transactions({.lists = lists, .transactions = many}, 4));
  report.at_most("checkers", std::to_string(many) + of, all, "ms", static_cast<double>(many) / 50);
  report.at_most("checkers", std::to_string(many) + of + " / ten times a tenth", all / few / 10, "", 2,
                 "linear cost: 1");
}

/// From what the watch has gathered to the verdict on what the server promised.
void bench_database(const Options& options, Report& report) {
  const std::size_t many = options.quick ? 10'000 : 100'000;
  const auto loaded = load_scenario(R"({"version": 1, "title": "Transfers", "until": "1h",
    "nodes": [{"name": "db", "role": "mysql.server"},
              {"name": "c", "role": "database.client",
               "config": {"servers": "db", "clients": 16, "keys": 1000, "isolation": "serializable", "think_time": "1ms"}}],
    "network": {"default": {"latency": {"uniform": ["200us", "1ms"]}}}})",
                                    "transfers");
  const auto& scenario = std::get<Scenario>(loaded);
  checkers::StoreWatch store;
  ScenarioRun run(scenario, {}, scenario.until, &store);
  while (run.operations(Outcome::ok) < many && !run.advance(100)) {}
  bool right = run.operations(Outcome::ok) >= many;
  const double best = best_milliseconds(
      [&] { right &= judge_levels(scenario, store, run.world()).at(0).answer == checkers::Answer::holds; });
  report.at_most("checkers", std::to_string(many) + " transactions of a run: transfers in MySQL", right ? best : 1e9,
                 "ms", static_cast<double>(many) / 500);
}

/// From the text to the verdict, at offsets from 2^62 on.
void bench_streams(const Options& options, Report& report) {
  namespace streams = checkers::streams;
  const std::size_t many = options.quick ? 100'000 : 1'000'000;
  const std::string text =
      streams::random_streams({.operations = many, .processes = 10, .first_offset = streams::Offset{1} << 62}, 5);
  const double start = cpu_seconds();
  const auto read = read_history(text);
  const auto verdict = check_streams(std::get<streams::StreamHistory>(std::get<ReadHistory>(read).history));
  const double took = verdict.answer() == checkers::Answer::holds ? (cpu_seconds() - start) * 1e3 : 1e9;
  report.at_most("checkers", std::to_string(many) + " operations of sends and polls, read and checked", took, "ms",
                 static_cast<double>(many) / 100);
}

}  // namespace

void bench_checkers(const Options& options, Report& report) {
  const std::string porcupine = "Porcupine*: three times the target";
  std::vector<History> registers;
  for (std::uint64_t seed = 0; seed < 102; ++seed)
    registers.push_back(checkers::random_history({.model = "cas_register",
                                                  .processes = 5,
                                                  .calls = 80,
                                                  .values = 5,
                                                  .unknown_in = 5,
                                                  .wrong_in = seed % 3 == 0 ? 80u : 0u},
                                                 seed));
  report.at_most("checkers", "102 registers of 80 operations, a fifth unknown", milliseconds(registers), "ms", 128,
                 porcupine);
  const RandomHistory kv{.model = "kv", .processes = 6, .calls = 170, .values = 50, .unknown_in = 1'000'000};
  report.at_most("checkers", "1,700 operations, 6 at once on each of 10 keys", milliseconds(one(kv, 10, 1)), "ms", 54,
                 porcupine);
  RandomHistory wrong = kv;
  wrong.calls = 200;
  wrong.wrong_in = 400;
  report.at_most("checkers", "2,000 operations, some answers wrong", milliseconds(one(wrong, 10, 2)), "ms", 7,
                 porcupine);
  RandomHistory crowd = kv;
  crowd.processes = 25;
  report.add("checkers", "1,700 operations, 25 at once on each of 10 keys", milliseconds(one(crowd, 10, 1)), "ms");
  const std::size_t keys = options.quick ? 100 : 1'000;
  const RandomHistory many{.model = "kv", .processes = 5, .calls = 100, .values = 20, .unknown_in = 200};
  report.at_most("checkers", "100 operations on each of " + std::to_string(keys) + " keys",
                 milliseconds(one(many, keys, 3)), "ms", static_cast<double>(keys));
  if (!options.record) bench_levels(options, report);
  for (const bool lists : {true, false}) bench_transactions(lists, options, report);
  bench_database(options, report);
  bench_streams(options, report);
}

}  // namespace netsplit::bench
