#pragma once
#include <cstdint>
#include <limits>
#include <vector>

#include "core/checkers/history/history.h"

// What producers sent to logs such as Kafka's, and what consumers polled from them. A key names one log: a partition.
namespace netsplit::checkers::streams {

/// In place of the number of a record, an operation or a step.
inline constexpr std::uint32_t kNone = 0xffffffff;

using Offset = std::uint64_t;
inline constexpr Offset kNoOffset = std::numeric_limits<Offset>::max();

/// A value in a key. No value is sent to a key twice, so the two say which record is meant, whatever its offset.
struct Record {
  Atom key = kNothing;
  Atom value = kNothing;
  std::uint32_t send = kNone;  ///< the step that sent it; kNone: it was only polled
};

struct Step {
  enum class Kind : std::uint8_t {
    send,
    polled,       ///< one record that a poll returned
    untold_poll,  ///< a poll whose result the history does not give
    assigned,     ///< one key of an assign or subscribe
    rebalanced,   ///< the group moved this key during the operation; stands before its sends and polls
  };
  Offset offset = kNoOffset;
  std::uint32_t subject = kNone;  ///< the record; if assigned or rebalanced, the key
  std::uint32_t operation = kNone;
  Kind kind = Kind::send;
  bool opens_poll = false;  ///< the first record of its key in one poll
};

struct Operation {
  enum class Kind : std::uint8_t { transact, assign, subscribe, crash };
  enum class End : std::uint8_t { ok, failed, unknown };
  Kind kind = Kind::transact;  ///< transact: sends and polls; several of them are a transaction
  End end = End::unknown;
  bool rewinds = false;  ///< an assign that seeks to the beginning of its keys
  std::uint32_t process = 0;
  std::uint32_t line = 0;   ///< of its end; of its invocation when it has none
  std::uint32_t first = 0;  ///< its steps are [first, last)
  std::uint32_t last = 0;
  Moment invoked = 0;
  Moment ended = kNever;
  std::int64_t time_ns = -1;  ///< as that line says; negative when it doesn't
};

struct StreamHistory {
  Atoms keys;
  Atoms values;
  Atoms processes;
  std::vector<Record> records;
  std::vector<Operation> operations;  ///< in the order of their ends
  std::vector<Step> steps;            ///< in the same order
  /// Jepsen's logs leave out which assign seeks to the beginning, and when a group moved a key.
  bool tells_moves = true;
  /// A poll ended well, and its result is left out. Maelstrom writes the last polls of history.edn so.
  bool lacks_results = false;

  const Operation& operation_of(std::uint32_t step) const { return operations[steps[step].operation]; }
  /// REQUIRES: the step is a send, or polled.
  const Record& record_of(std::uint32_t step) const { return records[steps[step].subject]; }
};

}  // namespace netsplit::checkers::streams
