#include <catch2/catch_approx.hpp>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "core/scenario/teaching/default_diagram.h"
#include "tests/web/views/diagram/easel.h"
#include "web/model/diagram/chart_history.h"

namespace netsplit::chart_test {
namespace {

using Catch::Approx;
using Catch::Matchers::ContainsSubstring;

void open_one(Easel& easel, std::string_view scenario, DiagramSpec spec) {
  auto picture = std::make_shared<LessonPicture>();
  picture->diagrams = std::make_shared<const PictureDiagrams>(PictureDiagrams{{std::move(spec)}});
  easel.open(Easel::load(scenario), std::move(picture));
}

DiagramSpec form_of(DiagramKind kind, bool ChartSpec::*flag) {
  DiagramSpec spec{kind};
  spec.chart.*flag = true;
  return spec;
}

}  // namespace

TEST_CASE("a steady beat has a steady rate, which falls to 0 after it has stopped") {
  diagram::RunningTotal total;
  for (int i = 0; i < 100; ++i) total.add(ms(300) * i, 1);
  for (Time now = 5s; now < 29s; now += ms(70)) CHECK(total.rate(now, 1s, now) == Approx(1 / 0.3));
  CHECK(total.rate(32s, 1s, 32s) == 0);
}

TEST_CASE("a total stays small and exact in sum, and its past does not change") {
  diagram::RunningTotal total;
  for (int i = 1; i <= 500'000; ++i) total.add(us(100) * i, 1);
  const double halfway = total.at(50s);
  CHECK(halfway == Approx(500'000).epsilon(0.001));
  for (int i = 500'001; i <= 1'000'000; ++i) total.add(us(100) * i, 1);
  CHECK(total.at(50s) == halfway);
  CHECK(total.at(kForever) == 1'000'000);
  CHECK(total.until(kForever).size() < 50'000);
}

TEST_CASE("a chart's bands are as long as the crashes, and a good scrape resets the alert's wait", "[full]") {
  Easel easel;
  easel.open_figure("course/prometheus_alerts");
  easel.draw_end();
  const auto restart = easel.marks("down: for 20 s, from 25 s");
  const auto crashes = easel.marks("down: for 40 s");
  REQUIRE(restart.size() == 1);
  REQUIRE(crashes.size() == 3);
  CHECK(crashes[0].box.size().x == Approx(2 * restart[0].box.size().x).margin(0.1));
  CHECK_THAT(easel.said(), ContainsSubstring("40 s at most") && ContainsSubstring("the dashed line, at 1 min"));
  CHECK(easel.marks("firing").empty());
  easel.draw(135s);
  CHECK(easel.marks("down: for 20 s, from 1 min 55 s").size() == 1);
  CHECK(easel.marks("down: for 40 s").empty());

  easel.open_figure("course/prometheus_alerts", {0});
  easel.draw_end();
  CHECK(easel.marks("firing: for").size() == 4);
  CHECK(easel.marks("pages: at").size() == 4);
}

TEST_CASE("a chart without series shows the requests, also as a strip", "[full]") {
  Easel easel;
  easel.open(Easel::load("tour/observability"), DiagramKind::chart);
  for (const Point size : {Point{300, 60}, Point{612, 60}, Point{300, 120}, Point{900, 700}}) {
    CHECK(easel.draw(10s, size).axes.size() == 1);
    CHECK_THAT(easel.said(), ContainsSubstring("served: 4 a second now") && ContainsSubstring("failing: 0 a second"));
    CHECK(easel.unreadable().empty());
  }
  easel.open(Easel::load("course/prometheus_alerts"), picture_of(DiagramKind::chart, false));
  easel.draw(60s);
  CHECK_THAT(easel.said(), ContainsSubstring("No client"));
}

TEST_CASE("a band of faults is left out while the cause is withheld", "[full]") {
  Easel easel;
  DiagramSpec spec{DiagramKind::chart};
  spec.chart.series = {{ChartSeries::Form::faults}};
  open_one(easel, "course/prometheus_alerts", spec);
  easel.draw(60s);
  CHECK(easel.marks("fault: for 20 s, from 25 s").size() == 1);
  easel.withholds = true;
  easel.draw(60s);
  CHECK(easel.marks("fault").empty());
}

TEST_CASE("the 99th percentile stands above the end of the slow request's trace", "[full]") {
  Easel easel;
  easel.open_figure("tour/observability");
  easel.draw_end();
  CHECK_THAT(easel.said(), ContainsSubstring("median is 70 ms") && ContainsSubstring("99th percentile is 920 ms") &&
                               ContainsSubstring("largest part is 800 ms in stock"));
  const Box slow = easel.marks("took from 900 ms to 950 ms").at(0).box;
  const Box root = easel.marks("It took 920 ms").at(0).box;
  CHECK(root.max.x > slow.min.x);
  CHECK(root.max.x < slow.max.x);
}

TEST_CASE("a histogram counts failures as the slowest requests", "[full]") {
  Easel easel;
  open_one(easel, "course/logs_and_metrics", form_of(DiagramKind::chart, &ChartSpec::histogram));
  for (const Point size : {Point{300, 120}, Point{900, 700}}) {
    easel.draw(15s, size);
    CHECK(easel.marks("Requests that failed").size() == 1);
    CHECK_THAT(easel.said(), ContainsSubstring("99th percentile is a failure"));
    CHECK(easel.unreadable().empty());
  }
}

TEST_CASE("a trace that loses its ID is two, and a span is not stored before its export has arrived", "[full]") {
  Easel easel;
  easel.open_figure("course/context_propagation");
  easel.draw(2200ms);
  CHECK(easel.marks("It is not stored").size() == 4);
  CHECK(easel.marks("A new trace begins").empty());
  easel.draw_end();
  CHECK(easel.marks("It is not stored").empty());
  CHECK_THAT(easel.said(), ContainsSubstring("Spans: 7. Traces: 2.") && ContainsSubstring("shop did not pass"));
  easel.withholds = true;
  easel.draw_end();
  CHECK(easel.marks("A new trace begins").empty());
  easel.open_figure("course/context_propagation", {1});
  easel.draw_end();
  CHECK_THAT(easel.said(), ContainsSubstring("Spans: 7. Traces: 1."));
}

TEST_CASE("each failed order logs three lines, and the first is from the service at fault", "[full]") {
  Easel easel;
  easel.open_figure("course/logs_and_metrics");
  easel.draw_end();
  CHECK_THAT(easel.said(), ContainsSubstring("errors: 13 now") && ContainsSubstring("39 lines"));
  CHECK(easel.marks("tax logged: ERROR").back().box.min.y < easel.marks("shop logged: WARN").back().box.min.y);
}

TEST_CASE("spans and logs say so when a run has no tracing", "[full]") {
  Easel easel;
  for (const DiagramSpec& spec :
       {form_of(DiagramKind::timeline, &ChartSpec::spans), form_of(DiagramKind::chart, &ChartSpec::logs)}) {
    open_one(easel, "course/prometheus_alerts", spec);
    CHECK(easel.draw(20s).marks.empty());
    CHECK_THAT(easel.said(), ContainsSubstring("trac"));
  }
}

}  // namespace netsplit::chart_test
