// The timeline with a camera: what lies under the pointer, which rows are in sight, and whether its views can be read.
#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>
#include <numeric>
#include <vector>

#include "tests/web/app/hands.h"
#include "tests/web/views/scene/running_system.h"
#include "web/views/timeline/timeline_pane.h"

namespace netsplit::camera_test {
namespace {

using diagram::timeline::Camera;
using diagram::timeline::Content;
using diagram::timeline::Event;
using diagram::timeline::Line;
using diagram::timeline::Pick;
using diagram::timeline::Sheet;

constexpr Label kWord{"word"};
constexpr NodeId kP = node_id(0);
constexpr NodeId kQ = node_id(1);

/// Paints the first second of a content that is written by hand.
struct Frame {
  explicit Frame(std::size_t lines) {
    ImGui::CreateContext();
    ImGui::GetIO().IniFilename = nullptr;
    ImGui::GetIO().DisplaySize = {960, 316};
    load_fonts(theme, 1);
    ImGui::GetIO().Fonts->Build();
    for (std::size_t i = 0; i < lines; ++i) {
      content.lines.emplace_back(Line{"n" + std::to_string(i)});
      nodes.push_back(node_id(i));
    }
  }
  ~Frame() { ImGui::DestroyContext(); }
  Frame(const Frame&) = delete;
  Frame& operator=(const Frame&) = delete;

  const Sheet& paint() {
    ImGui::NewFrame();
    canvas.emplace(*ImGui::GetBackgroundDrawList(), theme, Box{{}, {960, 316}}, meaning);
    sheet.emplace(subject, content, nodes,
                  diagram::Moment{system.scenario, *system.timeline, live, ms(1000), Time{}, ms(1000)}, *canvas,
                  &camera);
    sheet->paint_with_camera();
    ImGui::Render();
    return *sheet;
  }
  Point point(NodeId node, int milliseconds) const {
    return {sheet->plot().min.x + sheet->plot().size().x * static_cast<float>(milliseconds) / 1000,
            sheet->rows()[index_of(node)].y};
  }

