#include "core/protocols/datadog/ddsketch.h"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <cmath>

#include "core/base/rng.h"

namespace netsplit::datadog::ddsketch_test {

TEST_CASE("a DDSketch of 1 % is within 1 % from 80 us to a year, which is 1335 bins wide", "[datadog]") {
  DDSketch sketch(Ratio::percent(1), 2048);
  CHECK(sketch.index_of(kLongest) - sketch.index_of(80us) == 1335);
  Rng rng = Rng::stream(1, "sketch");
  std::vector<Duration> values;
  for (Duration value = 80us; value < kLongest; value += rng.between(1ns, value / 100)) values.push_back(value);
  for (const Duration value : values) sketch.add(value);
  double worst = 0;
  for (int permille = 0; permille <= 1000; ++permille) {
    const double q = permille / 1000.0;
    const double exact =
        DDSketch::seconds(values[static_cast<std::size_t>(q * static_cast<double>(values.size() - 1))]);
    worst = std::max(worst, std::fabs(sketch.quantile(q) - exact) / exact);
  }
  CHECK(worst <= 0.01);
  CHECK(worst > 0.009);
}

TEST_CASE("merged sketches give the true p99 of 10 ms, where the mean of the hosts' p99 is 109 ms", "[datadog]") {
  DDSketch merged;
  DDSketch direct;
  double mean = 0;
  for (int host = 0; host < 10; ++host) {
    const Duration took = host < 9 ? 10ms : 1000ms;
    const std::uint64_t requests = host < 9 ? 1100 : 100;
    DDSketch sketch;
    sketch.add(took, requests);
    direct.add(took, requests);
    merged.merge(sketch);
    mean += sketch.quantile(0.99) / 10;
  }
  CHECK(std::fabs(mean - 0.109) < 1e-12);
  CHECK(std::fabs(merged.quantile(0.99) - 0.010) <= 0.010 / 128);
  CHECK(merged == direct);
}

TEST_CASE("a DDSketch gives the quantiles that sketches-py gives", "[datadog]") {
  constexpr double kQuantiles[] = {0.01, 0.25, 0.5, 0.95, 0.99};
  // From DataDog/sketches-py at 0d16e69, for the same values in seconds.
  const std::pair<Ratio, std::vector<double>> answers[] = {
      {Ratio::percent(1),
       {0.0006959085149028141, 0.43601541932813087, 1.7331981299642243, 6.359893728561581, 6.889609001306421}},
      {DDSketch::kAgentAccuracy,
       {0.0007045222217845678, 0.4402732560212397, 1.7413632213891437, 6.2710533259362915, 6.887417819129332}}};
  for (const auto& [accuracy, expected] : answers) {
    DDSketch sketch(accuracy, 2048);
    for (std::int64_t i = 1; i <= 1000; ++i) sketch.add(us(7 * i * i));
    for (std::size_t i = 0; i < expected.size(); ++i)
      CHECK(std::fabs(sketch.quantile(kQuantiles[i]) / expected[i] - 1) < 1e-9);
  }
}

TEST_CASE("a full sketch gives up its low quantiles and keeps the high ones", "[datadog]") {
  DDSketch sketch(Ratio::percent(1), 20);
  for (int i = 1000; i > 0; --i) sketch.add(ms(i));
  sketch.add(0s, 1);
  CHECK(sketch.bins().size() == 20);
  CHECK(sketch.count() == 1001);
  CHECK(sketch.quantile(0) == 0);
  CHECK(sketch.quantile(0.1) > 0.6);
  CHECK(std::fabs(sketch.quantile(0.9) - 0.9) <= 0.009);
}

}  // namespace netsplit::datadog::ddsketch_test
