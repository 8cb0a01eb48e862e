#pragma once
#include "web/app/follower.h"
#include "web/app/session.h"

namespace netsplit {

/// The requests that every program takes: time, faults, panes, opening and sharing.
class Controls final : public Feature {
 public:
  explicit Controls(Session& session) : session_(session), run_(session.run), screen_(session.screen) {}

  bool handle(const Request& asked) override;
  /// Call once a frame, after drawing.
  void keep_pace() { follower_.keep_pace(); }

 private:
  bool handle_run(const Request& asked);
  bool handle_screen(const Request& asked);
  bool handle_page(const Request& asked);
  void to_first_fault();
  void save_scenario();

  Session& session_;
  OpenRun& run_;
  Screen& screen_;
  Follower follower_{run_, screen_};
};

}  // namespace netsplit
