#pragma once
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "web/base/geometry.h"
#include "web/base/two_fingers.h"
#include "web/model/view_report.h"
#include "web/views/common/panel.h"

namespace netsplit {

struct ChainMark;

/// A view of the run other than the stage: a tab of the lower pane, a tab on a phone, or enlarged in place of the
/// stage. Like every panel it only reads the run, and keeps only its own display state.
class View : public ViewReport {
 public:
  /// Fills the window that has been opened for it.
  virtual void draw(const PanelContext& context) = 0;
  /// Switches of its own, right-aligned in the row of tabs. `right` and `y` are the upper right corner of their place.
  virtual void draw_tools(const PanelContext& context, float right, float y) {
    static_cast<void>(context), static_cast<void>(right), static_cast<void>(y);
  }
  /// Space around what it draws.
  virtual ImVec2 padding() const { return {12, 4}; }
  /// The view's height is a multiple of this; 0 for any height.
  virtual float row_height() const { return 0; }
  /// Offers a two-finger gesture. True when the view has taken it.
  virtual bool pinch(const TwoFingers::Move& move) { return static_cast<void>(move), false; }
  /// While this holds, the arrows, + and - are for the view and not for the run.
  virtual bool has_keys() const { return false; }
  /// The stretch of time that it shows, from and to; nothing when it shows none.
  virtual std::optional<std::pair<Time, Time>> stretch() const { return std::nullopt; }
  /// Shows the item with this name, on a request from outside the view.
  virtual void choose(std::string_view what) { static_cast<void>(what); }
  /// The areas of the last frame that a notice should not cover, in window pixels. The most important come last.
  virtual std::span<const Box> taken() const { return {}; }
  /// What it marks in the picture of the system at the moment shown; may be null. Valid until the view is drawn again.
  virtual const ChainMark* chain_mark(const PanelContext& context) const { return static_cast<void>(context), nullptr; }
  /// What tests may read of it, as JSON.
  virtual std::string probe() const { return "{}"; }
};

}  // namespace netsplit
