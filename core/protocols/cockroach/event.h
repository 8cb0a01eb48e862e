#pragma once
#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/describer.h"
#include "core/protocols/cockroach/timestamp.h"

// What a node emits for its monitors. RangeReshaped is in range.h.
namespace netsplit::cockroach {

using RangeId = std::uint32_t;

/// A step of a transaction.
struct TxnEvent {
  static constexpr std::string_view kName = "cockroach.txn_event";
  enum class Kind : std::uint8_t {
    read,          ///< a gateway has taken the version `seen` as the value of the key at `at`
    kept,          ///< an intent became the version at `at`
    dropped,       ///< an intent at `at` was removed, or is missing
    acknowledged,  ///< the client was told of the commit
    aborted,       ///< the transaction's record says ABORTED
  };
  Kind kind = Kind::read;
  OpId txn = 0;
  std::string key = {};
  Timestamp at = {};
  Timestamp seen = kEarliest;
  void describe(Describer& d) const { d.number("transaction", txn); }
  bool operator==(const TxnEvent&) const = default;
};

/// A leaseholder has answered a request.
struct RequestServed {
  static constexpr std::string_view kName = "cockroach.request_served";
  RangeId range = 0;
  std::uint64_t sequence = 0;  ///< of the lease
  void describe(Describer& d) const { d.number("range", range); }
  bool operator==(const RequestServed&) const = default;
};

/// A replica's closed timestamp has advanced.
struct TimestampClosed {
  static constexpr std::string_view kName = "cockroach.timestamp_closed";
  RangeId range = 0;
  Timestamp timestamp;
  void describe(Describer& d) const { d.number("range", range); }
  bool operator==(const TimestampClosed&) const = default;
};

/// A replica has applied a log entry with a new intent.
struct WriteApplied {
  static constexpr std::string_view kName = "cockroach.write_applied";
  RangeId range = 0;
  std::uint64_t index = 0;
  Timestamp timestamp;
  void describe(Describer& d) const { d.number("range", range); }
  bool operator==(const WriteApplied&) const = default;
};

}  // namespace netsplit::cockroach
