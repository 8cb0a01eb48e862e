#include <catch2/catch_test_macros.hpp>

#include "tests/protocols/datadog/random_runs.h"
#include "tests/protocols/mutations.h"

namespace netsplit::datadog {

TEST_CASE("every mutation of Datadog is caught", "[property]") {
  check_mutations({.folder = "datadog", .roles = "datadog", .random_text = &random_run});
}

}  // namespace netsplit::datadog
