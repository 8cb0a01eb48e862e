#include "core/checkers/history/canonical_map.h"

#include <array>
#include <catch2/catch_test_macros.hpp>
#include <map>

#include "core/base/rng.h"

namespace netsplit::canonical_map_test {
using namespace netsplit::checkers;

TEST_CASE("maps with the same content are one, however they came to it") {
  constexpr std::uint32_t kPlaces = 5;
  using Plain = std::array<std::uint32_t, kPlaces>;
  CanonicalMap maps(kPlaces);
  std::map<Plain, CanonicalMap::Root> known{{Plain{}, CanonicalMap::kEmpty}};
  Rng rng{3};
  for (int i = 0; i < 20'000; ++i) {
    const auto from = std::next(known.begin(), static_cast<std::ptrdiff_t>(rng.below(known.size())));
    Plain plain = from->first;
    CanonicalMap::Root root = from->second;
    const auto place = static_cast<std::uint32_t>(rng.below(kPlaces));
    plain[place] = static_cast<std::uint32_t>(rng.below(3));
    root = maps.with(root, place, plain[place]);
    REQUIRE(known.try_emplace(plain, root).first->second == root);
    for (std::uint32_t p = 0; p < kPlaces; ++p) REQUIRE(maps.at(root, p) == plain[p]);
    if (root == from->second) continue;
    REQUIRE(maps.first_difference(root, from->second) == place);
  }
  CHECK(known.size() == 243);
}

}  // namespace netsplit::canonical_map_test
