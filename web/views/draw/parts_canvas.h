#pragma once
#include <set>

#include "web/base/two_fingers.h"
#include "web/model/draw/box_gauge.h"
#include "web/model/draw/design.h"
#include "web/model/draw/drawing.h"
#include "web/model/draw/part_traffic.h"
#include "web/model/nodes/standings.h"
#include "web/views/common/panel.h"
#include "web/views/diagram/canvas.h"
#include "web/views/scene/layout/camera.h"
#include "web/views/scene/menus.h"
#include "web/views/scene/parts_picture.h"
#include "web/views/scene/walk.h"

namespace netsplit {

/// The system as boxes and lines, in place of the stage. While it is drawn, a box is dragged to move it, and its handle to connect it.
class PartsCanvas final : public PartsPicture {
 public:
  PartsCanvas(Drawing& drawing, const Design& design) : drawing_(drawing), design_(design) {}

  bool follow(const PanelContext& context) override;
  void draw(const PanelContext& context, const StageContext& stage, Rect rect, std::vector<Command>& commands) override;
  void pinch(const TwoFingers::Move& move) override;
  void walk() override { walk_.begin(); }
  void change_setting(NodeId node) override { menus_.change_setting(node); }
  bool animating() const override { return menus_.is_moving() || !standings_.up_to_date(); }
  ImVec2 node_position(NodeId node) const override;
  std::span<const Box> taken() const override { return taken_; }
  std::vector<std::string> lines_in_words() const override;

 private:
  static constexpr std::size_t kNone = Drawing::kNone;
  static constexpr float kNodeRow = 26;
  static constexpr float kStackDepth = 6;  ///< of the disks below the box of a store
  enum class Drag : unsigned char { none, pan, move, move_frame, move_note, connect, select };

  // parts_canvas.cpp
  void measure(const PanelContext& context, double now);
  void arrange(const PanelContext& context, const Box& pane);
  void place_nodes(std::size_t box);
  bool is_open(std::size_t box) const { return open_.contains(graph_.boxes[box].name); }
  void toggle(std::size_t box);
  NodeId selected_node(const PanelContext& context) const;
  std::size_t selected_box(const PanelContext& context) const;
  /// Alone, or among several.
  bool is_selected(const PanelContext& context, std::size_t box) const;
  bool is_among_several(std::size_t box) const;
  Point handle_of(std::size_t box) const;
  void draw_tools(const PanelContext& context, const Box& pane);
  void draw_node_buttons(const PanelContext& context, const Box& pane);
  // parts_input.cpp
  std::size_t box_at(Point at, float slack) const;
  NodeId node_at(std::size_t box, Point at) const;
  void read_pointer(const PanelContext& context);
  void press(const PanelContext& context, Point at);
  void click(const PanelContext& context, Point at);
  void release(const PanelContext& context, Drag ended, Point at);
  bool selects_several() const;
  /// Adds these boxes to the selection. With `toggles`, those that are in it leave it.
  void extend_selection(const PanelContext& context, const std::vector<std::size_t>& boxes, bool toggles) const;
  std::vector<request::PartPosition> positions() const;
  void read_move_keys(const PanelContext& context);
  void ask_to_move(const PanelContext& context, std::size_t box, Point by) const;
  std::size_t line_at(Point at) const;
  void take_drop(const PanelContext& context, const Box& pane);
  // parts_paint.cpp
  /// Adds the notes, and the tags of the chain, to `taken_`.
  void paint(const PanelContext& context, const ChainMark* chain, const Box& pane);
  void paint_new_line(const PanelContext& context, diagram::Canvas& canvas) const;
  void paint_bottleneck(const PanelContext& context, diagram::Canvas& canvas) const;
  // parts_lines.cpp
  Curve line_on_screen(std::size_t line) const;
  bool is_shown(std::size_t line) const { return is_line_shown(graph_, line, traffic_[line]); }
  std::string name_of_line(std::size_t line) const;
  void paint_line(const PanelContext& context, diagram::Canvas& canvas, const ChainMark* chain, std::size_t line) const;
  void paint_strands(const PanelContext& context, diagram::Canvas& canvas, std::size_t line) const;
  void paint_line_label(const PanelContext& context, diagram::Canvas& canvas, const ChainMark* chain,
                        std::size_t line) const;
  // parts_boxes.cpp
  void paint_box(const PanelContext& context, diagram::Canvas& canvas, std::size_t box) const;
  void paint_outline(const PanelContext& context, diagram::Canvas& canvas, std::size_t box,
                     const Standing& trouble) const;
  void paint_gauge(const PanelContext& context, diagram::Canvas& canvas, std::size_t box, const Box& row) const;
  void paint_slot(const PanelContext& context, diagram::Canvas& canvas, std::size_t box, std::size_t index) const;
  void paint_use(const PanelContext& context, diagram::Canvas& canvas, std::size_t box) const;
  // parts_status.cpp
  Standing standing_of_node(const World& world, NodeId node) const;
  /// Without a word if all is well.
  Standing trouble_of(const PanelContext& context, std::size_t box) const;
  Standing outage_of(const World& world, std::size_t box) const;
  /// It is a database whose primary has stopped, and no replica has taken over.
  bool lacks_primary(const World& world, std::size_t box) const;
  bool is_stopped(const World& world, NodeId node) const;
  Standing shortage_of(std::size_t box) const;
  /// Empty if it has none, and outside a drawing.
  std::string price_words(std::size_t box) const;
  std::string box_in_words(const PanelContext& context, std::size_t box) const;
  // parts_assumed.cpp
  void paint_assumed(const PanelContext& context, diagram::Canvas& canvas);
  /// False if no tab is there.
  bool open_assumed_menu(const PanelContext& context, Point at);
  void draw_assumed_menu(const PanelContext& context);
  // parts_notes.cpp
  Box note_on_screen(std::size_t note) const;
  std::size_t note_at(Point at) const;
  void ask_to_move_note(const PanelContext& context, std::size_t note, Point by) const;
  void paint_notes(const PanelContext& context, diagram::Canvas& canvas) const;
  // parts_frames.cpp
  Box frame_on_screen(std::size_t frame) const;
  /// The innermost one.
  std::size_t frame_at(Point at) const;
  /// The colour behind this point, for words that stand over lines.
  ImU32 ground_at(const PanelContext& context, Point at) const;
  /// The frame that a box would be in after this move.
  std::size_t frame_after(std::size_t box, Point by) const;
  bool is_dragged(std::size_t box) const;
  void ask_to_move_frame(const PanelContext& context) const;
  void paint_frames(const PanelContext& context, diagram::Canvas& canvas) const;
  void paint_frame_titles(const PanelContext& context, diagram::Canvas& canvas) const;
  void draw_frame_buttons(const PanelContext& context, const Box& pane) const;
  // parts_requests.cpp
  bool is_lit(std::size_t line) const;
  void dim_unused_boxes(diagram::Canvas& canvas) const;
  void draw_requests(const PanelContext& context, const Box& pane);
  // parts_chain.cpp
  std::size_t line_between(NodeId a, NodeId b) const;
  bool is_on_chain(const ChainMark& chain, std::size_t line) const;
  void paint_chain(const PanelContext& context, diagram::Canvas& canvas, const ChainMark& chain,
                   std::vector<Box>& covered) const;

