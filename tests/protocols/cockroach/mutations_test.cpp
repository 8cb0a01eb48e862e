#include <catch2/catch_test_macros.hpp>

#include "tests/protocols/cockroach/random_runs.h"
#include "tests/protocols/mutations.h"

namespace netsplit::cockroach {

TEST_CASE("every mutation of CockroachDB is caught", "[cockroach][property]") {
  check_mutations({.folder = "cockroach", .roles = "cockroach", .random_text = &random_run});
}

}  // namespace netsplit::cockroach
