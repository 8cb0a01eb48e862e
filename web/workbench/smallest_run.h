#pragma once

#include "web/app/session.h"
#include "web/views/tabs/shrink_story.h"

namespace netsplit {

/// Finds the smallest run that breaks the same claim, opens it at the violation, and returns from it.
class SmallestRun final : public Feature {
 public:
  explicit SmallestRun(Session& session) : session_(session), run_(session.run) {}

  bool handle(const Request& asked) override;
  void follow(RunChange /*change*/) override { shrinking_.forget(); }
  void advance() override;
  bool wants_frame(double /*now*/) const override { return shrinking_.working(); }
  void show_in(PanelContext& context) const override { context.shrinking = &story_; }

 private:
  void shrink(request::Shrink::What what);
  void go_on_shrinking();
  void open_smallest(const Shrinking::Outcome& outcome);

  Session& session_;
  OpenRun& run_;
  Shrinking shrinking_{run_};
  ShrinkStory story_{shrinking_};
};

}  // namespace netsplit
