#include "core/protocols/corrections.h"

#include <fmt/format.h>
#include <catch2/catch_test_macros.hpp>

#include <algorithm>
#include <fstream>
#include <sstream>

#include "core/protocols/catalog.h"
#include "core/scenario/scenario.h"

namespace netsplit::corrections_test {
namespace {

using Numbers = std::vector<unsigned>;

/// The corrections of a scenario with these nodes, followed by these further fields.
Numbers since(StatedRules rules, std::string_view nodes, std::string_view more = "",
              const std::vector<PlacedCommand>& commands = {}) {
  const auto loaded = load_scenario(fmt::format(R"({{"version": 1, "nodes": [{}]{}}})", nodes, more), "test");
  if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
  Numbers numbers;
  for (const Correction* correction : corrections_since(rules, std::get<Scenario>(loaded).spec, commands))
    numbers.push_back(correction->number);
  return numbers;
}

constexpr std::string_view kServers = R"({"name": "s1..s3", "role": "raft.server"})";

}  // namespace

TEST_CASE("the upgrade notes list every correction, and no other", "[corrections]") {
  std::ifstream page(NETSPLIT_SOURCE_DIR "/core/link/UPGRADING.md");
  std::vector<std::string> rows;
  for (std::string line; std::getline(page, line);)
    if (line.starts_with("| ") && line[2] >= '1' && line[2] <= '9') rows.push_back(line);
  REQUIRE(rows.size() == corrections().size());
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const Correction& correction = corrections()[i];
    INFO(rows[i]);
    CHECK(correction.number == i + 1);
    CHECK(
        rows[i].starts_with(fmt::format("| {} | {} | {} |", correction.number, correction.since,
                                        correction.changes == Correction::Changes::records ? "records" : "verdicts")));
    CHECK(rows[i].ends_with(fmt::format("| {} |", correction.rule)));
  }
  CHECK(corrections().back().since == kRulesVersion);
}

TEST_CASE("corrections name only roles that exist", "[corrections][full]") {
  const auto roles = catalog();
  for (const Correction& correction : corrections()) {
    std::istringstream names{std::string(correction.roles)};
    for (std::string name; names >> name;) {
      INFO(name);
      CHECK(std::any_of(roles.begin(), roles.end(),
                        [&](const RoleEntry& role) { return role.name == name || role.name.starts_with(name + '.'); }));
    }
  }
}

TEST_CASE("a correction applies to older rules, and only to runs with its roles", "[corrections]") {
  const std::string with_client = std::string(kServers) + R"(, {"name": "c", "role": "kv.client"})";
  CHECK(since(1, kServers) == Numbers{1});
  CHECK(since(1, with_client) == Numbers{1, 2});
  CHECK(since(std::nullopt, with_client) == Numbers{1, 2});
  CHECK(since(kRulesVersion, with_client).empty());
}

TEST_CASE("a run with a role that the first release lacked is not from that release", "[corrections][full]") {
  CHECK(
      since(std::nullopt, R"({"name": "s1..s3", "role": "paxos.server"}, {"name": "c", "role": "kv.client"})").empty());
}

TEST_CASE("corrections of the engine apply where cores or duplicates are", "[corrections]") {
  CHECK(since(1, R"({"name": "s1..s3", "role": "raft.server", "cpu": {"cores": 2}})") == Numbers{1, 14});
  CHECK(since(1, kServers, R"(, "network": {"default": {"duplicate": 0.1}})") == Numbers{1, 15});
  CHECK(since(1, kServers, "", {{Time{}, 0, command::DuplicateMessage{3}}}) == Numbers{1, 15});
  CHECK(since(1, kServers, "", {{Time{}, 0, command::DropMessage{3}}}) == Numbers{1});
}

}  // namespace netsplit::corrections_test
