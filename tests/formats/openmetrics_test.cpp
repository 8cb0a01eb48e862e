#include "core/formats/openmetrics.h"

#include <catch2/catch_test_macros.hpp>

namespace netsplit::openmetrics_test {

TEST_CASE("OpenMetrics has each family once, and a histogram moment by moment", "[openmetrics]") {
  promql::Storage storage;
  for (const promql::Millis time : {1001, 2000}) {
    storage.append({{"__name__", "took_count"}}, time, 3.0);
    storage.append({{"__name__", "took_bucket"}, {"le", "+Inf"}}, time, 3.0);
    storage.append({{"__name__", "took_bucket"}, {"le", "2.5"}}, time, 1.0);
  }
  storage.append({{"__name__", "calls_total"}, {"path", "a\"\n"}}, 500, 7.0);
  storage.append({{"__name__", "calls_total"}, {"path", "a\"\n"}}, 600, promql::SampleValue{});
  std::string text;
  const OpenMetricsCounts counts = write_openmetrics(storage, {}, [&](std::string_view piece) { text += piece; });
  CHECK(counts.staleness_markers == 1);
  CHECK(text == R"(# TYPE calls counter
calls_total{path="a\"\n"} 7 0.500
# TYPE took histogram
took_bucket{le="2.5"} 1 1.0011
took_bucket{le="+Inf"} 3 1.0011
took_count 3 1.0011
took_bucket{le="2.5"} 1 2.000
took_bucket{le="+Inf"} 3 2.000
took_count 3 2.000
# EOF
)");
}

}  // namespace netsplit::openmetrics_test
