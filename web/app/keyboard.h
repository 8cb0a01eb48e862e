#pragma once
#include <vector>

#include "web/app/screen.h"
#include "web/base/platform.h"
#include "web/model/request.h"
#include "web/model/run/open_run.h"

namespace netsplit {

/// Handles the keys that do not go into a text field. They control the run until Tab starts focus navigation over
/// nodes, buttons and panes. key_lines() lists the keys.
class Keyboard {
 public:
  Keyboard(Platform& platform, RedrawSchedule& frames, OpenRun& run, Screen& screen, const WidgetLog& widgets)
      : platform_(platform), frames_(frames), run_(run), screen_(screen), widgets_(widgets) {}

  /// Moves the focus into the picture, from the element before it (1) or after it (-1).
  void walk_in(int direction);
  /// Call before drawing a frame. `sheet` is the sheet that is open.
  void read(Sheet sheet, std::vector<Request>& requests);
  /// Call after drawing everything that opens menus. An open menu takes the keys.
  void look_for_menus();
  /// Call at the end of the frame.
  void pass_tab_on(Sheet sheet);

 private:
  void read_walk(Sheet sheet);
  void read_run_keys(std::vector<Request>& requests);

  Platform& platform_;
  RedrawSchedule& frames_;
  OpenRun& run_;
  Screen& screen_;
  const WidgetLog& widgets_;
  bool covered_ = false;  ///< a menu or a sheet was open when the last frame ended
  int walks_in_ = 0;      ///< the direction in which the focus enters the picture in the next frame
  int tabbing_ = 0;       ///< the direction of Tab in this frame
};

}  // namespace netsplit
