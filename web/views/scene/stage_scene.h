#pragma once
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "web/views/scene/diagram_board.h"
#include "web/views/scene/gestures.h"
#include "web/views/scene/layout/overlay.h"
#include "web/views/scene/menus.h"
#include "web/views/scene/paint/network_diagram.h"
#include "web/views/scene/stage.h"
#include "web/views/scene/walk.h"

namespace netsplit {

/// All that a stage keeps from one frame to the next. Only the stage's own sources include this.
struct Stage::Scene {
  // What the layout was made for.
  std::uint64_t fingerprint = 0;
  std::uint64_t presence = 0;
  Point planned_for;  ///< the size of the pane, in coarse steps

  Layout plan;  ///< before it is stretched to the picture
  NetworkDiagram network;
  diagram::Meaning meaning;  ///< of the network
  Box pane;
  Box clear;  ///< the pane without the legend
  Overlay overlay;
  Walk walk;
  Box badge;
  std::vector<Box> taken;
  Painter painter;
  LivePicture lesson;
  DiagramBoard board{"diagram"};  ///< in place of the nodes
  DiagramBoard strip{"diagram"};  ///< under the nodes
  LivePicture strip_picture;
  DiagramBoard side{"stage.side"};                    ///< cards and tables, beside the nodes or under them
  std::shared_ptr<const LessonPicture> side_picture;  ///< null unless `side` has something to draw
  std::pair<std::shared_ptr<const LessonPicture>, bool>
      side_made_for;  ///< the picture, and whether it has the roles' tables
  DiagramInput diagram_input;
  std::vector<std::string> words;
  Time followed_to{};        ///< the camera went along until then
  bool looks_there = false;  ///< a link has said where to look
  Gestures gestures;
  Menus menus;
  double hovered_since = 0;
  bool waits_for_tip = false;
  bool hover_changed = false;

  // stage.cpp
  void refresh(const StageContext& context);
  void plan_layout(const StageContext& context);
  void point_at(const StageContext& context, bool inside);
  void act_on(const StageContext& context, const Gestures::Action& action, std::vector<Command>& commands);
  void go_along(const StageContext& context);
  void paint(const StageContext& context);

  // stage_diagrams.cpp
  void draw_diagrams(const StageContext& context, std::vector<Command>& commands);
  void draw_strip(const StageContext& context);
  void draw_side(const StageContext& context);
  void take_from(const DiagramBoard& from, const DiagramInput& input, const StageContext& context);

  // stage_buttons.cpp
  void place_tools(const StageContext& context, float margin);
  void place_node_button(const StageContext& context, const Station& station);
  void place_buttons(const StageContext& context);
  void draw_badge(const StageContext& context) const;
  void draw_buttons(const StageContext& context, std::vector<Command>& commands);
  void tool_buttons(const StageContext& context);
  void heal_buttons(const StageContext& context, std::vector<Command>& commands);
  const Station* chosen_station(const StageContext& context) const;
};

}  // namespace netsplit
