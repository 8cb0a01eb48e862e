#include "tests/protocols/levels.h"

#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>
#include <cstdlib>
#include <utility>

#include "core/checkers/consistency/level_claims.h"
#include "core/checkers/models/model.h"
#include "core/scenario/run.h"
#include "tests/protocols/random_runs.h"

namespace netsplit {

using checkers::Level;

Claims broken_in(const std::string& text, std::string_view together, bool one_value) {
  const auto loaded = load_scenario(text, "levels");
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
  const auto& scenario = std::get<Scenario>(loaded);
  checkers::StoreWatch seen;
  ScenarioRun run(scenario, {}, scenario.until, &seen);
  while (!run.advance(1'000'000)) {}
  Claims broken;
  for (const Violation& v : run.world().violations())
    broken.insert(v.claim->name == together ? kTogether : v.claim->name);
  if (!one_value) return broken;
  const checkers::History history = checkers::sessions_of(seen, run.world());
  const checkers::LevelsFound found = checkers::strongest_levels(history, *checkers::guess_model(history));
  for (const checkers::LevelResult& level : found.levels) {
    if (level.answer == checkers::Answer::broken) broken.insert(name_of(level.level));
    if (level.answer == checkers::Answer::unknown) broken.insert("undecided");  // which nothing may be
  }
  return broken;
}

Claims all_levels() {
  Claims all;
  for (const Level level : checkers::levels()) all.insert(name_of(level));
  return all;
}

std::string setting_of(std::string_view role, std::string_view setting, Day day) {
  constexpr std::array<std::string_view, kDays> names{"calm", "faults", "clocks"};
  return fmt::format("{:19}  {:44}  {:6}", role, setting, names[static_cast<std::size_t>(day)]);
}

namespace {

/// One server crashes, and one or two lose sight of the others. The first server leads where somebody does from the start, so it is hit
/// most.
std::string random_faults(Rng& rng, const StoreSetting& store) {
  const auto server = [&] {
    const bool first = rng.below(2) == 0;
    const std::uint64_t any = 1 + rng.below(5);
    return first ? 1 : any;
  };
  const std::uint64_t crashes = server();
  const std::uint64_t crash_at = 50 + rng.below(450);
  const std::uint64_t crash_for = 50 + rng.below(350);
  const std::uint64_t alone = server();
  const std::uint64_t with = server();
  const std::uint64_t cut_at = 50 + rng.below(450);
  const std::uint64_t cut_for = 50 + rng.below(350);
  std::string rest = store.master.empty() ? "" : fmt::format(R"(, "{}")", store.master);
  for (std::uint64_t i = 1; i <= 5; ++i)
    if (i != alone && i != with) rest += fmt::format(R"(, "s{}")", i);
  const std::string side = alone == with ? fmt::format(R"("s{}")", alone) : fmt::format(R"("s{}", "s{}")", alone, with);
  return fmt::format(R"({{"at": "{}ms", "do": "crash", "node": "s{}", "for": "{}ms"}},
    {{"at": "{}ms", "do": "cut", "name": "apart", "from": [{}], "to": [{}], "for": "{}ms"}})",
                     crash_at, crashes, crash_for, cut_at, side, rest.substr(2), cut_for);
}

/// Three people read and write two keys for a while, each at the server that answered last. Much later, when all has healed, five others
/// read them once more: each at another server.
std::string text_of(const StoreSetting& store, Day day, std::uint64_t seed) {
  Rng rng = Rng::stream(seed, "levels");
  std::string nodes;
  for (int i = 1; i <= 5; ++i) {
    const std::int64_t off = day == Day::clocks ? static_cast<std::int64_t>(rng.below(101)) - 50 : 0;
    nodes += fmt::format(
        R"({{"name": "s{}", "role": "{}", "region": "store", "clock": {{"offset": "{}ms"}}, "config": {{{}}}}},
          {{"name": "r{}", "role": "kv.client", "config": {{"servers": "{}", "keys": 2, "reads": 1, "think_time": "5ms",
            "timeout": "100ms", "max_operations": 3, "retries": 0, "start": "2s"}}}}, )",
        i, store.role, off, store.config, i, store.in_parts ? store.front : fmt::format("s{}", i));
  }
  std::string faults = store.events + (day == Day::faults ? random_faults(rng, store) : std::string());
  if (faults.ends_with(',')) faults.pop_back();
  const char* trouble = day == Day::faults ? R"(, "loss": 0.02, "duplicate": 0.05)" : "";
  const std::string aim =
      store.together.empty()
          ? ""
          : fmt::format(R"("eventually": [{{"claim": "{}", "from": "1s", "by": "2200ms"}}])", store.together);
  return fmt::format(
      R"({{"version": 1, "seed": {}, "until": "2300ms", "defaults": {{"disk": {{"sync": "1ms"}}}}, "nodes": [{}
        {{"name": "c1..c3", "role": "kv.client", "config": {{"servers": "{}", "keys": 2, "think_time": {{"uniform": ["1ms", "15ms"]}},
          "timeout": "100ms", "retries": 0, "stop": "600ms"}}}}{}],
        "network": {{"default": {{"latency": {{"exponential": {{"mean": "4ms"}}}}}},
          "links": [{{"from": "region=store", "to": "region=store"{}}}]}}, "faults": [{}], "expect": {{{}}}}})",
      seed, nodes, store.front.empty() ? "s1..s5" : store.front, store.others, trouble, faults, aim);
}

