#pragma once
#include <algorithm>
#include <catch2/interfaces/catch_interfaces_capture.hpp>
#include <cstdint>
#include <cstdlib>
#include <type_traits>
#include <vector>

#include "core/base/label.h"
#include "core/base/rng.h"
#include "tests/thorough.h"

namespace netsplit {

/// `many` of the items in the long pass, and otherwise `few`, in their order. The name of the test seeds the choice, so
/// that different tests cover different items. NETSPLIT_SAMPLE_SEED draws others.
template <class Items>
auto sample_of(const Items& items, std::size_t few, std::size_t many = SIZE_MAX) {
  const char* const other_seed = std::getenv("NETSPLIT_SAMPLE_SEED");
  Rng rng{fnv1a(Catch::getResultCapture().getCurrentTestName() + (other_seed ? other_seed : ""))};
  std::vector<std::remove_cvref_t<decltype(*std::begin(items))>> chosen;
  std::size_t left = std::size(items);
  const std::size_t wanted = std::min(thorough(many, few), left);
  for (const auto& item : items)
    if (rng.below(left--) < wanted - chosen.size()) chosen.push_back(item);
  return chosen;
}

}  // namespace netsplit
