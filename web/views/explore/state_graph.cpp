#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "web/base/words.h"
#include "web/views/diagram/canvas.h"
#include "web/views/explore/explore_view.h"

// The states around the present one, as a graph: one column for each choice.
namespace netsplit {
namespace {

constexpr float kAroundGraph = 28;

/// The position of each state.
std::vector<Point> place(const search::Surroundings& around, Point min, Point max) {
  std::uint32_t levels = 1;
  for (const auto& state : around.states) levels = std::max(levels, state.level);
  std::vector<std::size_t> in_level(levels + 1);
  for (const auto& state : around.states) ++in_level[state.level];
  std::vector<std::size_t> met(levels + 1);
  std::vector<Point> places;
  for (const auto& state : around.states) {
    const float column = static_cast<float>(state.level) / static_cast<float>(levels);
    const float row = (static_cast<float>(met[state.level]++) + 0.5f) / static_cast<float>(in_level[state.level]);
    places.push_back({min.x + (max.x - min.x) * column, min.y + (max.y - min.y) * row});
  }
  return places;
}

float radius_of(const search::Surroundings::State& state) {
  return state.level == 0 ? 9.0f : state.level == 1 ? 6.0f : 4.0f;
}

/// Describes the choices that lead to a state of the graph.
std::string words_to(const search::Surroundings& around, std::size_t to) {
  for (const auto& state : around.states)
    for (const auto& edge : state.next)
      if (edge.to == to) return edge.words;
  return {};
}

Curve edge_between(Point from, Point to) {
  const Point bend{(to.x - from.x) * 0.5f, 0};
  return {from, from + bend, to - bend, to};
}

}  // namespace

std::optional<std::size_t> draw_state_graph(const PanelContext& context, const search::Surroundings& around,
                                            std::size_t& pointed) {
  const ImVec2 corner = ImGui::GetCursorScreenPos();
  const ImVec2 room = ImGui::GetContentRegionAvail();
  if (room.y < 60 || around.states.empty()) return std::nullopt;
  ImGui::InvisibleButton("graph", room);
  const bool over = ImGui::IsItemHovered();
  const bool pressed = ImGui::IsItemClicked();
  context.ui.log.add("explore.graph", corner, {corner.x + room.x, corner.y + room.y});
  const auto places = place(around, {corner.x + kAroundGraph, corner.y + 12},
                            {corner.x + room.x - kAroundGraph, corner.y + room.y - 12});
  const Box pane{{corner.x, corner.y}, {corner.x + room.x, corner.y + room.y}};
  diagram::Meaning meaning;
  diagram::Canvas canvas(*ImGui::GetWindowDrawList(), context.ui.theme, pane, meaning);
  const Palette& colours = context.colours();
  if (over) {
    pointed = 0;
    float nearest = 14;
    const Point mouse{ImGui::GetIO().MousePos.x, ImGui::GetIO().MousePos.y};
    for (std::size_t i = 1; i < places.size(); ++i) {
      if (distance(places[i], mouse) >= nearest) continue;
      nearest = distance(places[i], mouse);
      pointed = i;
    }
  }
  if (pointed >= around.states.size()) pointed = 0;
  for (std::size_t i = 0; i < around.states.size(); ++i)
    for (const auto& edge : around.states[i].next) {
      if (edge.to == i) continue;
      const bool lit = pointed != 0 && (edge.to == pointed || i == pointed);
      canvas.curve(edge_between(places[i], places[edge.to]),
                   {lit ? colours.accent : faded(colours.muted, 0.35f), lit ? 2.0f : 1.0f});
    }
  for (std::size_t i = 0; i < around.states.size(); ++i) {
    const auto& state = around.states[i];
    const bool broken = !state.broken.empty();
    const ImU32 ink = broken ? context.ui.theme.tone(Tone::bad) : state.level == 0 ? colours.accent : colours.muted;
    const float radius = radius_of(state);
    // A fully expanded state is a filled disc. A state with hidden successors is a ring.
    const bool is_filled = state.looked_at || state.level == 0 || broken;
    canvas.circle(places[i], radius, is_filled ? diagram::Paint{ink} : diagram::Paint{colours.surface, ink});
    if (i == pointed && i != 0) canvas.circle(places[i], radius + 4, {.line = colours.accent, .width = 2});
    if (state.level == 1)
      context.ui.log.add(fmt::format("explore.state.{}", i), {places[i].x - radius, places[i].y - radius},
                         {places[i].x + radius, places[i].y + radius});
  }
  if (!over || pointed == 0) return std::nullopt;
  const auto& state = around.states[pointed];
  std::string tip = words_to(around, pointed);
  if (!state.broken.empty()) tip += trf(": {} is broken", state.broken);
  tooltip(context.ui, tip);
  if (!pressed || state.level != 1) return std::nullopt;
  for (std::size_t m = 0; m < around.moves.size(); ++m)
    if (around.moves[m].leads_to == pointed) return m;
  return std::nullopt;
}

}  // namespace netsplit
