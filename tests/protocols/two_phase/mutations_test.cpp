#include <catch2/catch_test_macros.hpp>

#include "tests/protocols/mutations.h"
#include "tests/protocols/two_phase/model_text.h"
#include "tests/protocols/two_phase/random_faults.h"
#include "tests/search/explore/systems.h"

namespace netsplit::two_phase {

TEST_CASE("every mutation of two phase is caught", "[property]") {
  static constexpr std::string_view kOfTheModel = "act_before_forward";
  check_mutations(
      {.folder = "two_phase",
       .roles = "two_phase",
       .random_text =
           [](Rng& rng, std::string_view m) {
             return m == kOfTheModel ? model_text("ACP_NB", 2, m, rng.below(1'000'000)) : random_faults(rng, m);
           },
       .small_text =
           [](std::string_view m) { return m == kOfTheModel ? model_text("ACP_NB", 2, m) : search::two_phase(3, m); }});
}

}  // namespace netsplit::two_phase
