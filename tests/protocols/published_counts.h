#pragma once
#include <catch2/matchers/catch_matchers_string.hpp>
#include <string>

#include "tests/kept_table.h"
#include "tests/search/explore/systems.h"

// How tests hold the table "States of published models" in tests/README.md to what `netsplit explore` finds.
namespace netsplit::published {

inline std::string grouped(std::uint64_t number) {
  std::string digits = std::to_string(number);
  for (std::size_t at = digits.size(); at > 3; at -= 3) digits.insert(at - 3, ",");
  return digits;
}

/// "288 / 1,146 / 11", with the depth in states as TLC counts it, or the way to a broken claim.
inline std::string explored(const std::string& text, const search::ExploreOptions& options = {}) {
  const World world = search::taken_over(text);
  search::Explorer explorer(world, options);
  while (explorer.advance(100'000)) {}
  if (explorer.broken())
    return fmt::format("{} broken in {} choices", explorer.broken()->finding.claim->name, explorer.path().size() - 1);
  CHECK(explorer.end() == search::Explorer::End::whole);
  const auto& counts = explorer.counts();
  return fmt::format("{} / {} / {}", grouped(counts.distinct), grouped(counts.generated), counts.depth + 1);
}

/// The row that begins with this has `ours` as a cell.
inline void check_row(const std::string& beginning, const std::string& ours,
                      const char* path = NETSPLIT_SOURCE_DIR "/tests/README.md") {
  const std::string page = kept_table(path);
  const std::size_t at = page.find("\n| " + beginning);
  INFO(beginning);
  REQUIRE(at != std::string::npos);
  CHECK_THAT(page.substr(at, page.find('\n', at + 1) - at), Catch::Matchers::ContainsSubstring("| " + ours + " |"));
}

}  // namespace netsplit::published
