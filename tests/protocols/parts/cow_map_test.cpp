#include "core/protocols/parts/cow_map.h"

#include <catch2/catch_test_macros.hpp>
#include <map>

#include "core/base/rng.h"

namespace netsplit::cow_map_test {
namespace {

TEST_CASE("images of a shared map stay what a plain map was, in whatever order the keys came") {
  Rng rng{1};
  CowMap<int> shared;
  std::map<std::string, int> plain;
  std::vector<std::pair<CowMap<int>, std::map<std::string, int>>> images;
  for (int i = 1; i <= 1000; ++i) {
    if (i % 100 == 1) images.emplace_back(shared, plain);
    const std::string key = std::to_string(rng.below(400));
    REQUIRE((shared.find(key) != nullptr) == plain.contains(key));
    const std::uint64_t before = shared.digest();
    shared[key] = plain[key] = i;
    REQUIRE(shared.at(key) == i);
    REQUIRE(shared.digest() != before);
  }
  for (const auto& [image, expected] : images) {
    CHECK(hash_of(image) == hash_of(expected));
    CowMap<int> in_order;
    for (const auto& [key, value] : expected) in_order[key] = value;
    CHECK((in_order == image));
    CHECK(in_order.digest() == image.digest());
    CHECK_FALSE((image == shared));
  }
}

}  // namespace
}  // namespace netsplit::cow_map_test
