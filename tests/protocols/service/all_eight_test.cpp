// The ninth lab of the fallacies: each of the eight acts in its one shop, and each is cured in the other.
#include "tests/protocols/service/measured.h"

namespace netsplit::service::all_eight_test {
namespace {

constexpr std::int64_t kMilliseconds = 1'000'000;
constexpr std::int64_t kCents = 10'000'000;  ///< in billionths of a dollar

}  // namespace

TEST_CASE("each of the eight fallacies hurts the shop of the ninth lab", "[full]") {
  const Measured shop("fallacies/all_eight");
  const std::int64_t wait = shop["median wait"];
  CHECK(wait > 5 * 84 * kMilliseconds);                 // latency: five crossings there and back
  CHECK(shop["readers without a page"] > 600);          // reliable, and topology from 70 s on
  CHECK(shop["pages in the village"] == 0);             // bandwidth
  CHECK(shop["pages in the hotel"] == 0);               // homogeneous
  CHECK(shop["taken by the bank"] > 79 * 4200);         // secure
  CHECK(shop["orders confirmed after the rule"] == 0);  // administrator
  CHECK(shop["pages after the move"] == 0);             // topology
  CHECK(shop["catalogue's bill"] > kCents);             // transport cost
}

TEST_CASE("the shop that expects all eight loses no reader, no cent and little money", "[full]") {
  const Measured shop("fallacies/all_eight_cured");
  CHECK(shop["median wait"] < 200 * kMilliseconds);
  CHECK(shop["readers without a page"] == 0);
  CHECK(shop["pages in the village"] > 100);
  CHECK(shop["pages in the hotel"] > 200);
  CHECK(shop["taken by the bank"] % 4200 == 0);
  CHECK(shop["orders confirmed after the rule"] > 20);
  CHECK(shop["pages after the move"] > 450);
  CHECK(shop["catalogue's bill"] < kCents / 2);
}

}  // namespace netsplit::service::all_eight_test
