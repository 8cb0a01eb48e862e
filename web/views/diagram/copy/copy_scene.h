#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "web/model/diagram/copy_beliefs.h"
#include "web/model/diagram/copy_history.h"
#include "web/views/diagram/node_marks.h"

namespace netsplit::diagram::copies {

/// One frame of the diagram, as its painters share it.
struct Scene {
  const CopyHistory& history;
  const Subject& subject;
  const Moment& moment;
  Canvas& canvas;
  std::vector<NodeId> nodes = {};  ///< Those that have a card, in order.
  std::map<NodeId, Box> cards = {};
  bool has_ribbons = false;
  bool is_sorted = false;  ///< The nodes stand by their part in the key, and not as the scenario lists them.

  /// Nobody has arranged this picture, so it leaves out what is empty.
  bool is_default() const { return subject.picture.diagrams->has_companions; }
  bool has_held(NodeId node) const { return history.of(node).first_held <= moment.now; }
  /// Whether marks may say what went wrong.
  bool blames() const { return !moment.withholds && subject.shows("stale"); }
  /// Null for a node that is no holder.
  const facts::Copy* copy_of(NodeId node) const {
    return subject.shows("copies") ? history.of(node).copy.at(moment.now) : nullptr;
  }
  /// How many of its operations have ended by now.
  std::size_t accesses_of(NodeId node) const;
  ImU32 red() const { return canvas.tone(Tone::bad); }
};

// copy_marks.cpp
ImU32 hue_of(const Scene& scene, const facts::Tile& tile);
std::string text_of(const Scene& scene, const CopyHistory::Tiles& tiles);
/// Side by side.
void paint_tiles(const Scene& scene, const CopyHistory::Tiles& tiles, const Box& box, bool hollow = false);
void paint_stale_frame(const Scene& scene, const Box& box);
/// Draws the frame and makes it a target.
void paint_card_frame(const Scene& scene, NodeId node, const NodeLook& look);
/// From the border of one card to that of the other.
std::pair<Point, Point> link_between(const Box& from, const Box& to);
void paint_cut_link(const Scene& scene, NodeId a, NodeId b);
/// A message's tile, or its tag if `rides` returns false.
void paint_traffic(const Scene& scene, const std::function<bool(const Packet&, Point)>& rides);
/// Labels the bottom of the box with times, and lets the reader drag in it.
void paint_time_axis(const Scene& scene, const Box& box);
float x_of(const Scene& scene, const Box& axis, Time at);

// copy_layout.cpp
/// Places the cards in columns, and draws the frames of named groups. Returns the room that it has used.
Box lay_out_cards(Scene& scene, const std::vector<NodeId>& shown, const Box& room);

// copy_card.cpp
void paint_card(const Scene& scene, NodeId node);

// copy_trail.cpp
/// The words that stand beside a node's name, or under its tiles.
struct Remark {
  std::string text;
  ImU32 colour = 0;
  std::string short_text = {};
};
/// REQUIRES: the node has finished an operation.
void paint_trail(const Scene& scene, NodeId node, const Box& box);
Remark remark_on_trail(const Scene& scene, NodeId node);

// copy_stack.cpp
void paint_stack(const Scene& scene, NodeId node, const facts::Copy& copy, const Box& box);

// copy_ribbons.cpp
void paint_ribbons(const Scene& scene, const Box& room);

// copy_members.cpp
void paint_members(Scene& scene, const BeliefHistory& beliefs);

}  // namespace netsplit::diagram::copies
