#pragma once
#include <cstdint>

namespace netsplit {

/// What workers tell changes all the time, and is shown twice a second: they need the processor more.
class RedrawThrottle {
 public:
  /// `changes`: another number whenever there is something else to see. `now`: in seconds.
  bool is_due(std::uint64_t changes, double now) const {
    return changes != shown_ && now - shown_at_ >= kBetweenFrames;
  }
  void shown(std::uint64_t changes, double now) {
    if (changes == shown_) return;
    shown_ = changes;
    shown_at_ = now;
  }

 private:
  static constexpr double kBetweenFrames = 0.5;  ///< seconds

  std::uint64_t shown_ = 0;
  double shown_at_ = 0;
};

}  // namespace netsplit
