#pragma once
#include "web/model/draw/drawing.h"
#include "web/views/common/panel.h"
#include "web/views/scene/stage.h"

namespace netsplit {

/// Over the stage while a system is drawn: a line that is dragged from one node to another, with mouse or finger. A node that is
/// clicked while the other end of a line is to be chosen is that end.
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