SettingRow row_of(const StoreSetting& store, Day day) {
  SettingRow row{.setting = setting_of(store.role, store.setting, day),
                 .broken_in =
                     [store, day](std::uint64_t seed) {
                       return broken_in(text_of(store, day, seed), store.together, store.one_value);
                     },
                 .may_break = store.gives_up,
                 .irrelevant = store.one_value ? Claims{} : all_levels()};
  if (store.together.empty()) row.irrelevant.insert(kTogether);
  if (row.may_break.erase(store.together) > 0) row.may_break.insert(kTogether);
  const std::optional<Level> kept = store.keeps[static_cast<std::size_t>(day)];
  for (const Level level : checkers::levels())
    if (!kept || !checkers::implies(*kept, level)) row.may_break.insert(name_of(level));
  return row;
}

LevelsTable table_of(std::string_view family) {
  LevelsTable table{
      .file = fmt::format("{}/tests/protocols/levels/{}.txt", NETSPLIT_SOURCE_DIR, family),
      .about =
          "What broke in 1,000 random runs of each line. `12 @7`: 12 of them broke it, and that with seed 7 was the "
          "first.\n"
          "Five servers and three clients, who stay with the server that answered them last. calm: messages overtake "
          "one another.\n"
          "faults: besides, a server crashes, one or two are cut off, and messages between servers get lost or come "
          "twice.\n"
          "clocks: calm, and the servers' clocks are off by up to 50 ms; left out where nobody looks at them.\n\n",
      .columns = {},
      .rows = {}};
  for (const Level level : checkers::levels()) table.columns.push_back(name_of(level));
  table.columns.push_back(kTogether);
  return table;
}

/// Recording makes all runs again, which takes minutes.
void check(const LevelsTable& table) {
  std::getenv("NETSPLIT_RECORD") ? check_all_runs(table) : check_some_runs(table);
}

}  // namespace

void check_levels(std::string_view family, const std::vector<StoreSetting>& stores) {
  LevelsTable table = table_of(family);
  for (const StoreSetting& store : stores)
    for (const Day day : {Day::calm, Day::faults, Day::clocks})
      if (day != Day::clocks || store.by_clock) table.rows.push_back(row_of(store, day));
  check(table);
}

void check_claims(std::string_view family, std::vector<SettingRow> rows) {
  LevelsTable table = table_of(family);
  table.rows = std::move(rows);
  check(table);
}

}  // namespace netsplit
