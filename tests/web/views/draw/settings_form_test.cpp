#include "tests/web/views/draw/designer.h"

namespace netsplit::design_test {

TEST_CASE("a part's main settings are a form with units, and the others are found by a search", "[design]") {
  Designer desk;
  desk.wait_for_estimate();
  desk.click("part.api");
  CHECK(desk.shown("value.CPU time") == "20 ms");
  CHECK(desk.shown("value.Requests at once") == "no limit");
  CHECK(desk.widget("form.Cores").min.y < desk.widget("form.CPU time").min.y);
  CHECK(desk.widget("form.CPU time").min.y < desk.widget("form.Requests at once").min.y);
  CHECK(desk.widget("setting./nodes/1/cpu/cores").min.x == desk.widget("draw.line0.timeout").min.x);
  const std::string before = desk.text();
  desk.click("setting./nodes/1/cpu/cores.more");
  desk.wait_for_change(before);
  desk.wait_for_estimate();
  CHECK(std::abs(std::stod(desk.shown("design.limit")) - 100) < 8);
  CHECK(std::abs(std::stod(desk.shown("design.dollars").substr(1)) - 65.3) < 1);
  const std::size_t rows = desk.widgets("form.").size();
  desk.click("draw.search");
  desk.type("provider breaker errors");
  desk.rest();
  CHECK(desk.widgets("form.").size() == rows + 1);
  CHECK(desk.has_widget("setting./nodes/1/config/steps/1/breaker_errors"));
}

TEST_CASE("values are typed, chosen and switched, and help stands below its row", "[design]") {
  Sketch desk;
  const auto changes = [&](const auto& act) {
    const std::string before = desk.text();
    act();
    desk.wait_for_change(before);
  };
  const std::string time = "setting./nodes/1/config/steps/0/time";
  desk.clicks({"part.api"});
  changes([&] { desk.enter(time, "12"); });
  CHECK(desk.json("/nodes/1/config/steps/0/time") == R"("12ms")");
  desk.enter(time, "soon");
  CHECK(desk.shown("value.CPU time") == "12 ms");
  REQUIRE(desk.shown("help").find("From 0") != std::string::npos);
  CHECK(desk.widgets("help.").begin()->second.min.y >= desk.widget(time).max.y);
  desk.enter("draw.count", "4k");
  CHECK(desk.json("/nodes/1/name") == R"("api")");
  CHECK(desk.shown("refusal") == R"(Found "4k", expected a whole number from 1 to 100.)");
  desk.enter("draw.count", "4");
  CHECK(desk.shown("refusal").empty());
  CHECK(desk.json("/nodes/1/name") == R"("api1..api4")");
  desk.enter("draw.line0.timeout", "250");
  CHECK(desk.json("/nodes/1/config/steps/1/timeout") == R"("250ms")");
  changes([&] { desk.clicks({"part.users", "setting./nodes/0/config/key_choice", "choice.hot"}); });
  CHECK(desk.json("/nodes/0/config/key_choice") == R"("hot")");
  changes([&] { desk.clicks({"part.pg", "draw.companion.pg-patroni", "setting./nodes/3/config/synchronous_mode"}); });
  CHECK(desk.json("/nodes/3/config/synchronous_mode") == "false");
}

TEST_CASE("a CDN has a max age and no cores", "[design]") {
  Sketch desk;
  desk.clicks({"draw.add.cdn"});
  CHECK(desk.shown("value.Max age") == "5 s");
  CHECK_FALSE(desk.has_widget("form.Cores"));
}

}  // namespace netsplit::design_test
