#include <catch2/catch_test_macros.hpp>

#include "tests/protocols/mutations.h"
#include "tests/protocols/spanner/random_runs.h"

namespace netsplit::spanner {

TEST_CASE("every mutation of Spanner is caught", "[spanner][property]") {
  check_mutations({.folder = "spanner", .roles = "spanner", .random_text = &random_run});
}

}  // namespace netsplit::spanner
