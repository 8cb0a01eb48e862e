#pragma once
#include <map>
#include <optional>
#include <vector>

#include "core/base/append_log.h"
#include "core/protocols/kafka/types.h"

// What a replica knows of the producers that wrote to it. All of it follows from the log, so a follower has it when it is elected.
// (Kafka: ProducerStateManager, ProducerAppendInfo, TransactionIndex.)
namespace netsplit::kafka {

inline constexpr std::size_t kBatchesRemembered = 5;

struct ProducerState {
  struct Written {
    std::int32_t sequence = 0;
    std::uint32_t count = 0;
    Offset base = 0;
    bool operator==(const Written&) const = default;
  };
  Epoch epoch = kNone;
  Epoch coordinator_epoch = kNone;
  std::vector<Written> latest;  ///< in this epoch
  Offset open = kNone;          ///< where its open transaction begins
  Offset marker = kNone;        ///< where its last one ended
  bool operator==(const ProducerState&) const = default;
};

struct ProducerStates {
  /// A transaction that is open, or whose marker isn't committed.
  struct Unstable {
    ProducerId producer = kNone;
    Offset first = 0;
    Offset marker = kNone;
    bool operator==(const Unstable&) const = default;
  };
  std::map<ProducerId, ProducerState> producers;
  std::vector<Unstable> unstable;  ///< by their first offsets
  AppendLog<Aborted> aborted;      ///< by their markers

  const ProducerState* find(ProducerId producer) const;
  /// Where the very same batch was written, if it is one of the producer's last five.
  std::optional<Offset> duplicate_of(const Batch& batch) const;
  /// Whether a leader may append it.
  Error check(const Batch& batch) const;
  void apply(const Stored& stored);
  void stabilise(Offset high_watermark);
  /// Those that have records in [from, to).
  std::vector<Aborted> aborted_within(Offset from, Offset to) const;
  bool is_aborted(const Stored& stored) const;
  void forget_before(Offset start);
  bool operator==(const ProducerStates&) const = default;
};

}  // namespace netsplit::kafka
