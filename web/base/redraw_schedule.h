#pragma once
#include <algorithm>

namespace netsplit {

/// Decides which frames must be drawn although nothing moves: a few after each change, because Dear ImGui needs two or
/// three to settle, and one when a tooltip is due.
class RedrawSchedule {
 public:
  static constexpr int kAfterInput = 3;

  /// Asks for at least this many more frames.
  void need(int frames = kAfterInput) { due_ = std::max(due_, frames); }
  /// Called when input arrives.
  void wake(double now) {
    need();
    look_again_at_ = now + kTooltipRest;
  }
  bool wanted(double now) const { return due_ > 0 || (look_again_at_ > 0 && now >= look_again_at_); }
  /// Called after each frame.
  void drawn(double now) {
    if (due_ > 0) --due_;
    if (look_again_at_ <= 0 || now < look_again_at_) return;
    look_again_at_ = 0;
    need(2);
  }

 private:
  static constexpr double kTooltipRest =
      0.6;  ///< a little longer than Dear ImGui waits, or its last frame is too early

  int due_ = kAfterInput;
  double look_again_at_ = 0;
};

}  // namespace netsplit
