// Paints the picture of parts. Text keeps one of its usual sizes at any zoom, and is left out where it has no room.
#include <algorithm>

#include "core/edit/load.h"
#include "web/base/words.h"
#include "web/model/draw/design_words.h"
#include "web/views/draw/parts_canvas.h"

namespace netsplit {

void PartsCanvas::paint_new_line(const PanelContext& context, diagram::Canvas& canvas) const {
  const std::vector<std::size_t> targets = drawing_.targets_of(graph_.boxes[pressed_].part);
  const auto can_reach = [&](std::size_t box) {
    return std::count(targets.begin(), targets.end(), graph_.boxes[box].part) > 0;
  };
  for (std::size_t i = 0; i < on_screen_.size(); ++i)
    if (can_reach(i)) canvas.box(on_screen_[i], {.fill = context.colours().accent_soft, .corner = 8});
  const bool is_refused = hovered_ != kNone && hovered_ != pressed_ && !can_reach(hovered_);
  canvas.line(handle_of(pressed_), point(ImGui::GetIO().MousePos),
              {.colour = is_refused ? canvas.tone(Tone::bad) : context.colours().accent, .width = 2.5f, .arrow = true});
}

/// It is a forecast, and so in plain words until the load is above it. It knows nothing of faults, so a box in trouble has none.
void PartsCanvas::paint_bottleneck(const PanelContext& context, diagram::Canvas& canvas) const {
  const std::optional<DesignLimit>& limit = design_.limit();
  if (!limit || !limit->first || limit->load > kMostLoad) return;
  const std::size_t box = graph_.box_of_node[index_of(limit->first->id.node)];
  if (!outage_of(context.world(), box).word.empty()) return;
  const bool is_reached = design_.load() > limit->load;
  const std::string load = request_rate_words(limit->load);
  std::string words = is_reached ? trf("limits the load to {}", load) : trf("enough for a load of {}", load);
  if (limit->is_assumed) words = trf("{}, assumed", words);
  const diagram::Type type{is_reached ? canvas.tone(Tone::bad) : canvas.colours().muted,
                           camera_.zoom() > 1.25f ? 14 : 12, is_reached, diagram::Type::Align::centre};
  const Box& own = on_screen_[box];
  const float gap = static_cast<float>(type.size) / 2 + 6;
  for (const Point at : {Point{own.centre().x, own.max.y + gap}, Point{own.centre().x, own.min.y - gap}}) {
    const Box place = canvas.box_of(at, words, type);
    if (!canvas.is_free(place)) continue;
    canvas.box(place.grown(2), {.fill = ground_at(context, at)});
    canvas.text(at, words, type);
    context.ui.log.add("part.bottleneck." + graph_.boxes[box].name, px(place.min), px(place.max));
    return context.ui.log.add((is_reached ? "part.alarm." : "part.forecast.") + words, px(place.min), px(place.max));
  }
}

void PartsCanvas::paint(const PanelContext& context, const ChainMark* chain, const Box& pane) {
  diagram::Meaning meaning;
  diagram::Canvas canvas(*ImGui::GetWindowDrawList(), context.ui.theme, pane, meaning);
  paint_frames(context, canvas);
  if (graph_.boxes.empty()) {
    paint_frame_titles(context, canvas);
    canvas.text(camera_.to_screen({}),
                drawing_.on() ? tr("Add Clients to begin.") : tr("This scenario has no nodes yet."),
                {.colour = context.colours().muted, .align = diagram::Type::Align::centre});
    return;
  }
  for (std::size_t i = 0; i < notes_.size(); ++i) taken_.push_back(note_on_screen(i));
  paint_notes(context, canvas);
  for (std::size_t i = 0; i < graph_.lines.size(); ++i) paint_line(context, canvas, chain, i);
  paint_frame_titles(context, canvas);
  for (const diagram::Meaning::Mark& title : meaning.texts) taken_.push_back(title.box);
  for (std::size_t i = 0; i < graph_.boxes.size(); ++i) paint_box(context, canvas, i);
  paint_assumed(context, canvas);
  dim_unused_boxes(canvas);
  if (chain) paint_chain(context, canvas, *chain, taken_);
  for (const Box& box : taken_) canvas.reserve(box);
  // What matters most gets its place first.
  for (std::size_t i = 0; i < graph_.lines.size(); ++i)
    if (traffic_[i].is_bad()) paint_line_label(context, canvas, chain, i);
  if (drawing_.on() && !chain) paint_bottleneck(context, canvas);
  for (std::size_t i = 0; i < graph_.lines.size(); ++i)
    if (!traffic_[i].is_bad()) paint_line_label(context, canvas, chain, i);

  const Point pointer = point(ImGui::GetIO().MousePos);
  if (bare_ || !ImGui::IsMousePosValid()) return;
  if (drag_ == Drag::connect && dragged_) paint_new_line(context, canvas);
  if (drag_ == Drag::select && dragged_)
    canvas.box(Box{pressed_at_, pressed_at_}.joined({pointer, pointer}),
               {.fill = context.colours().accent_soft, .line = context.colours().accent, .dashed = true, .corner = 2});
  if (drag_ != Drag::none || !is_pointed_at_) return;
  for (const diagram::Meaning::Mark& mark : meaning.marks)
    if (mark.box.contains(pointer))
      return tooltip_beside(context.ui, px(mark.box.min), px(mark.box.max + Point{0, 8}), mark.words);
}

}  // namespace netsplit
