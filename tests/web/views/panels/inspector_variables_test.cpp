#include <imgui_internal.h>

#include <catch2/catch_test_macros.hpp>
#include <string>

#include "core/scenario/loading/program.h"
#include "tests/code_allowed.h"
#include "tests/edited.h"
#include "tests/web/app/hands.h"

namespace netsplit::inspector_variables_test {
namespace {

constexpr const char* kScript = R"(const { on, reply } = require("netsplit");
const log = Array.from({ length: 250 }, (_, i) => ({ term: 1, op: { key: i, text: "word ".repeat(20) } }));
const votes = new Map([["n1", new Set([4, 5])]]), ring = [], large = Array.from({ length: 10001 });
let term = 1;
ring.push(ring);
setInterval(() => log.push({ term }) && [votes, ring, large], 1000);
on("echo", (m) => reply(m, { echo: m.body.echo }));)";

struct Inspecting : CodeAllowed, Desk {
  Inspecting() {
    REQUIRE(app->files().open_anything(
        edited_text(printed(test_scenario({.workload = "echo", .nodes = 2})), with_program({{"node.js", kScript}})),
        "a.json"));
    pause();
    open_pane("inspector");
    show_picture("network");
    go_to(500ms);
    click(node("n0"));
    rest();
  }
  void go_to(Time at) {
    app->seek_to(at);
    arrive();
    rest();
  }
  void toggle(const std::string& path) {
    constexpr ImVec2 kInInspector{1100, 300};
    const std::string id = "variable." + path;
    for (int turn = 0; turn < 3; ++turn) wheel(*this, kInInspector, (kInInspector.y - widget(id).min.y) / 100);
    click(id);
    rest();
  }
  bool shows(const std::string& path) const { return has_widget("variable." + path); }
};

}  // namespace

TEST_CASE("a script's log unfolds by hundreds, and stays so at other times and in other nodes", "[variables]") {
  Inspecting desk;
  CHECK_FALSE(desk.shows("term"));
  desk.toggle("log");
  CHECK(desk.widgets("variable.log/").size() == 3);
  for (const char* path : {"log/200+100", "log/249", "log/249/op"}) desk.toggle(path);
  CHECK(desk.shows("log/249/op/key"));
  CHECK_FALSE(desk.shows("log/199"));
  desk.go_to(1500ms);
  CHECK(desk.shows("log/250"));
  desk.go_to(500ms);
  CHECK_FALSE(desk.shows("log/250"));
  desk.click(desk.node("n1"));
  desk.rest();
  CHECK(desk.shows("log/249/op/key"));
  desk.toggle("log");
  CHECK(desk.widgets("variable.log/").empty());
}

TEST_CASE("a cycle unfolds eight levels, and a large array in groups of groups", "[variables]") {
  Inspecting desk;
  std::string path = "ring";
  for (int level = 0; level <= 8; ++level, path += "/0") desk.toggle(path);
  CHECK(desk.widgets("variable.ring/").size() == 8);
  desk.toggle("large");
  CHECK(desk.widgets("variable.large/").size() == 2);
  desk.toggle("large/10000+10000");
  CHECK(desk.shows("large/10000"));
  desk.toggle("large/0+10000");
  CHECK(desk.shows("large/9900+100"));
}

TEST_CASE("variables unfold under a finger", "[variables]") {
  Inspecting desk;
  tap(desk, desk.node("n1"));
  tap(desk, "variable.votes");
  tap(desk, "variable.votes/\"n1\"");
  CHECK(desk.widgets("variable.votes/\"n1\"/").size() == 2);
}

TEST_CASE("variables unfold by the keyboard", "[variables]") {
  Inspecting desk;
  const auto has_focus = [&](const std::string& id) {
    const ImGuiContext& g = *ImGui::GetCurrentContext();
    return g.NavWindow &&
           within(desk.widget(id), ImGui::WindowRectRelToAbs(g.NavWindow, g.NavWindow->NavRectRel[0]).GetCenter());
  };
  for (int i = 0; i < 10 && !has_focus("pane.inspector"); ++i) desk.press(ImGuiKey_F6);
  for (int i = 0; i < 100 && !has_focus("variable.votes"); ++i) desk.press(ImGuiKey_Tab);
  REQUIRE(has_focus("variable.votes"));
  for (const ImGuiKey key : {ImGuiKey_RightArrow, ImGuiKey_DownArrow, ImGuiKey_Enter}) desk.press(key);
  CHECK(desk.shows("votes/\"n1\"/1"));
  for (const ImGuiKey key : {ImGuiKey_UpArrow, ImGuiKey_LeftArrow}) desk.press(key);
  CHECK(desk.widgets("variable.votes/").empty());
  CHECK(has_focus("variable.votes"));
}

}  // namespace netsplit::inspector_variables_test