  RunningSystem system;
  Theme theme;
  DiagramSpec spec{DiagramKind::timeline};
  LessonPicture picture;
  diagram::Subject subject{spec, picture};
  LivePicture live;
  Content content;
  std::vector<NodeId> nodes;
  Camera camera;
  diagram::Meaning meaning;
  std::optional<diagram::Canvas> canvas;
  std::optional<Sheet> sheet;
};

void check_readable(const Desk& desk, const std::string& id) {
  const auto texts = desk.widgets(id + ".text.");
  REQUIRE(texts.size() > 3);
  const Rect view = desk.widget("view");
  const auto inside = [](const Rect& r) { return Box{{r.min.x, r.min.y}, {r.max.x, r.max.y}}.grown(-0.5f); };
  for (const auto& [words, box] : texts) {
    if (box.min.x < view.min.x || box.max.x > view.max.x) FAIL_CHECK(words << " leaves the view");
    for (const auto& [other, other_box] : texts)
      if (words < other && inside(box).overlaps(inside(other_box))) FAIL_CHECK(words << " overlaps " << other);
  }
}

}  // namespace

TEST_CASE("the pointer finds an event before a message, and nothing beside both") {
  Frame frame(3);
  frame.content.arrows = {
      {.id = 2, .from = kP, .to = node_id(2), .sent = ms(400), .ended = ms(600), .type = &kWord, .end = 5}};
  frame.content.events = {{3, kQ, ms(500)}};
  const Sheet& sheet = frame.paint();
  CHECK(sheet.pick(frame.point(kQ, 500), 3).record == 3);
  const Pick on_line = sheet.pick(lerp(frame.point(kP, 400), frame.point(kQ, 500), 0.43f), 3);
  CHECK(on_line.record == 2);
  CHECK(on_line.sentence == "A message from n0 to n2, sent at 0.4 s: word. It took 200 ms.");
  const Pick beside = sheet.pick(frame.point(kQ, 800), 3);
  CHECK(beside.record == kNoRecord);
  CHECK(beside.node == kQ);
  CHECK(std::chrono::abs(beside.at - ms(800)) < ms(1));
}

TEST_CASE("the ends of an arrow are its send and its receipt, whatever timer fires there") {
  Frame frame(2);
  frame.content.arrows = {{.id = 2, .from = kP, .to = kQ, .sent = ms(400), .ended = ms(500), .type = &kWord, .end = 5}};
  frame.content.events = {{3, kP, ms(400), Event::Shape::timer}, {4, kQ, ms(500), Event::Shape::timer}};
  const Sheet& sheet = frame.paint();
  CHECK(sheet.pick(frame.point(kP, 400), 3).record == 2);
  CHECK(sheet.pick(frame.point(kQ, 500), 3).record == 5);
}

TEST_CASE("rows share the height, and scroll when there are too many") {
  {
    Frame few(6);
    const auto rows = few.paint().rows();
    REQUIRE(rows.size() == 6);
    CHECK(rows[1].y - rows[0].y == 50);
  }
  Frame many(200);
  many.camera.scroll = 200 * many.camera.least_pitch - 300;
  const auto rows = many.paint().rows();
  CHECK(rows[1].y - rows[0].y == many.camera.least_pitch);
  CHECK(index_of(rows.front().node) > 170);
  CHECK(index_of(rows.back().node) == 199);
}

TEST_CASE("of a long range, only the first and the last item of each step are visited") {
  std::vector<int> items(100'000);
  std::iota(items.begin(), items.end(), 0);
  std::vector<int> visited;
  for_each_spaced(
      items, ms(10), ms(2500), ms(1000), [](int item) { return ms(item); }, [&](int item) { visited.push_back(item); });
  CHECK(visited == std::vector{10, 1009, 1010, 2009, 2010, 2500});
}

TEST_CASE("in a crowd, the wheel with Shift scrolls the rows of Space-time, and two fingers zoom it") {
  Desk desk;
  REQUIRE(desk.app->open_text(R"({"version": 2, "until": "1s", "nodes": [
      {"name": "web", "role": "service", "config": {"steps": [{"time": "10us"}]}},
      {"name": "user1..user60", "role": "service.client", "config": {"servers": "web", "gaps": "50ms"}}]})",
                              "crowd.json"));
  desk.run_to(0.97f);
  show_tab(desk, "Space-time");
  REQUIRE(desk.has_widget("spacetime.lane.0"));
  CHECK_FALSE(desk.has_widget("spacetime.lane.60"));
  const auto span = [&] { return std::stod(desk.read("view", "/to_ns")) - std::stod(desk.read("view", "/from_ns")); };
  const double before = span();
  const ImVec2 at = middle(desk.widget("spacetime.plot"));
  ImGui::GetIO().AddKeyEvent(ImGuiMod_Shift, true);
  wheel(desk, at, -100);
  ImGui::GetIO().AddKeyEvent(ImGuiMod_Shift, false);
  CHECK_FALSE(desk.has_widget("spacetime.lane.0"));
  CHECK(desk.has_widget("spacetime.lane.60"));
  CHECK(span() == before);
  desk.move({5, 5});
  desk.rest();
  check_readable(desk, "spacetime");
  desk.app->pinch({{at.x, at.y}, {}, 2});
  desk.rest();
  CHECK(std::abs(span() * 2 / before - 1) < 0.01);
}

TEST_CASE("at any zoom, the words of a view with a timeline do not overlap, and screen readers get sentences") {
  struct Case {
    const char* tab;
    std::string id;
  };
  const Case c = GENERATE(Case{"Space-time", "spacetime"}, Case{"History", "history"}, Case{"State", "runs"});
  const ImVec2 size = GENERATE(ImVec2{1280, 800}, kPhone);
  INFO(c.tab << " at a width of " << size.x);
  LeaderCrash desk(c.tab, 0.6f, size);
  if (desk.has_widget("view.large")) desk.click("view.large");
  if (c.id == "runs") {
    desk.app->ask("compare.script.1");
    for (int i = 0; i < 5'000 && (i < 3 || desk.read("view", "/arrived") == "false"); ++i) desk.frame();
  }
  desk.rest(60);
  CHECK(desk.page.mirror.find("A timeline of ") != std::string::npos);
  desk.click(c.id + ".fit");
  for (int zoom = 0; zoom < 10; ++zoom) {
    check_readable(desk, c.id);
    desk.click(c.id + ".in");
  }
}

}  // namespace netsplit::camera_test
