#pragma once
#include <cstdint>

namespace netsplit {

/// Limits the redraws for workers' results to two a second, which leaves the processor to the workers.
class RedrawThrottle {
 public:
  /// `changes` differs whenever there is something new to show. `now` is in seconds.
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
