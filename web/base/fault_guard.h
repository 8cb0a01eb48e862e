#pragma once
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "core/sim/monitor.h"
#include "web/base/platform.h"

namespace netsplit {

/// Keeps a fault in one part of the page, such as a division by zero, from taking the others along. A part goes by the words for
/// it that begin a sentence: "The inspector".
class FaultGuard {
 public:
  explicit FaultGuard(Platform& platform) : platform_(platform) {}
  void begin_frame(double now) { now_ = now; }

  /// Does this, and comes back even when it fails half-way: then says on what, as the end of a sentence: "a division by zero". What it
  /// had begun is left as it was then.
  std::optional<std::string> attempt(std::string_view part, const std::function<void()>& work);

  /// The same for what is done in every frame: when it has failed, it is tried again after a second, then two, four ... False while
  /// there is a fault in it.
  bool contain(std::string_view part, const std::function<void()>& work);
  /// "The inspector failed: a division by zero." Empty while all is well with it.
  std::string sentence(std::string_view part) const;
  /// It has failed in this frame.
  bool is_new(std::string_view part) const;
  /// Another run is open: all parts are tried again.
  void forget() { faults_.clear(); }

  /// For tests, which cannot wait for a fault: this part fails from now on, by something that it "throws", "divides" or "aborts"; with
  /// an empty `how` it no longer does.
  void provoke(const std::string& part, const std::string& how);
  /// As if it watched a claim, but every event from this moment on fails.
  static Monitor provoked_from(Time at, const std::string& how);

 private:
  struct Fault {
    std::string reason;  ///< empty when it went well the last time
    double at = 0;
    double wait = 0;  ///< seconds until it is tried again
  };

  Platform& platform_;
  double now_ = 0;
  std::map<std::string, Fault, std::less<>> faults_;
  std::map<std::string, std::string, std::less<>> provoked_;
};

}  // namespace netsplit
