#include <catch2/catch_test_macros.hpp>

#include "tests/web/app/hands.h"

namespace netsplit::lies_in_the_page_test {

TEST_CASE("a server is told to lie from its menu, and the form as it opens makes two halves", "[lab]") {
  Desk desk;
  REQUIRE(desk.app->open_text(R"({"version": 1, "until": "5s", "nodes": [
    {"name": "s1..s3", "role": "pbft.server", "config": {"tolerates": 1, "allow_too_few": true}},
    {"name": "library", "role": "pbft.library", "config": {"tolerates": 1, "replicas": "s1..s3"}},
    {"name": "c", "role": "kv.client", "config": {"servers": "library", "reads": 0, "start": "1s"}}]})",
                              "three"));
  desk.rest();
  desk.pause();
  desk.click(desk.node("s1"));
  desk.press(ImGuiKey_Enter);
  desk.rest();
  desk.click("stage/menu/equivocate");
  desk.click("form/send");
  desk.arrive();
  CHECK(number(desk, "commands") == 1);
  desk.app->ask("seek.1200000000");
  desk.arrive();
  INFO(desk.state("verdict"));
  CHECK(desk.state("verdict").find("prepared") != std::string::npos);
}

}  // namespace netsplit::lies_in_the_page_test
