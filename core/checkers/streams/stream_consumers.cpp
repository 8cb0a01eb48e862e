#include <algorithm>

#include "core/checkers/history/flat_table.h"
#include "core/checkers/streams/stream_log.h"

// A consumer is given the records of a key one after another. It may start anywhere in a key that is newly assigned to it,
// and a group may move it at any time between two operations. After a failed transaction it goes back to where that began.
namespace netsplit::checkers::streams {
namespace {

class Consumers {
 public:
  Consumers(const StreamHistory& history, const Logs& logs, StreamVerdict& verdict)
      : history_(history),
        logs_(logs),
        verdict_(verdict),
        consumers_(history.processes.size()),
        next_due_(logs.places.size() + 1, kNone),
        due_beyond_(logs.places.size(), kNone),
        key_begins_(history.keys.size(), kNone),
        passed_until_(logs.places.size()) {
    for (const Operation& operation : history.operations) grouped_ |= operation.kind == Operation::Kind::subscribe;
    for (auto p = static_cast<std::uint32_t>(logs.places.size()); p-- > 0;) index(p);
  }

  void follow(std::uint32_t nth) {
    const Operation& operation = history_.operations[nth];
    if (operation.kind == Operation::Kind::transact)
      transact(operation, nth);
    else if (operation.end != Operation::End::failed)
      assign(operation);
  }

  std::vector<bool> passed() const {
    std::vector<bool> passed(passed_until_.size());
    std::uint32_t until = 0;
    for (std::size_t p = 0; p < passed.size(); ++p) {
      until = std::max(until, passed_until_[p]);
      passed[p] = p < until;
    }
    return passed;
  }

 private:
  struct Consumer {
    std::uint32_t assignment = 0;  ///< counts them
    std::uint32_t untold = 0;      ///< before this step it may have been given records that the history doesn't show
  };
  /// Of one consumer in one key.
  struct Position {
    std::uint32_t assignment = kNone;  ///< the rest is of that one
    std::uint32_t settled = kNone;     ///< the last step polled in an operation that ended well
    std::uint32_t latest = kNone;      ///< the last step polled in any
    std::uint32_t rewound = kNone;     ///< the step that took it to the beginning
    std::uint32_t rebalanced = kNone;  ///< the last operation during which the group moved the key
  };

  /// REQUIRES: the places behind it are done.
  void index(std::uint32_t p) {
    const auto& places = logs_.places;
    const Place& place = places[p];
    const bool same_key = p + 1 < places.size() && places[p + 1].key == place.key;
    const std::uint32_t next = same_key ? next_due_[p + 1] : kNone;
    // Who leaves out an aborted record does right, even if somebody else was given it.
    const std::uint32_t send = history_.records[place.record].send;
    const bool aborted = send != kNone && history_.operation_of(send).end == Operation::End::failed;
    next_due_[p] = aborted ? next : p;
    due_beyond_[p] = same_key && places[p + 1].offset == place.offset ? due_beyond_[p + 1] : next;
    key_begins_[place.key] = p;
  }

  Position& stored(std::uint32_t process, Atom key) {
    std::uint32_t nth = numbers_.find(pair_of(process, key));
    if (nth == FlatTable::kAbsent) {
      nth = static_cast<std::uint32_t>(positions_.size());
      numbers_.insert(pair_of(process, key), nth);
      positions_.emplace_back();
    }
    return positions_[nth];
  }

  Position& position(std::uint32_t process, Atom key) {
    Position& at = stored(process, key);
    if (at.assignment != consumers_[process].assignment) at = {.assignment = consumers_[process].assignment};
    return at;
  }

  /// A crash is an assignment of no keys.
  void assign(const Operation& operation) {
    const std::uint32_t before = consumers_[operation.process].assignment++;
    if (operation.end != Operation::End::ok || !history_.tells_moves) return;
    for (std::uint32_t s = operation.first; s < operation.last; ++s) {
      Position& at = stored(operation.process, history_.steps[s].subject);
      if (operation.rewinds)
        at = {.assignment = before + 1, .rewound = s};
      else if (at.assignment == before)
        at.assignment = before + 1;
    }
  }

