#include "tests/protocols/levels.h"

#include <catch2/catch_test_macros.hpp>

namespace netsplit::epaxos {

TEST_CASE("EPaxos is linearizable with either fast quorum, and the table says so", "[property][levels][epaxos]") {
  const auto keeps = always(checkers::Level::linearizable);
  check_levels("epaxos", {{.role = "epaxos.server",
                           .setting = "fast quorum: 3 of 5",
                           .config = R"("recovery_timeout": "60ms")",
                           .together = "Stores Agree",
                           .keeps = keeps},
                          {.role = "epaxos.server",
                           .setting = "fast quorum: 4 of 5",
                           .config = R"("recovery_timeout": "60ms", "fast_quorum": 4, "fast_wait": "10ms")",
                           .together = "Stores Agree",
                           .keeps = keeps}});
}

}  // namespace netsplit::epaxos
