#pragma once
#include <memory>
#include <string>

#include "web/model/futures/compared_run.h"
#include "web/views/common/panel.h"
#include "web/views/scene/stage.h"

namespace netsplit {

/// The stage of the compared run, at the same time as the run on the screen. A node whose standing differs there is
/// marked.
class SecondStage {
 public:
  /// What is drawn of both in this frame.
  struct Frame {
    double now = 0;
    bool reduced_motion = false;
  };
  /// Splits the room between both stages: side by side, or one above the other. Each has a header.
  struct Halves {
    Rect own;
    Rect other;
  };
  static Halves divide(Rect rect);
  /// Draws a stage's header: its label, and how its clients fare. The room below belongs to the stage.
  static Rect draw_head(const PanelContext& context, Rect half, bool other);

  void draw(const PanelContext& context, const ComparedRun& beside, Rect rect, const Frame& frame, const Stage& own);
  bool animating() const { return stage_ && stage_->animating(); }
  void context_lost() { stage_.reset(); }

 private:
  void mark_differences(const PanelContext& context, const World& there) const;

  std::unique_ptr<Stage> stage_;
  std::string view_;  ///< the camera of the main stage, which this one follows
  WidgetLog log_;     ///< its own, because its widgets have the same ids as the main stage's
};

}  // namespace netsplit
