#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "web/base/platform.h"
#include "web/model/view_ids.h"
#include "web/views/common/view.h"
#include "web/views/scene/parts_picture.h"
#include "web/views/scene/stage.h"

namespace netsplit {

/// The views in the order of their tabs. The workbench has one line for each, too, which makes it.
std::vector<ViewName> view_names();

/// Stands in for a view that the player does not have, and asks for the workbench when it is drawn.
class AbsentView final : public View {
 public:
  explicit AbsentView(Platform& platform) : platform_(platform) {}
  void draw(const PanelContext& context) override;

 private:
  Platform& platform_;
};

/// The views and panels that the workbench adds to the screen. This class itself is the player's, which has none of them.
class ScreenTools {
 public:
  explicit ScreenTools(Platform& platform) : platform_(platform), absent_(platform) {}
  ScreenTools(const ScreenTools&) = delete;
  ScreenTools& operator=(const ScreenTools&) = delete;
  virtual ~ScreenTools() = default;

  /// REQUIRES, like the next: the id is one of view_names().
  virtual View& view(std::string_view /*id*/) { return absent_; }
  /// A fault may have left a view's own runs half updated, so it is made anew.
  virtual void renew_view(std::string_view /*id*/) {}
  /// Whether the view has something to say about this run. The id may be that of the stage or the lesson.
  virtual bool has_tab(std::string_view id, const PanelContext& /*context*/) const {
    return id == kStageView || id == kLessonView;
  }
  /// A step of a lesson shows this part of this view. The id may be that of no view.
  virtual void begin_step(std::string_view /*id*/, std::string_view /*part*/) {}
  /// The title of the reader's files, if the view shows those in place of the run; else empty.
  virtual std::string_view files_in(std::string_view /*id*/) const { return {}; }
  virtual bool holds_aws_files() const { return false; }

  /// The picture of boxes, if it can show this run; else null.
  virtual PartsPicture* parts_for(const PanelContext& context);
  virtual bool is_drawing() const { return false; }
  /// The strip above a drawing. `view`: the id of the one that is shown; may be empty. Returns the strip in words.
  virtual std::string draw_strip(const PanelContext& /*context*/, Rect /*rect*/, std::string_view /*view*/) {
    return {};
  }
  virtual float strip_height(const Ui& /*ui*/) const { return 0; }
  /// Draws the panel of a drawing or a game. False if the lesson keeps its place.
  virtual bool draw_in_place_of_lesson(const PanelContext& /*context*/) { return false; }
  /// Draws what the player of a game looks at. False if that is the stage.
  virtual bool draw_in_place_of_stage(const PanelContext& /*context*/, Rect /*rect*/) { return false; }
  /// Draws the compared run, and returns the room that is left for `own`.
  virtual Rect draw_compared(const PanelContext& /*context*/, Rect rect, double /*now*/, const Stage& /*own*/) {
    return rect;
  }
  virtual bool animating() const { return false; }
  virtual void context_lost() {}

 private:
  Platform& platform_;
  AbsentView absent_;
};

}  // namespace netsplit
