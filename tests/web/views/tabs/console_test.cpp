#include <catch2/catch_test_macros.hpp>

#include "tests/web/app/hands.h"

namespace netsplit::console_view_test {
namespace {

struct Terminal : Desk {
  Terminal() {
    REQUIRE(app->open_named("kubernetes/yaml_to_pod"));
    pause();
    go_to(30s);
    show_tab(*this, "kubectl");
  }
  void go_to(Time at) {
    app->seek_to(at);
    arrive();
  }
  void enter(std::string_view line) {
    click("console.line");
    press({ImGuiMod_Ctrl, ImGuiKey_A});
    type(line);
    press(ImGuiKey_Enter);
    rest();
  }
  bool prints(std::string_view words) {
    rest(20);
    return read("view", "/text").find(words) != std::string::npos;
  }
};

}  // namespace

TEST_CASE("a change typed into the kubectl line is a command of the run, which plays on", "[console]") {
  Terminal t;
  t.enter("kubectl apply -f small.yaml");
  CHECK(number(t, "commands") == 1);
  CHECK(t.state("playing") == "true");
  t.pause();
  t.go_to(60s);
  CHECK(t.prints("deployment/web configured"));
  t.enter("rollout status deploy/web");
  CHECK(t.prints("successfully rolled out"));
  t.click("console.back");
  CHECK(t.prints("deployment/web configured"));
  CHECK(number(t, "commands") == 1);
  t.press({ImGuiMod_Ctrl, ImGuiKey_Z});
  t.arrive();
  CHECK(number(t, "commands") == 0);
  CHECK(t.prints("has not been run"));
}

TEST_CASE("a link replays the changes that were typed", "[console]") {
  Terminal t;
  for (const char* line : {"scale deploy web --replicas=2", "drain n1 --force", "delete pods -l app=web --force",
                           "rollout restart deploy/web", "set image deploy/web web=web:2"})
    t.enter(line);
  REQUIRE(number(t, "commands") == 5);
  t.pause();
  t.go_to(100s);
  const std::string hash = t.state("records_hash");
  t.app->show("share");
  t.rest();
  t.click("share.copy");
  REQUIRE(t.app->open_link(t.page.copied));
  t.arrive();
  t.pause();
  t.go_to(100s);
  CHECK(number(t, "commands") == 5);
  CHECK(t.state("records_hash") == hash);
}

TEST_CASE("a change that cannot be made says why, and leaves the run alone", "[console]") {
  Terminal t;
  t.enter("apply -f smal.yaml");
  CHECK(t.prints("this scenario has web.yaml, small.yaml"));
  t.enter("scale deploy/wep --replicas=1");
  CHECK(t.prints("\"wep\" not found"));
  CHECK(number(t, "commands") == 0);
  t.crash("you");
  t.enter("apply -f small.yaml");
  CHECK(t.prints("is not running"));
  CHECK(number(t, "commands") == 1);
  CHECK(t.state("playing") == "false");
}

}  // namespace netsplit::console_view_test
