#include "core/protocols/kafka/ranges.h"

#include <catch2/catch_test_macros.hpp>
#include <set>

#include "core/base/rng.h"

namespace netsplit::kafka::ranges_test {

TEST_CASE("ranges of records hold what a plain set holds, in as few ranges as can be", "[kafka]") {
  Rng rng = Rng::stream(1, "ranges");
  Ranges ranges;
  std::set<std::pair<std::uint32_t, std::uint32_t>> plain;
  for (int step = 0; step < 2000; ++step) {
    Records some;
    some.life = static_cast<std::uint32_t>(rng.below(3));
    some.number = static_cast<std::uint32_t>(rng.below(60));
    some.count = 1 + static_cast<std::uint32_t>(rng.below(6));
    const bool here = plain.contains({some.life, some.number});
    std::uint32_t alike = 0;
    while (alike < some.count && plain.contains({some.life, some.number + alike}) == here) ++alike;
    REQUIRE(ranges.stretch(some) == std::pair(alike, here));
    const bool adds = rng.below(2) == 0;
    adds ? ranges.add(some) : ranges.remove(some);
    for (std::uint32_t n = some.number; n < some.number + some.count; ++n) {
      plain.erase({some.life, n});
      if (adds) plain.insert({some.life, n});
    }
    const auto ends = std::count_if(plain.begin(), plain.end(), [&](const auto& r) {
      return !plain.contains({r.first, r.second + 1});
    });
    REQUIRE(std::ssize(ranges.ranges) == ends);
  }
}

}  // namespace netsplit::kafka::ranges_test
