#include "core/link/verification.h"

#include <catch2/catch_test_macros.hpp>

namespace netsplit::verification_test {
namespace {

using Result = Verification::Result;

/// One second of three servers, on a network that duplicates messages or one that doesn't.
struct Played {
  explicit Played(const std::string& duplicate = "0")
      : scenario(
            std::get<Scenario>(load_scenario(R"({"version": 1, "nodes": [{"name": "s1..s3", "role": "raft.server"}],
                              "network": {"default": {"duplicate": )" +
                                                 duplicate + "}}}",
                                             "three"))),
        world(scenario.spec) {
    world.run_until(ms(1000));
  }
  Verification with(StatedRules rules, std::uint64_t records_hash, std::uint64_t state_hash = 0) const {
    Link link;
    link.rules = rules;
    link.records_hash = records_hash;
    link.hash = state_hash;
    return verify(link, scenario.spec, world);
  }

  Scenario scenario;
  World world;
};

bool warns(const Verification& verification, std::string_view words) {
  return rules_warning(verification).find(words) != std::string::npos;
}

}  // namespace

TEST_CASE("the records hash alone decides whether a link gives the same run", "[link]") {
  const Played run;
  const std::uint64_t records = run.world.records_hash();
  CHECK(run.with(kRulesVersion, records, 1).result == Result::same);
  const Verification altered = run.with(kRulesVersion, records ^ 1, run.world.hash());
  CHECK(altered.result == Result::different);
  CHECK(rules_warning(altered).empty());
  CHECK(rules_warning(run.with(1, records)).empty());
  CHECK(warns(run.with(1, records ^ 1), "This is the corrected run, not the one that its author saw: (1) servers"));
  CHECK(warns(run.with(kRulesVersion + 1, records ^ 1), "update Netsplit"));
}

TEST_CASE("a state hash can verify an old link, but only a known correction refutes one", "[link]") {
  const Played run;
  const Verification same = run.with(std::nullopt, 0, run.world.hash());
  CHECK(same.result == Result::same);
  CHECK(rules_warning(same).empty());
  const Verification unverified = run.with(std::nullopt, 0, run.world.hash() ^ 1);
  CHECK(unverified.result == Result::unverified);
  CHECK(warns(unverified, "If this link is from the first release"));
  constexpr std::uint64_t kCorrectedRun = 0x76eedafd6829efc0;
  CHECK(run.with(std::nullopt, 0, kCorrectedRun).result == Result::different);
  const Verification no_hash = run.with(std::nullopt, 0);
  CHECK(no_hash.result == Result::no_hash);
  CHECK(warns(no_hash, "may change its run: (1)"));
}

TEST_CASE("a correction of verdicts is named even though the run is the same", "[link]") {
  const Played run("0.1");
  const Verification old = run.with(std::nullopt, 0, run.world.hash());
  CHECK(old.result == Result::same);
  CHECK(warns(old, "may change its verdicts: (15)"));
  CHECK(rules_warning(run.with(kRulesVersion, run.world.records_hash())).empty());
}

}  // namespace netsplit::verification_test
