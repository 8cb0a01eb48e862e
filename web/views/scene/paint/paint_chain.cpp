// Marks the chain of an explanation on the stage.
#include <optional>

#include "web/views/scene/paint/chain_tags.h"
#include "web/views/scene/paint/paint.h"

namespace netsplit {
namespace {

bool is_on_stage(const Picture& p, NodeId node) {
  return index_of(node) < p.frame.stations.size() && p.frame.stations[index_of(node)].seen();
}

Box chain_ring_of(const Picture& p, NodeId node) {
  const Station& station = p.frame.stations[index_of(node)];
  return Box{station.centre, station.centre}.grown(station.radius + ring_room(station.radius) + 3);
}

std::optional<Box> anchor_on_stage(const Picture& p, const ChainMark::Tag& tag) {
  if (!is_on_stage(p, tag.node)) return std::nullopt;
  if (!is_on_stage(p, tag.peer)) return chain_ring_of(p, tag.node);
  const Point middle = p.frame.ways.between(p.layout, tag.node, tag.peer).at(0.5f);
  return Box{middle, middle}.grown(kChainBandWidth / 2 + 2);
}

}  // namespace

void add_chain(const Picture& p, Painter& painter) {
  const ChainMark& mark = *p.context.chain;
  for (const auto& [caller, callee] : mark.calls) {
    if (!is_on_stage(p, caller) || !is_on_stage(p, callee)) continue;
    const Curve curve = p.frame.ways.between(p.layout, caller, callee);
    painter.lines.push_back({.curve = curve, .width = kChainBandWidth, .colour = chain_band_ink(p.theme(), mark)});
    painter.lines.push_back({.curve = curve, .width = kChainLineWidth, .colour = chain_ink(p.theme(), mark)});
    p.context.ui.log.add("chain.call." + p.world().host(caller).name + '.' + p.world().host(callee).name,
                         px(curve.at(0.5f) - Point{2, 2}), px(curve.at(0.5f) + Point{2, 2}));
  }
}

void paint_chain_frames(const Picture& p, diagram::Canvas& canvas) {
  const ChainMark& mark = *p.context.chain;
  const auto frame = [&](ChainMark::Tag::Is is, const Box& box) {
    paint_chain_frame(p.theme(), canvas, is, box, box.size().x / 2);
  };
  for (auto tag = mark.tags.rbegin(); tag != mark.tags.rend(); ++tag)
    if (const auto anchor = anchor_on_stage(p, *tag)) frame(tag->is, *anchor);
  for (const NodeId node : mark.alike)
    if (is_on_stage(p, node)) frame(mark.tags.front().is, chain_ring_of(p, node));
}

void paint_chain_tags(const Picture& p, diagram::Canvas& canvas, std::vector<Box>& taken) {
  for (const auto& [caller, callee] : p.context.chain->calls)
    if (is_on_stage(p, caller) && is_on_stage(p, callee))
      keep_chain_line_clear(p.frame.ways.between(p.layout, caller, callee), taken);
  for (const ChainMark::Tag& tag : p.context.chain->tags_at(p.world().now()))
    if (const auto anchor = anchor_on_stage(p, tag); anchor && anchor->overlaps(p.pane))
      paint_chain_tag(p.context.ui, canvas, tag, *anchor, anchor->size().x / 2, taken);
}

}  // namespace netsplit
