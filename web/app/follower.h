#pragma once
#include <optional>

#include "web/app/screen.h"
#include "web/model/run/open_run.h"

namespace netsplit {

/// Follows a message and the messages that it causes. The stage shows it, and time slows down so that the eye can
/// follow.
class Follower {
 public:
  Follower(OpenRun& run, Screen& screen) : run_(run), screen_(screen) {}

  void follow(RecordId message);
  /// Call once a frame. When following ends, the earlier speed returns, unless the reader has changed it meanwhile.
  void keep_pace();

 private:
  struct Pace {
    double before = 0;
    double slow = 0;
  };

  OpenRun& run_;
  Screen& screen_;
  std::optional<Pace> pace_;  ///< while a message is followed
};

}  // namespace netsplit
