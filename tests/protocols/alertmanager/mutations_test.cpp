#include <catch2/catch_test_macros.hpp>

#include "tests/protocols/alertmanager/random_runs.h"
#include "tests/protocols/mutations.h"

namespace netsplit::alertmanager {

TEST_CASE("every mutation of Alertmanager is caught", "[property][alertmanager]") {
  check_mutations({.folder = "alertmanager", .roles = "alertmanager", .random_text = &random_run});
}

}  // namespace netsplit::alertmanager
