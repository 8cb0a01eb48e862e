#include "core/search/explore/frontier.h"

#include <catch2/catch_test_macros.hpp>

#include "core/base/rng.h"

namespace netsplit::search::frontier_test {
namespace {

using State = std::vector<std::uint32_t>;

/// States of up to so many words of any size, some of them empty.
State state_of(std::uint32_t number, std::size_t most) {
  Rng rng{number + 1};
  State state(rng.below(most + 1));
  for (std::uint32_t& word : state) word = static_cast<std::uint32_t>(rng.next()) >> number % 32;
  return state;
}

bool holds(const Frontier& frontier, std::size_t i, std::uint32_t number, std::size_t most) {
  State there{1, 2, 3};
  return frontier.read(i, there) == number * 7ull && there == state_of(number, most);
}

}  // namespace

TEST_CASE("states come out as they went in, however large, and again after it was cleared") {
  Frontier frontier;
  for (const std::size_t most : {3u, 40u, 900u, 5'000u, 10u}) {
    frontier.clear();
    REQUIRE(frontier.size() == 0);
    for (std::uint32_t i = 0; i < 3'000; ++i) frontier.push(state_of(i, most), i * 7ull);
    REQUIRE(frontier.size() == 3'000);
    bool all = true;
    for (std::uint32_t i = 0; i < 3'000; ++i) all = all && holds(frontier, i, i, most);
    CHECK(all);
  }
  const std::size_t bytes = frontier.bytes();
  frontier.clear();
  CHECK(frontier.bytes() == bytes);
}

TEST_CASE("it is a stack as well, over the ends of its blocks") {
  Frontier frontier;
  std::vector<std::uint32_t> expected;
  Rng rng{3};
  bool all = true;
  for (std::uint32_t i = 0; i < 20'000; ++i) {
    // It grows for a while and then shrinks.
    if (expected.empty() || rng.below(100) < (i < 10'000 ? 60u : 40u)) {
      frontier.push(state_of(i, 60), i * 7ull);
      expected.push_back(i);
    } else {
      frontier.pop();
      expected.pop_back();
    }
    all = all && frontier.size() == expected.size() &&
          (expected.empty() || holds(frontier, expected.size() - 1, expected.back(), 60));
  }
  CHECK(all);
}

}  // namespace netsplit::search::frontier_test
