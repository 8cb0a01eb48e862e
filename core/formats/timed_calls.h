#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/checkers/history/history.h"
#include "core/formats/read_history.h"
#include "core/formats/timestamp.h"

namespace netsplit {

/// Puts calls of which the times are known into the order of a history. What begins at the very time at which something else ends
/// may have come before it: nobody can say that it came after.
class TimedCalls {
 public:
  /// `answered`: nothing when it isn't known whether the call happened.
  void add(const checkers::Call& call, std::int64_t invoked, std::optional<std::int64_t> answered);
  std::vector<checkers::Call> finish();
  /// After `finish`: the time of each moment.
  std::vector<Timestamp> times() const;

 private:
  struct Event {
    std::int64_t at = 0;
    bool answers = false;
    std::uint32_t call = 0;
    auto operator<=>(const Event&) const = default;
  };
  std::vector<checkers::Call> calls_;
  std::vector<Event> events_;
};

/// A coarse clock makes operations overlap that did not, which hides stale reads. Adds to a history of operations what is
/// assumed about equal times, and when they leave its verdict open. `times[n - 1]` is the time of the moment n.
void doubt_equal_times(ReadHistory& read, std::span<const Timestamp> times);

}  // namespace netsplit
