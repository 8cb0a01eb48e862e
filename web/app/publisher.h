#pragma once
#include <string>

#include "web/app/mirror.h"
#include "web/base/platform.h"
#include "web/model/lesson/lesson_guide.h"
#include "web/model/run/open_run.h"

namespace netsplit {

/// Keeps the page's text for screen readers up to date: the scene, the lesson and the selection.
class Publisher {
 public:
  Publisher(Platform& platform, Notifier& notifier) : platform_(platform), notifier_(notifier) {}

  /// Call after every frame. While time runs, the scene is updated less often, because nobody could follow it.
  void publish(double now, const OpenRun& run, std::string elements, const ActionContext& here);
  /// Called when another run opens, so that the next frame is published.
  void begin_run() { told_at_ = kNever; }

 private:
  static constexpr double kNever = -1;
  static constexpr double kEvery = 1.0;  ///< seconds, while it plays

  Platform& platform_;
  Notifier& notifier_;
  Selection selected_;
  RecentEvents recent_;
  std::string lesson_;
  std::string mirror_;
  double told_at_ = kNever;
};

}  // namespace netsplit
