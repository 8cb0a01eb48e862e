#include <catch2/catch_test_macros.hpp>

#include "core/protocols/cockroach/config.h"
#include "core/protocols/cockroach/mutations.h"
#include "tests/protocols/cockroach/random_runs.h"
#include "tests/protocols/cockroach/random_transactions.h"
#include "tests/protocols/mutations.h"

namespace netsplit::cockroach {
namespace {

/// Mistakes of ranges show where those change often, and mistakes of transactions where faults outlast them.
std::string run_for(Rng& rng, std::string_view mutation) {
  constexpr auto kOfRanges = static_cast<std::size_t>(Mutation::forget_closed);
  for (std::size_t i = 0; i < kOfRanges; ++i)
    if (kNodeMutations[i].name == mutation) return random_run(rng, mutation);
  return random_transactions(rng, mutation);
}

}  // namespace

TEST_CASE("every mutation of CockroachDB is caught", "[cockroach][property]") {
  check_mutations({.folder = "cockroach", .roles = "cockroach", .random_text = &run_for});
}

}  // namespace netsplit::cockroach
