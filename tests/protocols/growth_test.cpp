#include "tests/protocols/growth.h"

#include <catch2/catch_test_macros.hpp>

#include "core/protocols/family.h"
#include "core/scenario/scenario.h"
#include "tests/code_allowed.h"

namespace netsplit::growth_test {
namespace {

TEST_CASE_METHOD(CodeAllowed, "each family gives the benchmark scenarios of its usual size, and of ten times that") {
  for (const Family* family : families()) {
    const std::vector<test::Growth> all = test::growth_of(name_of(*family));
    INFO(name_of(*family));
    CHECK_FALSE(all.empty());
    for (const test::Growth& growth : all) {
      INFO(growth.name);
      CHECK(growth.usual != growth.tenfold);
      CHECK(std::holds_alternative<Scenario>(load_scenario(growth.usual, "usual")));
      CHECK(std::holds_alternative<Scenario>(load_scenario(growth.tenfold, "tenfold")));
    }
  }
}

}  // namespace
}  // namespace netsplit::growth_test
