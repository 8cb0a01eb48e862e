#include "core/search/explore/visited.h"

#include <catch2/catch_test_macros.hpp>
#include <vector>

#include "core/base/rng.h"

namespace netsplit::search::visited_test {

TEST_CASE("each state is new once, and knows the smallest parent of its level") {
  const auto state = [](std::uint64_t number) { return number << 40 | 0xbeef; };
  VisitedStates visited;
  CHECK(visited.insert(0, 0, 0));
  CHECK_FALSE(visited.insert(0, 0, 5));
  for (const std::uint64_t parent : {1u, 3u, 7u, 9u}) CHECK(visited.insert(state(parent), 0, 1));
  CHECK(visited.insert(state(10), state(7), 2));
  CHECK_FALSE(visited.insert(state(10), state(3), 2));
  CHECK_FALSE(visited.insert(state(10), state(9), 2));
  CHECK_FALSE(visited.insert(state(10), state(1), 3));
  CHECK_FALSE(visited.insert(state(10), state(1), 1));
  CHECK(visited.parent_of(state(10)) == state(3));
  CHECK_FALSE(visited.parent_of(state(11)));
}

TEST_CASE("all of many states are kept, each with its parent, however deep they lie") {
  VisitedStates visited;
  Rng rng{5};
  std::vector<std::uint64_t> way;
  for (std::uint32_t level = 0; level < 100'000; ++level) {
    way.push_back(rng.next());
    visited.make_room(1);
    REQUIRE(visited.insert(way.back(), way[level == 0 ? 0 : level - 1], level));
    visited.count(1);
  }
  // A way back to an earlier state does not make that a child of its own children.
  for (std::uint32_t level = 1; level < way.size(); ++level)
    REQUIRE_FALSE(visited.insert(way[level - 1], way[level], level + 1));
  for (std::size_t i = 1; i < way.size(); ++i) REQUIRE(visited.parent_of(way[i]) == way[i - 1]);
  CHECK(visited.size() == 100'000);
  CHECK(visited.bytes() <= 100'000 * 32);
}

}  // namespace netsplit::search::visited_test
