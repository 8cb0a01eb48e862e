#include "tests/protocols/mutations.h"

#include <catch2/catch_test_macros.hpp>

#include "tests/protocols/sql/random_runs.h"

namespace netsplit::sql {

TEST_CASE("every mutation of PostgreSQL is caught", "[sql][property]") {
  check_mutations({.folder = "sql", .roles = "postgres", .random_text = [](Rng& rng, std::string_view mutation) {
                     return random_mutated(rng, true, mutation);
                   }});
}

}  // namespace netsplit::sql
