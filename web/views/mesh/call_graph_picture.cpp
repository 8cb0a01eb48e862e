#include "web/views/mesh/call_graph_picture.h"

#include <algorithm>
#include <cmath>

namespace netsplit::mesh_view {
namespace {

ImU32 toned_ink(const diagram::Canvas& canvas, Tone tone, ImU32 plain) {
  return tone == Tone::plain ? plain : canvas.tone(tone);
}

ImU32 ink_of_call(const diagram::Canvas& canvas, const CallGraph::Call& call) {
  if (call.is_chosen) return canvas.colours().accent;
  return call.is_idle ? canvas.colours().faint : toned_ink(canvas, call.tone, canvas.colours().muted);
}

/// Smaller than the icons, to fit a line of a label. An open one has its shackle beside it, and is hollow.
void paint_padlock(diagram::Canvas& canvas, Point at, bool closed) {
  const ImU32 ink = canvas.tone(closed ? Tone::good : Tone::waiting);
  const Point foot = at + Point{closed ? 2.0f : 6.5f, 6};
  canvas.curve({foot, foot + Point{-0.5f, -6.5f}, foot + Point{5.5f, -6.5f}, foot + Point{5, closed ? 0.0f : -1.0f}},
               {ink, 1.3f});
  canvas.box({at + Point{0, 6}, at + Point{9, 12}}, {closed ? ink : 0, closed ? 0 : ink, 1.3f, false, 1});
}

void paint_way(diagram::Canvas& canvas, const CallGraph::Call& call, const Box& caller, const Box& label) {
  const Point from{caller.max.x, caller.centre().y};
  const Point to{label.min.x, label.centre().y};
  if (!Box{from, from}.joined({to, to}).grown(40).overlaps(canvas.room())) return;
  const Point bend{to.x > from.x ? (to.x - from.x) / 2 : 80, 0};
  canvas.curve({from, from + bend, to - bend, to}, {ink_of_call(canvas, call), call.is_chosen ? 2.0f : 1.2f});
}

void paint_label(diagram::Canvas& canvas, const CallGraph::Call& call, const Box& box, const Box& callee) {
  if (!box.overlaps(canvas.room())) return;
  const Palette& colours = canvas.colours();
  const ImU32 ink = ink_of_call(canvas, call);
  canvas.box(box, {colours.surface, faded(ink, 0.5f), 1});
  canvas.line({box.max.x, box.centre().y},
              {callee.min.x, std::clamp(box.centre().y, callee.min.y + 6, callee.max.y - 6)}, {ink, 1.2f, false, true});
  float y = std::round(box.centre().y - kLineHeight * static_cast<float>(call.lines.size()) / 2);
  if (call.is_encrypted) paint_padlock(canvas, {box.min.x + 5, y + 1}, *call.is_encrypted);
  for (const Line& line : call.lines) {
    const bool first = &line == call.lines.data();
    canvas.name_in({{box.min.x + (first && call.is_encrypted ? 21.0f : 5.0f), y}, {box.max.x - 1, y + kLineHeight}},
                   line.text, {toned_ink(canvas, line.tone, first ? colours.text : colours.muted), 12, first});
    y += kLineHeight;
  }
}

void paint_service(diagram::Canvas& canvas, const CallGraph::Node& node, const Box& box, bool is_bold) {
  if (box.size().y <= 0 || !box.overlaps(canvas.room())) return;
  const Palette& colours = canvas.colours();
  Tone worst = Tone::plain;
  for (const Line& line : node.lines) worst = std::max(worst, line.tone);
  if (!node.is_heading)
    canvas.box(box,
               {colours.node_fill, toned_ink(canvas, worst, node.has_instances ? colours.muted : colours.faint), 1});
  const auto rows = static_cast<float>(node.name_lines.size() + node.lines.size());
  float y = std::round(box.centre().y - kLineHeight * rows / 2);
  const auto write = [&](const std::string& text, const diagram::Type& type) {
    canvas.name_in({{box.min.x + 6, y}, {box.max.x - 2, y + kLineHeight}}, text, type);
    y += kLineHeight;
  };
  for (const std::string& row : node.name_lines) write(row, {.bold = is_bold});
  for (const Line& line : node.lines) write(line.text, {toned_ink(canvas, line.tone, colours.muted), 12});
}

}  // namespace

Box moved_by(const Box& box, Point by) {
  return {{by.x + box.min.x, std::round(by.y + box.min.y)}, {by.x + box.max.x, std::round(by.y + box.max.y)}};
}

void paint_call_graph(diagram::Canvas& canvas, const CallGraph& graph, Point origin) {
  const auto box_of = [&](std::size_t node) { return moved_by(graph.nodes[node].box, origin); };
  for (const CallGraph::Call& call : graph.calls)
    if (!graph.stacked) paint_way(canvas, call, box_of(call.from), moved_by(call.box, origin));
  for (const Box& group : graph.groups)
    canvas.box(moved_by(group, origin),
               {canvas.colours().background, canvas.colours().hairline, 1, false, Theme::kCorner + 2});
  for (const CallGraph::Call& call : graph.calls)
    paint_label(canvas, call, moved_by(call.box, origin), box_of(call.to));
  for (std::size_t i = 0; i < graph.nodes.size(); ++i)
    paint_service(canvas, graph.nodes[i], box_of(i), graph.nodes[i].service == i);
}

}  // namespace netsplit::mesh_view
