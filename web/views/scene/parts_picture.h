#pragma once
#include <span>
#include <string>
#include <vector>

#include "web/base/two_fingers.h"
#include "web/views/common/panel.h"
#include "web/views/scene/paint/stage_context.h"

namespace netsplit {

/// The system as boxes and lines, which can stand in place of the stage.
class PartsPicture {
 public:
  virtual ~PartsPicture() = default;
  /// Takes the open run. Returns whether this picture can show it; only then may the others be called.
  virtual bool follow(const PanelContext& context) = 0;
  virtual void draw(const PanelContext& context, const StageContext& stage, Rect rect,
                    std::vector<Command>& commands) = 0;
  virtual void pinch(const TwoFingers::Move& move) = 0;
  virtual void walk() = 0;
  virtual void change_setting(NodeId node) = 0;
  virtual bool animating() const = 0;
  virtual ImVec2 node_position(NodeId node) const = 0;
  virtual std::span<const Box> taken() const = 0;
  /// Each line with its traffic, for the text view.
  virtual std::vector<std::string> lines_in_words() const = 0;
};

}  // namespace netsplit
