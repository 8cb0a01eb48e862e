#include <catch2/catch_test_macros.hpp>

#include "tests/protocols/mutations.h"
#include "tests/protocols/probed_run.h"
#include "tests/protocols/prometheus/random_runs.h"
#include "tests/thorough.h"

namespace netsplit::prometheus {

TEST_CASE("every mutation of Prometheus is caught", "[prometheus][property]") {
  check_mutations({.folder = "prometheus", .roles = "prometheus", .random_text = &random_run});
}

TEST_CASE("Prometheus keeps its claims under random faults", "[prometheus][property]") {
  Rng rng = Rng::stream(1, "prometheus");
  for (int i = 0; i < thorough(400, 40); ++i) {
    const std::string text = random_run(rng, {});
    INFO(text);
    REQUIRE(ProbedRun(text).keeps_claims());
  }
}

}  // namespace netsplit::prometheus
