#pragma once
#include <cstdint>
#include <string>
#include <string_view>

#include "tests/search/explore/systems.h"

namespace netsplit::two_phase {

inline std::string model_text(std::string_view specification, int participants, std::string_view mutation = "",
                              std::uint64_t seed = 1) {
  return fmt::format(
      R"({{"version": 1, "seed": {}, "until": "5s", "nodes": [{{"name": "model", "role": "two_phase.model",
                     "config": {{"specification": "{}", "participants": {}}}}}]{}}})",
      seed, specification, participants, search::with_mutation(mutation));
}

}  // namespace netsplit::two_phase
