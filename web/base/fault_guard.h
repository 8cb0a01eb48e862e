#pragma once
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "core/sim/monitor.h"
#include "web/base/platform.h"

namespace netsplit {

/// Keeps a fault in one part of the page, such as a division by zero, from stopping the other parts. A part is named by
/// words that can begin a sentence: "The inspector".
class FaultGuard {
 public:
  explicit FaultGuard(Platform& platform) : platform_(platform) {}
  void begin_frame(double now) { now_ = now; }

  /// Runs `work`, and returns even if it fails halfway. The result is then the reason, as the end of a sentence: "a
  /// division by zero". Nothing that the work had begun is undone.
  std::optional<std::string> attempt(std::string_view part, const std::function<void()>& work);

  /// The same for work that runs in every frame. After a failure it is retried after one second, then two, four and so
  /// on. Returns false while the part has a fault.
  bool contain(std::string_view part, const std::function<void()>& work);
  /// "The inspector failed: a division by zero." Empty while the part has no fault.
  std::string sentence(std::string_view part) const;
  /// Whether the part failed in this frame.
  bool is_new(std::string_view part) const;
  /// Forgets all faults, so that every part is tried again. Called when another run opens.
  void forget() { faults_.clear(); }

  /// For tests: makes this part fail from now on. `how` is "throws", "divides" or "aborts"; an empty one ends the
  /// failures.
  void provoke(const std::string& part, const std::string& how);
  /// For tests: a monitor that fails at every event from this moment on.
  static Monitor provoked_from(Time at, const std::string& how);

 private:
  struct Fault {
    std::string reason;  ///< empty when the last attempt succeeded
    double at = 0;
    double wait = 0;  ///< seconds until it is tried again
  };

  Platform& platform_;
  double now_ = 0;
  std::map<std::string, Fault, std::less<>> faults_;
  std::map<std::string, std::string, std::less<>> provoked_;
};

}  // namespace netsplit
