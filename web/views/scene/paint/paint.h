#pragma once
#include <algorithm>
#include "web/base/render/painter.h"
#include "web/model/lesson/live_picture.h"
#include "web/model/nodes/follow.h"
#include "web/model/nodes/standings.h"
#include "web/model/nodes/traffic.h"
#include "web/views/diagram/canvas.h"
#include "web/views/scene/paint/captions.h"
#include "web/views/scene/paint/frame.h"
#include "web/views/scene/paint/legend_memory.h"
#include "web/views/scene/paint/pick.h"

namespace netsplit {

inline ImVec2 px(Point p) { return {p.x, p.y}; }
inline Point point(ImVec2 v) { return {v.x, v.y}; }

inline constexpr float kBackgroundInk = 0.6f;  ///< opacity of heartbeats and the like

/// On a stage as small as a phone's in a lesson, the legend gets one line and only the scissors are always there.
inline bool is_small_stage(const Box& pane) { return pane.size().x < 500 && pane.size().y < 340; }

/// All that painting a frame needs to know.
struct Picture {
  const StageContext& context;
  const Layout& layout;
  const Camera& camera;
  const Frame& frame;
  const Standings& standings;
  const Traffic& traffic;
  const LinkLoad& load;
  const Follow& follow;
  const Pick& hovered;
  Box pane;
  std::span<const Box> buttons;  ///< lie over the picture: no name goes under them
  LegendMemory& legend;
  const Captions& captions;
  const LivePicture* lesson = nullptr;  ///< null unless `context` has a picture

  bool dims(NodeId id) const { return lesson && context.picture->dims(world().host(id).name); }
  /// A lesson has them only if it asks for them.
  bool has_gauges(NodeId id) const { return (!lesson || context.picture->gauges) && !dims(id); }
  const World& world() const { return context.timeline.world(); }
  const Theme& theme() const { return context.ui.theme; }
  const Palette& colours() const { return context.ui.theme.colours; }
  const Fonts& fonts() const { return context.ui.theme.fonts; }
  bool selected(NodeId id) const { return context.selection.is_node(id); }
};

/// How a node looks: one place decides it for the disc, the glyph and the words.
struct NodeLook {
  Tone tone = Tone::plain;
  std::string_view word;  ///< "leader", "crashed", "paused"
  const char* glyph = nullptr;
  bool down = false;
  bool paused = false;
  bool slow = false;
  float opacity = 1;
  ImU32 identity = 0;  ///< of its name and icon in a lesson; otherwise 0
  bool broke_a_claim = false;
};
NodeLook look_of(const Picture& picture, NodeId node);

/// Regions and zones, at the very back.
void paint_areas(const Picture& picture, diagram::Canvas& canvas);
/// Draws the names of regions and zones, in a corner of each and over the lines that cross it.
void paint_area_names(const Picture& picture, diagram::Canvas& canvas);
/// Where the name of each area stands. The box is empty if there is no room for it.
std::vector<Box> boxes_of_area_names(const Picture& picture);
float area_corner(const Picture& picture, const LayoutArea& area);
/// Lines, packets and discs, after what the painter holds already.
void add_marks(const Picture& picture, Painter& painter);
void remove_marks(Painter& painter);
/// Glyphs, badges, and proxies.
void paint_details(const Picture& picture, diagram::Canvas& canvas);
/// A proxy of a service mesh, as a square of this size.
void paint_sidecar(const Picture& picture, diagram::Canvas& canvas, Point centre, float size);
/// The room around a disc for the ring of its timer. Names stand behind it.
inline float ring_room(float disc) { return std::clamp(disc * 0.36f, 3.0f, 8.0f); }
/// Names and what they say; the lines of `under` are interrupted for them. Returns what must not be written over: discs and names.
std::vector<Box> paint_names(const Picture& picture, Painter& under, diagram::Canvas& canvas);
/// The followed message, over all others; its way so far goes into the painter.
void paint_follow(const Picture& picture, diagram::Canvas& canvas);
void add_trail(const Picture& picture, Painter& painter);
/// Where the followed message is, on its way or with a node; nullopt when none is followed.
std::optional<Point> followed_at(const Frame& frame, const Timeline& timeline, const Follow& follow);
/// Its story, in a strip at the foot of the pane. It leaves room on the right for the button that ends it.
void paint_story(const Picture& picture, diagram::Canvas& canvas);
float follow_height(const StageContext& context, float width);
/// The chain of an explanation: its calls, rings around its nodes, and its tags, which avoid `taken` and add to it.
/// REQUIRES: the context has a chain.
void add_chain(const Picture& picture, Painter& painter);
void paint_chain_frames(const Picture& picture, diagram::Canvas& canvas);
void paint_chain_tags(const Picture& picture, diagram::Canvas& canvas, std::vector<Box>& taken);
/// Why packets were dropped.
void paint_reasons(const Picture& picture, std::span<const Box> taken, diagram::Canvas& canvas);
/// The lines of the cuts, without their buttons.
void paint_cuts(const Picture& picture, diagram::Canvas& canvas);

}  // namespace netsplit
