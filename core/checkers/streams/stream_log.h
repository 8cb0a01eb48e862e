#pragma once
#include <cstdint>
#include <vector>

#include "core/checkers/streams/streams.h"

// What the parts of `check_streams` share.
namespace netsplit::checkers::streams {

/// A record at an offset, as a poll or the answer to a committed send showed it.
struct Place {
  Offset offset = 0;
  Atom key = kNothing;
  std::uint32_t record = kNone;
  std::uint32_t first = kNone;       ///< the first step that showed it
  std::uint32_t first_poll = kNone;  ///< kNone: nobody polled it here
  std::uint32_t latest = kNone;      ///< of the steps that showed it, the one that was invoked last
};

/// The logs, as far as a history shows them. A poll counts however its transaction ended: a consumer is never meant to be
/// given a record that is not committed.
struct Logs {
  explicit Logs(const StreamHistory& history);

  std::vector<Place> places;             ///< by key, then offset
  std::vector<std::uint32_t> of_step;    ///< its place, or kNone
  std::vector<std::uint32_t> of_record;  ///< its place; kNone when it has none, or several
  std::vector<bool> polled;              ///< by record
  /// By operation: it ended well, or nobody knows its end and one of its records was polled.
  std::vector<bool> committed;
};

/// Follows each consumer through its keys, and adds where it skipped or went back. Answers, by place, whether a consumer
/// certainly went past it without being given its record.
std::vector<bool> follow_consumers(const StreamHistory& history, const Logs& logs, StreamVerdict& verdict);

/// One number for both, to look them up by.
constexpr std::uint64_t pair_of(std::uint32_t a, std::uint32_t b) { return std::uint64_t{a} << 32 | b; }

}  // namespace netsplit::checkers::streams
