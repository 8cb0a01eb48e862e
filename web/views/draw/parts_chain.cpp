// Marks the chain of an explanation in the picture of parts.
#include <algorithm>
#include <set>

#include "web/views/draw/parts_canvas.h"
#include "web/views/scene/paint/chain_tags.h"

namespace netsplit {

std::size_t PartsCanvas::line_between(NodeId a, NodeId b) const {
  if (a == kNobody || b == kNobody) return kNone;
  const auto line = std::find_if(graph_.lines.begin(), graph_.lines.end(), [&](const PartLine& l) {
    return l.joins(graph_.box_of_node[index_of(a)], graph_.box_of_node[index_of(b)]);
  });
  return line == graph_.lines.end() ? kNone : static_cast<std::size_t>(line - graph_.lines.begin());
}

bool PartsCanvas::is_on_chain(const ChainMark& chain, std::size_t line) const {
  return std::any_of(chain.calls.begin(), chain.calls.end(),
                     [&](const auto& call) { return line_between(call.first, call.second) == line; });
}

void PartsCanvas::paint_chain(const PanelContext& context, diagram::Canvas& canvas, const ChainMark& chain,
                              std::vector<Box>& covered) const {
  constexpr float kAroundBox = 4;
  constexpr float kFrameCorner = 12;
  const auto frame_of = [&](NodeId node) { return on_screen_[graph_.box_of_node[index_of(node)]].grown(kAroundBox); };
  const auto anchor_of = [&](const ChainMark::Tag& tag) {
    const std::size_t line = line_between(tag.node, tag.peer);
    if (line == kNone) return frame_of(tag.node);
    const Point middle = line_on_screen(line).at(0.5f);
    return Box{middle, middle}.grown(kChainBandWidth / 2 + 2);
  };
  for (auto tag = chain.tags.rbegin(); tag != chain.tags.rend(); ++tag) {
    paint_chain_frame(context.ui.theme, canvas, tag->is, anchor_of(*tag), kFrameCorner);
    covered.push_back(anchor_of(*tag));
  }
  for (const NodeId node : chain.alike)
    paint_chain_frame(context.ui.theme, canvas, chain.tags.front().is, frame_of(node), kFrameCorner);
  for (std::size_t line = 0; line < routes_.size(); ++line)
    if (is_on_chain(chain, line)) keep_chain_line_clear(line_on_screen(line), covered);
  // The nodes of one box may have equal tags.
  std::set<std::pair<std::size_t, std::string>> written;
  for (const ChainMark::Tag& tag : chain.tags_at(context.world().now()))
    if (anchor_of(tag).overlaps(canvas.room()) &&
        written.emplace(graph_.box_of_node[index_of(tag.node)], tag.text).second)
      paint_chain_tag(context.ui, canvas, tag, anchor_of(tag), kFrameCorner, covered);
}

}  // namespace netsplit
