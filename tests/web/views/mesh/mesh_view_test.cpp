// The Mesh view and the lab's comparison of meshes, used as a reader would.
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "tests/protocols/service_mesh/canary_shop.h"
#include "tests/web/app/hands.h"
#include "tests/web/views/scene/lone_stage.h"
#include "web/views/mesh/call_graph_picture.h"

namespace netsplit::mesh_view_test {
namespace {

using Catch::Matchers::ContainsSubstring;
using service_mesh::canary_shop;
using service_mesh::kRetryTwice;

struct Reader : Desk {
  explicit Reader(const std::string& scenario, ImVec2 size = {1280, 800}) : Desk({}, nullptr, size) {
    REQUIRE(app->open_text(scenario, "shop.json"));
    app->ask("view.mesh");
    rest();
  }
  std::string text(const std::string& pointer = "/text") {
    arrive();
    for (int i = 0; i < 20'000 && state("making") == "true"; ++i) rest(2);
    rest();
    CHECK(widgets("fault.").empty());
    return read("view", pointer);
  }
  std::string text_at(Time at, const std::string& pointer = "/text") {
    app->seek_to(at);
    return text(pointer);
  }
};

int overlaps_among(const std::vector<Box>& boxes) {
  int count = 0;
  for (std::size_t i = 0; i < boxes.size(); ++i)
    for (std::size_t j = 0; j < i; ++j) count += boxes[i].overlaps(boxes[j]) ? 1 : 0;
  return count;
}

diagram::Meaning painted(const mesh_view::CallGraph& graph, const Box& room) {
  const LoneStage stage;
  ImGui::GetIO().DisplaySize = {100, 100};
  ImGui::NewFrame();
  diagram::Meaning meaning;
  diagram::Canvas canvas(*ImGui::GetBackgroundDrawList(), stage.theme, room, meaning);
  mesh_view::paint_call_graph(canvas, graph, {});
  ImGui::EndFrame();
  return meaning;
}

}  // namespace

TEST_CASE("only a scenario with a mesh has its tab", "[mesh view]") {
  Reader desk(canary_shop());
  show_tab(desk, "Events");
  CHECK(desk.has_widget("tabs.Mesh"));
  REQUIRE(desk.app->open_named("raft/leader_crash"));
  desk.rest();
  CHECK(!desk.has_widget("tabs.Mesh"));
  desk.app->ask("view.mesh");
  CHECK(desk.text().empty());
}

TEST_CASE("an edge filters the requests, and a request tells its way", "[mesh view]") {
  Reader desk(canary_shop(kRetryTwice));
  CHECK_THAT(desk.text(), ContainsSubstring("Istio, with the control plane istiod."));
  CHECK_THAT(desk.text_at(29s), ContainsSubstring("mutual TLS, weight 20 %"));
  CHECK(desk.widget("mesh.node.0.gateway").max.x < desk.widget("mesh.node.0.web").min.x);
  desk.click("mesh.edge.0.web.reviews-v2");
  desk.click("mesh.request.0");
  CHECK(desk.text("/opened") == "true");
  CHECK_THAT(desk.text(), ContainsSubstring("web calls reviews, subset v2: 500 URX"));
  CHECK_THAT(desk.text(), ContainsSubstring("Attempt 3 at new (mutual TLS): 500"));
  desk.click("mesh.page.requests");
  desk.click("mesh.node.0.reviews-v1");
  CHECK_THAT(desk.text(), !ContainsSubstring("Request: 500"));
  desk.click("mesh.failed");
  CHECK(!desk.has_widget("mesh.request.0"));
  desk.click("mesh.all");
  CHECK_THAT(desk.text(), ContainsSubstring("Request: 500"));
  CHECK_THAT(desk.text_at(150s), ContainsSubstring("these are totals"));
}

TEST_CASE("on a phone, a finger leads from the graph to a request and back", "[mesh view]") {
  Reader desk(canary_shop(), kPhone);
  desk.text_at(20s);
  CHECK(desk.widget("mesh.node.0.gateway").max.x <= kPhone.x);
  tap(desk, "mesh.edge.0.users.gateway");
  tap(desk, "mesh.request.0");
  CHECK(desk.text("/opened") == "true");
  tap(desk, "mesh.page.graph");
  CHECK(desk.has_widget("mesh.node.0.gateway"));
}

TEST_CASE("a lesson's step opens the latest failed request", "[mesh view]") {
  Reader desk(canary_shop({}, {}, R"(, "lesson": {"minutes": 1, "teaches": ["a"], "steps": [
    {"title": "A", "at": "5s", "view": "mesh", "text": "A."}, {"title": "B", "at": "20s", "view": "mesh/request", "text": "B."}]})"));
  desk.app->learn("go.1", {});
  CHECK(desk.text("/opened") == "true");
  CHECK_THAT(desk.text(), ContainsSubstring("Attempt 1 at new"));
  desk.app->learn("go.0", {});
  CHECK(desk.text("/opened") == "false");
}

TEST_CASE("no two boxes or texts overlap in a graph of 100 services with circles", "[mesh view]") {
  MeshGraph graph;
  for (std::size_t i = 0; i < 100; ++i) graph.nodes.push_back({std::to_string(i), i % 5 == 4 ? i - 1 : i, 1 + i % 3});
  for (std::size_t i = 0; i < 270; ++i) graph.edges.push_back({i, i / 3, (i * 7 + 1) % 90, false, {.requests = 1}});
  for (const float room : {930.0f, 358.0f}) {
    const mesh_view::CallGraph layout = mesh_view::laid_out(mesh_view::call_graph_of(graph), room, 0);
    std::vector<Box> boxes;
    for (const auto& node : layout.nodes) boxes.push_back(node.box);
    for (const auto& call : layout.calls) boxes.push_back(call.box);
    CHECK(overlaps_among(boxes) == 0);
    CHECK(std::none_of(boxes.begin(), boxes.end(), [&](const Box& box) {
      return box.size().x <= 0 || box.size().y <= 0 || box.min.x < 0 || box.max.x > layout.size.x;
    }));
    std::vector<Box> texts;
    for (const auto& text : painted(layout, {{}, layout.size}).texts) texts.push_back(text.box);
    CHECK(texts.size() > boxes.size());
    CHECK(overlaps_among(texts) == 0);
    CHECK(painted(layout, {{}, {room, 200}}).texts.size() < texts.size() / 4);
  }
}

TEST_CASE("a long name takes several lines, and loses nothing", "[mesh view]") {
  MeshGraph graph;
  graph.nodes = {{"web", 0, 1}, {"productcatalogservice-v2", 1, 1}};
  graph.edges.push_back({1, 0, 1, false, {.requests = 1}});
  const mesh_view::CallGraph layout = mesh_view::laid_out(mesh_view::call_graph_of(graph), 300, 0);
  REQUIRE(layout.nodes[1].name_lines.size() == 2);
  CHECK(layout.nodes[1].name_lines[0] + layout.nodes[1].name_lines[1] == graph.nodes[1].name);
  CHECK(layout.nodes[1].box.size().y == layout.nodes[0].box.size().y + mesh_view::kLineHeight);
}

TEST_CASE("the enlarged view has the width of the window", "[mesh view]") {
  Reader desk(canary_shop());
  desk.text_at(20s);
  const float edge = desk.widget("mesh.request.0").max.x;
  desk.click("view.large");
  desk.text();
  CHECK(desk.widget("mesh.request.0").max.x > edge - 30);
}

TEST_CASE("in a lesson, the reply to a choice has no bare count, and Next stays where it is when the graph opens",
          "[mesh view]") {
  Desk desk({}, nullptr, {1280, 800});
  REQUIRE(desk.app->open_named("mesh/tap"));
  desk.rest();
  desk.app->learn("go.0", {});
  desk.app->learn("choose.1", {});
  desk.app->learn("watch", {});
  for (int i = 0; i < 2000 && !desk.page.status.starts_with("Yes"); ++i) desk.rest(2);
  CHECK(desk.page.status == "Yes. That is what happens in this run.");
  const float bottom = desk.widget("lesson.next").max.y;
  desk.click("lesson.next");
  desk.rest();
  CHECK(!desk.widgets("mesh.").empty());
  CHECK(desk.widget("lesson.next").max.y == bottom);
}

TEST_CASE("a success rate is never rounded up", "[mesh view]") {
  CHECK(mesh_view::success_rate({.requests = 1'000'000, .failed = 1}) == "99.9 %");
  CHECK(mesh_view::success_rate({.requests = 7}) == "100 %");
}

TEST_CASE("the lab compares no mesh, Istio and Linkerd under the chosen fault", "[mesh view]") {
  Reader desk(canary_shop());
  REQUIRE(desk.app->open_named("agreement/side_by_side"));
  desk.rest();
  desk.click("lab.kind.meshes");
  CHECK_THAT(desk.text_at(40s, "/lanes"), ContainsSubstring("No mesh: success 100 %"));
  desk.click("lab.fault.slow");
  CHECK_THAT(desk.text("/lanes"), ContainsSubstring("p99 10.6 ms"));
  // Istio keeps using the slow machine, whose sidecar is slow too.
  CHECK_THAT(desk.text("/lanes"), ContainsSubstring("p99 203 ms\nIstio"));
  CHECK_THAT(desk.text("/lanes"), ContainsSubstring("p99 212 ms\nLinkerd"));
  desk.click("lab.fault.failing");
  CHECK_THAT(desk.text("/lanes"), ContainsSubstring("Istio: success 7"));
  desk.click("lab.fault.dead");
  CHECK_THAT(desk.text("/lanes"), ContainsSubstring("No mesh: success 7"));
  CHECK_THAT(desk.text("/lanes"), ContainsSubstring("Linkerd: success 99"));
  desk.app->ask("undo");
  CHECK_THAT(desk.text("/lanes"), ContainsSubstring("Linkerd: success 7"));
  desk.click("lab.kind.protocols");
  CHECK(desk.has_widget("lab.fault.crash_leader"));
}

}  // namespace netsplit::mesh_view_test
