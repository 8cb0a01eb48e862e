#include <catch2/catch_test_macros.hpp>

#include "tests/protocols/cross_shard/random_runs.h"
#include "tests/protocols/mutations.h"

namespace netsplit::cross_shard {

TEST_CASE("every mutation of the commit across shards is caught", "[cross_shard][property]") {
  check_mutations({.folder = "cross_shard", .roles = "cross_shard", .random_text = &random_run});
}

}  // namespace netsplit::cross_shard
