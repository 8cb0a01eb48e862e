#include "core/protocols/parts/deadlines.h"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <tuple>

namespace netsplit::deadlines_test {

TEST_CASE("a deadline queue gives its entries in order, and none before it is due") {
  const auto later = [](const DeadlineQueue::Entry& a, const DeadlineQueue::Entry& b) {
    return std::tie(a.at, a.what, a.slot, a.serial) > std::tie(b.at, b.what, b.slot, b.serial);
  };
  Rng rng{6};
  DeadlineQueue deadlines;
  std::vector<DeadlineQueue::Entry> model;
  for (std::uint32_t round = 0; round < 12'000; ++round) {
    if (model.empty() || rng.below(100) < (round % 4'000 < 1'500 ? 70u : 35u)) {
      model.push_back({rng.between(0ns, 50ns), static_cast<std::uint32_t>(rng.below(2)), 0, round});
      deadlines.add(model.back());
      std::push_heap(model.begin(), model.end(), later);
    } else {
      DeadlineQueue::Entry taken;
      REQUIRE_FALSE(deadlines.take(model.front().at - 1ns, taken));
      REQUIRE(deadlines.take(model.front().at, taken));
      REQUIRE(taken == model.front());
      std::pop_heap(model.begin(), model.end(), later);
      model.pop_back();
    }
    REQUIRE(deadlines.heap == model);
  }
}

}  // namespace netsplit::deadlines_test
