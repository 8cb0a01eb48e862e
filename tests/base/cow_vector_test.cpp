#include "core/base/cow_vector.h"

#include <catch2/catch_test_macros.hpp>

#include "core/base/rng.h"

namespace netsplit::cow_vector_test {
namespace {

TEST_CASE("copies of a shared vector keep what they had, however the original grows and changes") {
  Rng rng{1};
  CowVector<int> shared;
  std::vector<int> plain;
  std::vector<std::pair<CowVector<int>, std::vector<int>>> copies;
  for (int i = 0; i < 2100; ++i) {
    if (i % 512 == 0 || i == 32 || i == 33) copies.emplace_back(shared, plain);
    shared.push_back(i);
    plain.push_back(i);
    const std::size_t at = rng.below(plain.size());
    shared.write(at) = plain[at] = -i;
  }
  for (const auto& [copy, expected] : copies) {
    std::vector<int> found(copy.size());
    for (std::size_t i = 0; i < copy.size(); ++i) found[i] = copy[i];
    CHECK(found == expected);
  }
}

}  // namespace
}  // namespace netsplit::cow_vector_test
