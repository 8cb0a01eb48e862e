#include "web/views/gallery/card_picture.h"

#include <catch2/catch_test_macros.hpp>

#include "tests/web/views/scene/lone_stage.h"
#include "tests/web/views/scene/running_system.h"

namespace netsplit::card_picture_test {

namespace {

/// Too many for a timeline, and without the clients that a chart needs.
constexpr std::size_t kNodes = 13;

std::unique_ptr<CardPicture> card_of(const std::string& nodes, const std::string& faults) {
  const std::string text = R"({"version": 3, "until": "2s", "nodes": [)" + nodes + R"(], "faults": [)" + faults + "]}";
  auto card = CardPicture::of(std::get<Scenario>(load_scenario(text, "picture")));
  CHECK_FALSE(card->ready());
  for (int slices = 0; !card->advance(); ++slices) REQUIRE(slices < 100'000);
  return card;
}

}  // namespace

TEST_CASE("cards without a diagram show their networks, each in its own room, and who is down at the end", "[full]") {
  const std::string nodes = R"({"name": "s1..s13", "role": "abd.server"})";
  const auto left = card_of(nodes, "");
  const auto right = card_of(nodes, R"({"at": "1s", "do": "crash", "node": "s1"})");
  CHECK_FALSE(left->has_diagrams());
  const Box rooms[] = {{{0, 0}, {200, 120}}, {{220, 0}, {420, 120}}};
  const LoneStage stage;
  WidgetLog log;
  Painter painter;
  ImGui::GetIO().DisplaySize = {420, 120};
  for (int frame = 0; frame < 2; ++frame) {
    ImGui::NewFrame();
    remove_marks(painter);
    left->paint(*ImGui::GetBackgroundDrawList(), {stage.theme, log}, painter, rooms[0], false);
    right->paint(*ImGui::GetBackgroundDrawList(), {stage.theme, log}, painter, rooms[1], false);
    ImGui::EndFrame();
  }
  REQUIRE(painter.nodes.size() == 2 * kNodes);
  for (std::size_t i = 0; i < 2 * kNodes; ++i) {
    CHECK(rooms[i / kNodes].contains(painter.nodes[i].centre));
    CHECK((static_cast<int>(painter.nodes[i].ring) == NodeMark::dashed) == (i == kNodes));
  }
}

TEST_CASE("the card of a scenario without a figure shows its family's diagram") {
  CHECK(card_of(R"({"name": "s1..s3", "role": "raft.server"})", "")->has_diagrams());
}

TEST_CASE("without names nodes stand closer, as large as before, and still apart") {
  RunningSystem system;
  system.scenario.view.layout = "ring";
  const Layout wide = lay_out_system(system.timeline->world(), system.scenario, 1.7f);
  const Layout close = compacted(wide, 0.64f);
  REQUIRE(close.nodes.size() == wide.nodes.size());
  CHECK(close.radii == wide.radii);
  CHECK(close.box.size().x < wide.box.size().x);
  for (std::size_t a = 0; a < close.nodes.size(); ++a) {
    CHECK(close.box.contains(close.nodes[a]));
    for (std::size_t b = 0; b < a; ++b)
      CHECK(distance(close.nodes[a], close.nodes[b]) > close.radii[a] + close.radii[b] + 4);
  }
}

}  // namespace netsplit::card_picture_test
