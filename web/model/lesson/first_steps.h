#pragma once
#include <cstdint>
#include <string_view>

#include "core/scenario/scenario.h"
#include "core/timeline/timeline.h"

namespace netsplit {

/// A one-line hint for a first visit. It is shown until the reader has crashed a node, watched the others, gone back in
/// time and shared the run.
class FirstSteps {
 public:
  /// What the reader is doing at this moment.
  struct Now {
    bool playing = false;
    bool selected = false;
    bool sharing = false;
    bool phone = false;
  };

  enum class Step : std::uint8_t { crash, watch, rewind, share, done };

  Step step() const { return step_; }
  void go_to(Step step) { step_ = step; }
  void begin() { step_ = Step::crash; }
  void end() { step_ = Step::done; }
  bool shown() const { return step_ != Step::done; }
  /// Advances when the reader has done what the hint asks for.
  void follow(const Timeline& timeline, const Scenario& scenario, const Now& now);
  /// What to do next.
  std::string_view words(const Now& now) const;

 private:
  Step step_ = Step::done;
  bool elects_ = false;  ///< the system elects a leader
  bool leader_ = false;  ///< there is a leader at this moment
};

}  // namespace netsplit
