#pragma once
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "core/checkers/history/history.h"
#include "core/formats/timestamp.h"

namespace netsplit {

/// The times that a file gives for its events, in the order of its lines. The n-th event has the moment n.
class EventTimes {
 public:
  /// An event without a time gets that of the event before it.
  void add(std::string_view time, std::uint32_t line);

  bool any() const { return last_.has_value(); }
  /// The first line whose time is before that of an earlier line; 0 when there is none.
  std::uint32_t backwards_line() const { return backwards_line_; }
  /// The first line whose time is not understood, or has another form than those before it; 0 when there is none.
  std::uint32_t unreadable_line() const { return unreadable_line_; }

  /// An operation or a transaction, whose moments `reorder` changes.
  struct Interval {
    std::uint32_t process = 0;
    checkers::Moment* invoked = nullptr;
    checkers::Moment* answered = nullptr;  ///< kNever stays
    std::uint64_t line = 0;
  };
  /// Numbers the moments anew, in the order of the times. Among equal times invocations come first, except that each process
  /// keeps its order. If an interval ends before it begins, or overlaps another of its process, returns its line.
  std::optional<std::uint64_t> reorder(std::vector<Interval> intervals) const;

 private:
  std::vector<Timestamp> times_;
  std::optional<WrittenTime> last_;
  std::uint32_t backwards_line_ = 0;
  std::uint32_t unreadable_line_ = 0;
};

}  // namespace netsplit
