#include "tests/protocols/mutations.h"

#include <catch2/catch_test_macros.hpp>

#include "tests/protocols/aurora/random_runs.h"

namespace netsplit::aurora {

TEST_CASE("every mutation of Aurora is caught", "[aurora][property]") {
  check_mutations({.folder = "aurora", .roles = "aurora", .random_text = &random_run});
}

}  // namespace netsplit::aurora
