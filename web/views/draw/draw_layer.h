#pragma once
#include "web/model/draw/drawing.h"
#include "web/views/common/panel.h"
#include "web/views/scene/stage.h"

namespace netsplit {

/// Lies over the stage while a system is drawn, and lets a mouse or finger drag a line from one node to another. While
/// a line waits for its other end, a click on a node chooses that end.
class DrawLayer {
 public:
  explicit DrawLayer(Drawing& drawing) : drawing_(drawing) {}
  /// REQUIRES: the stage was just drawn in this window.
  void draw(const PanelContext& context, Stage& stage, Rect rect);
  /// A second finger came.
  void cancel() { from_ = kNobody; }

 private:
  void connect(const PanelContext& context, std::size_t from, NodeId to);
  void paint(const PanelContext& context, const Stage& stage, NodeId from, NodeId to) const;

  Drawing& drawing_;
  NodeId from_ = kNobody;  ///< where the pointer was pressed
  ImVec2 began_{};
  bool dragging_ = false;
};

}  // namespace netsplit
