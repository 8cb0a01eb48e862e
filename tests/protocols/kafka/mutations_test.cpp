#include <catch2/catch_test_macros.hpp>

#include "tests/protocols/kafka/random_runs.h"
#include "tests/protocols/mutations.h"

namespace netsplit::kafka::mutations_test {

TEST_CASE("every mutation of Kafka is caught", "[property][kafka]") {
  check_mutations({.folder = "kafka", .roles = "kafka", .random_text = &random_runs::random_run});
}

}  // namespace netsplit::kafka::mutations_test
