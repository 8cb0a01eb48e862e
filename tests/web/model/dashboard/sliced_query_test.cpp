#include "web/model/dashboard/sliced_query.h"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <cmath>

namespace netsplit::sliced_query_test {
namespace {

using namespace dashboard;

constexpr Window kAxis{0, 200'000, 1000, 5000};

/// Three counters, of which the first in order appears late and the last ends early.
promql::Storage counters() {
  promql::Storage storage;
  for (Millis time = 0; time <= 200'000; time += 5000) {
    const auto add = [&](std::string_view job) {
      storage.append({{"__name__", "hits_total"}, {"job", job}}, time, static_cast<double>(time * time) / 1e6);
    };
    if (time >= 90'000) add("a");
    add("b");
    if (time <= 60'000) add("c");
  }
  return storage;
}

Panel panel_of(const std::string& query) {
  Panel panel;
  panel.targets = {{.query = query}};
  return panel;
}

int finish(SlicedQuery& query) {
  int slices = 0;
  for (; query.working(); ++slices) query.go_on();
  return slices;
}

void check_equal(const PanelData& got, const PanelData& expected) {
  REQUIRE(got.curves.size() == expected.curves.size());
  for (std::size_t i = 0; i < got.curves.size(); ++i) {
    const auto& a = got.curves[i].values;
    const auto& b = expected.curves[i].values;
    CHECK(got.curves[i].name == expected.curves[i].name);
    CHECK(std::equal(a.begin(), a.end(), b.begin(), b.end(),
                     [](double x, double y) { return x == y || (std::isnan(x) && std::isnan(y)); }));
  }
}

}  // namespace

TEST_CASE("slices and extensions give the answer of one range query", "[dashboard]") {
  const promql::Storage storage = counters();
  for (const char* text : {"rate(hits_total[20s])", "increase(hits_total[$__range])", "hits_total @ end()"}) {
    INFO(text);
    const PanelData whole = evaluate_panel(panel_of(text), {}, storage, kAxis, {});
    REQUIRE(whole.curves.size() == 3);
    SlicedQuery query(panel_of(text), {}, kAxis, Asked::measured);
    query.begin(storage, 200'000, -1);
    CHECK((finish(query) > 1) == query.has_past());
    check_equal(query.data(), whole);
    CHECK(query.answers(storage, 200'999));

    query.begin(storage, 70'500, -1);
    finish(query);
    CHECK_FALSE(query.answers(storage, 200'000));
    query.begin(storage, 200'000, 65'000);
    finish(query);
    check_equal(query.data(), whole);
  }
}

TEST_CASE("a query that needs too many samples for one step says so", "[dashboard]") {
  SlicedQuery query(panel_of("sum_over_time(hits_total[1h:1ms])"), {}, kAxis, Asked::measured);
  query.begin(counters(), 200'000, -1);
  CHECK(finish(query) <= 2);
  REQUIRE(query.data().errors.size() == 1);
  CHECK(query.data().errors[0].find("budget") != std::string::npos);
}

}  // namespace netsplit::sliced_query_test
