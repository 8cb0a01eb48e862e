#pragma once
#include <memory>
#include <string>

#include "web/model/futures/compared_run.h"
#include "web/views/common/panel.h"
#include "web/views/scene/stage.h"

namespace netsplit {

/// The stage of the future that lies beside the run on the screen, on the same clock. A node that is
/// something else there is marked.
class SecondStage {
 public:
  /// What is drawn of both in this frame.
  struct Frame {
    double now = 0;
    bool reduced_motion = false;
  };
  /// The place of this run's stage and of the other one: side by side, or one above the other. Each has a head.
  struct Halves {
    Rect own;
    Rect other;
  };
  static Halves divide(Rect rect);
  /// The words above a stage, and how clients fare there; what is below them is the stage's.
  static Rect draw_head(const PanelContext& context, Rect half, bool other);

  void draw(const PanelContext& context, const ComparedRun& beside, Rect rect, const Frame& frame, const Stage& own);
  bool animating() const { return stage_ && stage_->animating(); }
  void context_lost() { stage_.reset(); }

 private:
  void mark_differences(const PanelContext& context, const World& there) const;

  std::unique_ptr<Stage> stage_;
  std::string view_;  ///< of this run's stage, which this one follows
  WidgetLog log_;     ///< names in it are the same as on this run's stage
};

}  // namespace netsplit
