#include "tests/protocols/levels_table.h"

#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <catch2/catch_test_macros.hpp>
#include <cstdlib>
#include <map>
#include <sstream>
#include <thread>

#include "core/search/parallel.h"
#include "tests/kept_table.h"
#include "tests/thorough.h"

namespace netsplit {
namespace {

constexpr std::uint64_t kRunsOfARow = 1'000;
constexpr std::uint64_t kRunsAgain = 10;  ///< of each row, when the tests run: others of each
constexpr std::size_t kNarrowest = 8;     ///< "999 @999"

struct Tally {
  std::uint64_t broken = 0;  ///< in so many runs
  std::uint64_t first = 0;   ///< the seed of the first of them
};
/// Of claims that were broken.
using Tallies = std::map<std::string, Tally, std::less<>>;

Tally tally_of(const std::string& text) {
  Tally tally;
  char at = 0;
  std::istringstream(text) >> tally.broken >> at >> tally.first;
  return tally;
}

std::size_t width_of(std::string_view column) { return std::max(column.size(), kNarrowest); }

std::string head_of(const LevelsTable& table) {
  std::string line(table.rows.front().setting.size(), ' ');
  for (const std::string_view column : table.columns) line += fmt::format("  {:>{}}", column, width_of(column));
  return table.about + line + "  of its own claims\n";
}

std::string line_of(const LevelsTable& table, const SettingRow& row, Tallies tallies) {
  std::string line = row.setting;
  for (const std::string_view column : table.columns) {
    std::string text = row.irrelevant.contains(column) ? "-" : "holds";
    if (const auto at = tallies.find(column); at != tallies.end()) {
      text = fmt::format("{} @{}", at->second.broken, at->second.first);
      tallies.erase(at);
    }
    line += fmt::format("  {:>{}}", text, width_of(column));
  }
  std::string others;
  for (const auto& [claim, tally] : tallies)
    others += fmt::format("{}{} {} @{}", others.empty() ? "" : ", ", claim, tally.broken, tally.first);
  return line + "  " + (others.empty() ? "all hold" : others) + "\n";
}

/// What line_of has written.
Tallies tallies_of(const LevelsTable& table, const SettingRow& row, const std::string& line) {
  Tallies tallies;
  std::size_t at = row.setting.size();
  for (const std::string_view column : table.columns) {
    const std::string text = line.substr(std::min(at, line.size()), 2 + width_of(column));
    if (const Tally tally = tally_of(text); tally.broken > 0) tallies[std::string(column)] = tally;
    at += text.size();
  }
  std::istringstream others(line.substr(std::min(at, line.size())));
  for (std::string text; std::getline(others, text, ',');) {
    const std::size_t begin = text.find_first_not_of(' ');
    const std::size_t number = text.find_last_of(' ', text.find('@') - 2);
    if (text.find('@') != std::string::npos)
      tallies[text.substr(begin, number - begin)] = tally_of(text.substr(number));
  }
  return tallies;
}

Tallies count(const SettingRow& row) {
  std::vector<Claims> broken(kRunsOfARow);
  std::atomic<std::uint64_t> next{0};
  search::in_parallel(std::max(1u, std::thread::hardware_concurrency()), [&](unsigned) {
    for (std::uint64_t i = next++; i < kRunsOfARow; i = next++) broken[i] = row.broken_in(i + 1);
  });
  Tallies tallies;
  for (std::uint64_t i = 0; i < kRunsOfARow; ++i)
    for (const std::string_view claim : broken[i])
      if (Tally& tally = tallies[std::string(claim)]; tally.broken++ == 0) tally.first = i + 1;
  return tallies;
}

std::string kept_line(const std::string& kept, const std::string& setting) {
  const std::size_t at = kept.find("\n" + setting + "  ");
  return at == std::string::npos ? std::string() : kept.substr(at + 1, kept.find('\n', at + 1) - at);
}

void check_row(const LevelsTable& table, std::size_t number, const Tallies& tallies) {
  const SettingRow& row = table.rows[number];
  std::set<std::uint64_t> seeds;
  for (std::uint64_t i = 0; i < kRunsAgain; ++i) seeds.insert(1 + (number * kRunsAgain + i) % kRunsOfARow);
  for (const auto& [claim, tally] : tallies) {
    INFO(claim);
    CHECK(row.may_break.contains(claim));
    seeds.insert(tally.first);
  }
  for (const std::uint64_t seed : seeds) {
    INFO("seed " << seed);
    const Claims broken = row.broken_in(seed);
    for (const std::string_view claim : broken) {
      INFO(claim);
      const auto at = tallies.find(claim);
      CHECK((at != tallies.end() && at->second.first <= seed));
    }
    for (const auto& [claim, tally] : tallies) {
      INFO(claim);
      CHECK((tally.first != seed || broken.contains(claim)));
    }
  }
}

}  // namespace

void check_some_runs(const LevelsTable& table) {
  long_pass_only("many runs, which are the same from every build");
  const std::string kept = kept_table(table.file.c_str());
  CHECK(kept.starts_with(head_of(table)));
  CHECK(static_cast<std::size_t>(std::count(kept.begin(), kept.end(), '\n')) ==
        static_cast<std::size_t>(std::count(table.about.begin(), table.about.end(), '\n')) + 1 + table.rows.size());
  for (std::size_t i = 0; i < table.rows.size(); ++i) {
    INFO(table.rows[i].setting);
    const std::string line = kept_line(kept, table.rows[i].setting);
    REQUIRE_FALSE(line.empty());
    check_row(table, i, tallies_of(table, table.rows[i], line));
  }
}

void check_all_runs(const LevelsTable& table) {
  const char* wanted = std::getenv("NETSPLIT_RECORD");
  const std::string only = wanted && wanted != std::string("1") ? wanted : "";
  const std::string kept = kept_table(table.file.c_str());
  std::string now = head_of(table);
  for (const SettingRow& row : table.rows) {
    const std::string line = kept_line(kept, row.setting);
    const bool again = line.empty() || row.setting.find(only) != std::string::npos;
    now += again ? line_of(table, row, count(row)) : line;
  }
  CHECK(kept_table(table.file.c_str(), now) == now);
}

}  // namespace netsplit
