// Regions and zones in the picture of parts.
#include <algorithm>

#include "icons.h"
#include "web/base/words.h"
#include "web/model/draw/part_layout.h"
#include "web/views/draw/parts_canvas.h"

namespace netsplit {
namespace {

/// The region, or each zone on its own.
std::vector<Placement> places_of_frame(const Placement& frame) {
  if (frame.is_region()) return {frame};
  std::vector<Placement> places;
  places.reserve(frame.zones.size());
  for (const std::string& zone : frame.zones) places.push_back({frame.region, {zone}});
  return places;
}

/// An autoscaler may have started a machine there since, so those do not count.
bool is_place_down(const World& world, const Placement& place) {
  const std::vector<NodeId> nodes = nodes_in(world.hosts(), place);
  const auto is_down = [&](NodeId node) { return world.state(node) == HostState::down; };
  return std::any_of(nodes.begin(), nodes.end(), is_down) &&
         std::all_of(nodes.begin(), nodes.end(), [&](NodeId node) { return is_down(node) || world.host(node).absent; });
}

/// What follows a frame's name: ": down", ": b is down", or nothing.
std::string frame_outage_words(const World& world, const Placement& frame) {
  const std::vector<Placement> places = places_of_frame(frame);
  const auto is_down = [&](const Placement& place) { return is_place_down(world, place); };
  if (std::all_of(places.begin(), places.end(), is_down)) return tr(": down");
  std::string words;
  for (const Placement& place : places)
    if (!frame.is_region() && is_down(place)) words += trf(": {} is down", place.zones.front());
  return words;
}

}  // namespace

Box PartsCanvas::frame_on_screen(std::size_t frame) const {
  return {camera_.to_screen(frames_[frame].min), camera_.to_screen(frames_[frame].max)};
}

std::size_t PartsCanvas::frame_at(Point at) const {
  for (const bool is_region : {false, true})
    for (std::size_t i = frames_.size(); i-- > 0;)
      if (graph_.frames[i].is_region() == is_region && frame_on_screen(i).contains(at)) return i;
  return kNone;
}

ImU32 PartsCanvas::ground_at(const PanelContext& context, Point at) const {
  return frame_at(at) == kNone ? context.colours().background : context.colours().surface;
}

/// A frame fits its boxes closely, so it grows with one that still touches it.
std::size_t PartsCanvas::frame_after(std::size_t box, Point by) const {
  const Box moved{corners_[box] + by, corners_[box] + by + kPartSize};
  const Placement& own = graph_.boxes[box].placement;
  const std::size_t under = frame_at(camera_.to_screen(moved.centre()));
  if (under != kNone && !graph_.frames[under].contains(own)) return under;
  for (std::size_t i = 0; i < frames_.size(); ++i)
    if (graph_.frames[i] == own && frames_[i].overlaps(moved)) return i;
  return under;
}

bool PartsCanvas::is_dragged(std::size_t box) const {
  return drag_ == Drag::move_frame
             ? graph_.frames[pressed_frame_].contains(graph_.boxes[box].placement)
             : drag_ == Drag::move && (box == pressed_ || (is_among_several(pressed_) && is_among_several(box)));
}

void PartsCanvas::ask_to_move_frame(const PanelContext& context) const {
  request::Draw move{request::Draw::What::move};
  for (std::size_t i = 0; i < corners_.size(); ++i) {
    const bool is_inside = graph_.frames[pressed_frame_].contains(graph_.boxes[i].placement);
    if (is_inside) move.part = graph_.boxes[i].part;
    move.positions.push_back({graph_.boxes[i].part, corners_[i] + (is_inside ? moved_by_ : Point{})});
  }
  if (move.part != kNone) context.ask(std::move(move));
}

void PartsCanvas::paint_frames(const PanelContext& context, diagram::Canvas& canvas) const {
  constexpr float kCorner = 12;
  const Palette& p = context.colours();
  const std::size_t marked = bare_ || !drawing_.on()           ? kNone
                             : drag_ == Drag::move && dragged_ ? frame_after(pressed_, moved_by_)
                             : drawing_.dragged                ? frame_at(point(ImGui::GetIO().MousePos))
                                                               : drawing_.subject.frame;
  for (std::size_t i = 0; i < frames_.size(); ++i) {
    const Placement& frame = graph_.frames[i];
    const auto [min, max] = frame_on_screen(i);
    const std::string down = frame_outage_words(context.world(), frame);
    const ImU32 outline = down.empty() ? p.hairline : canvas.tone(Tone::bad);
    canvas.box({min, max}, {parent_of(frame).is_nowhere() ? p.surface : 0, i == marked ? p.accent : outline,
                            i == marked ? 2 : 1.5f, false, kCorner});
    const std::string words = frame_words(frame) + down;
    context.ui.log.add("frame." + (frame.is_region() || frame.region.empty() ? "" : frame.region + '.') + words,
                       px(min), px(max));
  }
}

/// They come after the lines, which pass behind them.
void PartsCanvas::paint_frame_titles(const PanelContext& context, diagram::Canvas& canvas) const {
  for (std::size_t i = 0; i < frames_.size(); ++i) {
    const auto [min, max] = frame_on_screen(i);
    const std::string down = frame_outage_words(context.world(), graph_.frames[i]);
    const std::string words = frame_words(graph_.frames[i]) + down;
    const diagram::Type type{down.empty() ? canvas.colours().muted : canvas.tone(Tone::bad),
                             camera_.zoom() > 0.9f ? 14 : 12, true};
    const Point corner = min + Point{10, std::clamp(6 * camera_.zoom(), 2.0f, 6.0f)};
    const Box place{corner, {std::min(max.x - 4, corner.x + canvas.width_of(words, type) + 1), corner.y + 16}};
    canvas.box(place, {.fill = canvas.colours().surface, .corner = 2});
    canvas.name_in(place, words, type);
  }
}

void PartsCanvas::draw_frame_buttons(const PanelContext& context, const Box& pane) const {
  using What = request::Draw::What;
  const std::size_t frame = drawing_.subject.frame;
  if (frame >= graph_.frames.size() || context.scenario.challenge) return;
  float x = pane.min.x + 8;
  for (const Placement& place : places_of_frame(graph_.frames[frame])) {
    const bool is_down = is_place_down(context.world(), place);
    const std::string& name = place.is_region() ? place.region : place.zones.front();
    const std::string words = is_down ? trf("Restore {}", name) : trf("Fail {}", name);
    ImGui::SetCursorScreenPos({x, pane.min.y + 4});
    if (button(context.ui, "parts.fail." + name,
               {.icon = context.phone ? nullptr
                        : is_down     ? ICON_POWER
                                      : ICON_POWER_OFF,
                .label = words,
                .kind = is_down ? ButtonKind::plain : ButtonKind::danger}))
      context.ask(
          request::Draw{.what = is_down ? What::restore_frame : What::fail_frame, .text = name, .frame = frame});
    x = ImGui::GetItemRectMax().x + 4;
  }
}

}  // namespace netsplit