  void transact(const Operation& operation, std::uint32_t nth) {
    for (std::uint32_t s = operation.first; s < operation.last; ++s) {
      const Step& step = history_.steps[s];
      if (step.kind == Step::Kind::untold_poll) {
        consumers_[operation.process].untold = s + 1;
      } else if (step.kind == Step::Kind::rebalanced) {
        position(operation.process, step.subject).rebalanced = nth;
      } else if (step.kind == Step::Kind::polled) {
        poll(operation, s);
      }
    }
    // If it has committed, the consumer is right to go on from there.
    if (operation.end == Operation::End::unknown) consumers_[operation.process].untold = operation.last;
  }

  void poll(const Operation& operation, std::uint32_t s) {
    Position& at = position(operation.process, history_.record_of(s).key);
    const bool within = at.latest != kNone && at.latest >= operation.first;
    const std::uint32_t before = within ? at.latest : at.settled;
    const std::uint32_t place = logs_.of_step[s];
    const std::uint32_t untold = consumers_[operation.process].untold;
    if (place != kNone && before != kNone && logs_.of_step[before] != kNone) {
      const bool moved = at.rebalanced != kNone && at.rebalanced >= history_.steps[before].operation;
      const bool may_move = grouped_ && (!within || (!history_.tells_moves && history_.steps[s].opens_poll));
      compare(before, s, within, moved || may_move, untold > before);
    } else if (place != kNone && before == kNone && at.rewound != kNone && untold <= at.rewound) {
      // This is no skip, since retention takes records away at the beginning. But they are not merely unseen.
      pass(key_begins_[logs_.places[place].key], place);
    }
    at.latest = s;
    if (operation.end == Operation::End::ok) at.settled = s;
  }

  void compare(std::uint32_t before, std::uint32_t s, bool within, bool may_move, bool may_skip) {
    const Offset offset = history_.steps[s].offset;
    const std::uint32_t due = due_beyond_[logs_.of_step[before]];
    const bool back = offset <= history_.steps[before].offset;
    const bool skips = due != kNone && logs_.places[due].offset < offset;
    if (!back && !skips) return;
    if (may_move || (skips && may_skip)) {
      ++verdict_.excused;
    } else if (back) {
      verdict_.add(within ? Anomaly::int_nonmonotonic_poll : Anomaly::nonmonotonic_poll, {before, s});
    } else {
      verdict_.add(within ? Anomaly::int_poll_skip : Anomaly::poll_skip, {before, s, logs_.places[due].first});
      pass(due, logs_.of_step[s]);
    }
  }

  void pass(std::uint32_t from, std::uint32_t until) { passed_until_[from] = std::max(passed_until_[from], until); }

  const StreamHistory& history_;
  const Logs& logs_;
  StreamVerdict& verdict_;
  bool grouped_ = false;  ///< somebody subscribes
  std::vector<Consumer> consumers_;
  FlatTable numbers_;  ///< of positions, by process and key
  std::vector<Position> positions_;
  std::vector<std::uint32_t> next_due_;    ///< by place: from it on, the first in its key that consumers must be given
  std::vector<std::uint32_t> due_beyond_;  ///< the same at a higher offset
  std::vector<std::uint32_t> key_begins_;  ///< by key: its first place
  std::vector<std::uint32_t> passed_until_;  ///< by place: the end of the longest range from it on that was passed
};

}  // namespace

std::vector<bool> follow_consumers(const StreamHistory& history, const Logs& logs, StreamVerdict& verdict) {
  Consumers consumers(history, logs, verdict);
  for (std::uint32_t nth = 0; nth < history.operations.size(); ++nth) consumers.follow(nth);
  return consumers.passed();
}

}  // namespace netsplit::checkers::streams
