#include <catch2/catch_test_macros.hpp>

#include "tests/web/app/hands.h"

namespace netsplit::inspector_test {

TEST_CASE("the event of a broken claim or an alarm offers its explanation, and nothing to drop or follow") {
  for (const char* name : {"correctness/gone_after_ok", "services/retry_storm"}) {
    INFO(name);
    Desk desk;
    REQUIRE(desk.app->open_named(name));
    desk.pause();
    desk.open_pane("inspector");
    desk.show_picture("network");
    desk.app->seek_to(20s);
    desk.arrive();
    desk.rest(20);
    desk.click("top.verdict");
    desk.arrive();
    CHECK(desk.has_widget("record.why"));
    CHECK(desk.widgets("packet.").empty());
  }
}

TEST_CASE("once a node was told something, its settings are headed as those at the start") {
  Desk desk;
  REQUIRE(desk.app->files().open_anything(R"({"version": 1, "until": "4s", "nodes": [
      {"name": "names", "role": "dns.server", "config": {"records": [{"name": "shop", "nodes": "api"}]}},
      {"name": "api", "role": "service"}],
    "faults": [{"at": "2s", "do": "tell", "node": "names", "request": {"set_record": {"name": "shop"}}}]})",
                                          "told.json"));
  desk.pause();
  desk.open_pane("inspector");
  desk.show_picture("network");
  const auto has_heading = [&](const char* node, Time at, const std::string& words) {
    desk.app->seek_to(at);
    desk.arrive();
    desk.click(desk.node(node));
    desk.rest();
    return desk.has_widget("inspector.heading." + words);
  };
  CHECK(has_heading("names", 3s, "Settings at the start"));
  CHECK(has_heading("api", 3s, "Settings"));
  CHECK(has_heading("names", 1s, "Settings"));
}

TEST_CASE("a process that was stopped has exited, and only a lost host has crashed") {
  Desk desk;
  REQUIRE(desk.app->files().open_anything(
      R"({"version": 1, "until": "4s", "nodes": [{"name": "api1..api2", "role": "service"}],
    "faults": [{"at": "1s", "do": "stop", "node": "api1"}, {"at": "1s", "do": "crash", "node": "api2"}]})",
      "stopped.json"));
  desk.pause();
  desk.open_pane("inspector");
  desk.show_picture("network");
  desk.app->seek_to(3s);
  desk.arrive();
  for (const auto& [node, word] : {std::pair{"api1", "exited"}, {"api2", "crashed"}}) {
    desk.click(desk.node(node));
    desk.rest();
    CHECK(desk.has_widget(std::string("inspector.heading.State when it ") + word));
  }
}

}  // namespace netsplit::inspector_test
