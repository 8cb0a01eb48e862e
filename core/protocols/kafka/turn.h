#pragma once
#include <algorithm>
#include <cstdint>
#include <vector>

#include "core/protocols/kafka/types.h"
#include "core/sim/outbox.h"

// The handling of one event, as all parts of a node see it.
namespace netsplit::kafka {

/// What the latest event at a node meant for records. Claims are judged by it; the protocol never reads it.
struct Happening {
  enum class Kind : std::uint8_t {
    changed,       ///< a leader's log or high watermark
    followed,      ///< the leader has found a follower's log to be a prefix of its own
    coordinates,   ///< `value` is a Transaction as the coordinator of `epoch` knows it
    acknowledged,  ///< the producer has reported the batch in `value` as written, at `offset` if it knows that
    dropped,       ///< with acks=0: the batch in `value` was reported as written, and may not have arrived
    committed,     ///< the producer learns that `transaction` is
    aborted,       ///< the producer has decided against `transaction`
    positioned,    ///< a consumer goes on from `offset`, and the leader of `epoch` has no objection
    taken,         ///< a poll has returned `records`, from `offset` on
    processed,     ///< the application is done with `records`; in a `transaction`, if that commits
    let_go,        ///< a consumer will not process what it has taken and not processed yet
    settled,       ///< the application knew `records` from before, or has made dead letters of them
    given_up,      ///< the application skips `records`, which it cannot process
  };
  Kind kind = Kind::changed;
  PartitionId partition = 0;
  Offset offset = kNone;
  Epoch epoch = kNone;
  bool reset = false;  ///< positioned: by auto.offset.reset
  Records records;
  std::uint64_t transaction = 0;
  Value value;
  bool operator==(const Happening&) const = default;
};
using Happenings = std::vector<Happening>;

/// Parts keep their deadlines as moments, and ask here whether one has passed. The earliest that has not is when the node wakes.
class Turn {
 public:
  Turn(Outbox& outbox, Happenings& latest) : out(outbox), now(outbox.elapsed()), latest_(latest) { latest.clear(); }

  bool passed(Time deadline) {
    if (deadline > now) wake_at(deadline);
    return deadline <= now;
  }
  void wake_at(Time at) { wake_ = std::min(wake_, at); }
  /// A deadline so long from now, for which the node will wake.
  Time after(Duration d) {
    wake_at(now + d);
    return now + d;
  }
  /// True once in each period; `next` is the caller's memory of it.
  bool every(Duration period, Time& next) {
    const bool first = next == Time{};
    if (!first && !passed(next)) return false;
    next = after(period);
    return !first;
  }
  void tell(Happening happening) { latest_.push_back(std::move(happening)); }
  /// Not 0, and as good as unique.
  std::uint64_t nonce() { return 1 + out.pick(std::uint64_t{1} << 62); }

  Outbox& out;
  const Time now;  ///< on the clock that never jumps

 private:
  friend struct Alarm;
  Happenings& latest_;
  Time wake_ = kForever;
};

/// A node's one timer. When it has rung, the node must ask for all its deadlines again, since only the earliest is remembered.
struct Alarm {
  static constexpr Label kLabel{"deadline"};
  Time armed = kForever;

  void rang() { armed = kForever; }
  /// At the end of each turn.
  void settle(Turn& turn) {
    if (turn.wake_ >= armed) return;
    armed = turn.wake_;
    turn.out.arm({kLabel}, std::max(Duration::zero(), armed - turn.now));
  }
  bool operator==(const Alarm&) const = default;
};

}  // namespace netsplit::kafka