  Drawing& drawing_;
  const Design& design_;
  std::string text_;  ///< of the scenario that `graph_` was made from
  PartGraph graph_;
  PartTraffic meter_;
  std::vector<LineTraffic> traffic_;  ///< one for each line
  double measured_at_ = 0;
  std::pair<Time, RecordId> measured_moment_;
  RunIndex::Edition measured_edition_;
  Standings standings_;
  std::vector<Answers> answers_;  ///< by node, in the recent window
  std::vector<BoxGauge> gauges_;  ///< by box, and so is the next
  std::vector<std::string> boxes_in_words_;
  std::vector<bool> cut_off_;  ///< by node: a cut parts it from at least half of the others
  bool has_cuts_ = false;
  std::set<std::string> open_;

  std::vector<Point> corners_;  ///< in the scene, before open boxes push others aside
  std::vector<Box> in_scene_;
  std::vector<Box> frames_;  ///< in the scene; they stand still while a box is dragged
  std::vector<Box> notes_;   ///< in the scene
  std::vector<Box> slots_;   ///< on the screen, by node
  float requests_height_ = 0;
  std::vector<Curve> routes_;
  std::vector<Box> on_screen_;
  std::vector<Box> taken_;  ///< the same, the row of buttons, and the tags of a chain
  Frame frame_;             ///< only its stations: where each node's mark is
  Camera camera_;
  Menus menus_;
  Walk walk_;

  struct AssumedTab {
    Box place;  ///< On the screen.
    std::size_t box = 0;
    capacity::AssumedValue value;
  };
  std::vector<AssumedTab> assumed_tabs_;
  std::optional<AssumedTab> asked_tab_;

  bool bare_ = false;  ///< for a picture, which shows no selection
  Drag drag_ = Drag::none;
  bool is_pointed_at_ = false;  ///< The pointer rests on the picture, and no button or menu is in between.
  bool dragged_ = false;        ///< The pointer has moved too far for a click.
  std::size_t pressed_ = kNone;
  std::size_t pressed_frame_ = kNone;
  std::size_t pressed_note_ = kNone;
  bool picks_several_ = false;  ///< For fingers, which have no Shift key.
  std::size_t hovered_ = kNone;
  Point pressed_at_;
  Point moved_by_;
};

}  // namespace netsplit
