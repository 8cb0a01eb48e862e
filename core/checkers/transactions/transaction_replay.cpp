#include "core/checkers/transactions/transaction_replay.h"

#include <algorithm>
#include <span>
#include <utility>

namespace netsplit::checkers {
namespace {

/// A transaction begins when all that it read is there, and ends by putting its writes there. On snapshots others may act in
/// between, unless they write the same keys. At read committed it is enough that what it read has been there.
class TransactionReplay {
 public:
  TransactionReplay(const TransactionHistory& history, Isolation level, bool strict)
      : history_(history),
        snapshots_(level == Isolation::snapshot_isolation),
        weak_(level <= Isolation::read_committed),
        strict_(strict),
        values_(history.atoms.size()),
        plans_(history.transactions.size()) {
    rows_.reserve(history.initial.size());
  }

  bool run() {
    const auto size = static_cast<std::uint32_t>(plans_.size());
    for (std::uint32_t t = 0; t < size; ++t)
      if (!note_steps(t)) return false;
    for (const auto& [key, value] : history_.initial) {
      if (values_[value].writer != kNone) return false;
      row(key).initial = value;
    }
    for (std::uint32_t r = 0; r < rows_.size(); ++r)
      if (!note_places(r)) return false;
    for (std::uint32_t t = 0; t < size; ++t)
      if (!plan(t)) return false;
    return play();
  }

 private:
  using Kind = TransactionStep::Kind;
  static constexpr std::uint32_t kNone = 0xffffffff;
  static constexpr std::size_t kTriesOfEach = 64;

  struct AtomUse {
    std::uint32_t as_key = kNone;  ///< of rows_
    std::uint32_t writer = kNone;  ///< who is not aborted
    std::uint32_t row = kNone;
    std::uint32_t place = 0;    ///< in the longest list, from 1 on
    std::uint32_t readers = 0;  ///< who have not begun
    bool last = true;           ///< of what its writer wrote there
  };
  struct RowState {
    Atom initial = kNothing;
    bool list = false, single = false;
    std::span<const Atom> longest;
    // Of the transaction that is looked at.
    std::uint32_t writer = kNone, write = 0, reader = kNone;
    Atom own = kNothing, seen = kNothing;
    // In the replay.
    Atom value = kNothing;
    std::uint32_t length = 0, first_readers = 0, holder = kNone;
    std::vector<std::uint32_t> waiting;
  };
  struct Read {
    std::uint32_t row;
    Atom value;
  };
  struct Write {
    std::uint32_t row;
    Atom first, last;
    std::uint32_t count;
    bool also_read;
  };
  struct Plan {
    std::uint32_t reads = 0, reads_end = 0, writes = 0, writes_end = 0;
    bool happened = false, begun = false, ended = false;
  };

  static bool writes(const TransactionStep& step) { return step.kind == Kind::write || step.kind == Kind::append; }
  bool committed(std::uint32_t t) const { return history_.transactions[t].end == Transaction::End::committed; }
  RowState& row(Atom key) {
    std::uint32_t& r = values_[key].as_key;
    if (r == kNone) {
      r = static_cast<std::uint32_t>(rows_.size());
      rows_.emplace_back();
    }
    return rows_[r];
  }
  std::uint32_t& readers(std::uint32_t r, Atom value) {
    return value == kNothing ? rows_[r].first_readers : values_[value].readers;
  }

  bool note_steps(std::uint32_t t) {
    if (history_.transactions[t].end == Transaction::End::aborted) return true;
    plans_[t].happened = committed(t);
    for (const TransactionStep& step : history_.transactions[t].steps) {
      if (!writes(step) && !(step.seen && committed(t))) continue;
      RowState& mine = row(step.key);
      (step.kind == Kind::append || step.kind == Kind::read_list ? mine.list : mine.single) = true;
      if (step.list.size() > mine.longest.size()) mine.longest = step.list;
      if (!writes(step)) continue;
      AtomUse& use = values_[step.value];
      if (step.value == kNothing || std::exchange(use.writer, t) != kNone) return false;
      use.row = values_[step.key].as_key;
      if (std::exchange(mine.writer, t) == t) values_[mine.own].last = false;
      mine.own = step.value;
    }
    return true;
  }

  bool note_places(std::uint32_t r) {
    rows_[r].writer = kNone;
    std::uint32_t place = 0;
    for (const Atom value : rows_[r].longest) {
      AtomUse& use = values_[value];
      if (use.row != r || std::exchange(use.place, ++place) != 0) return false;
      plans_[use.writer].happened = true;
    }
    return !(rows_[r].list && rows_[r].single);
  }

  /// What it needs of others, and what it leaves behind. False if its steps do not fit one another.
  bool plan(std::uint32_t t) {
    if (history_.transactions[t].end == Transaction::End::aborted) return true;
    Plan& mine = plans_[t];
    mine.reads = static_cast<std::uint32_t>(reads_.size());
    mine.writes = static_cast<std::uint32_t>(writes_.size());
    for (const TransactionStep& step : history_.transactions[t].steps)
      if (writes(step) ? !plan_write(t, step) : step.seen && committed(t) && !plan_read(t, step)) return false;
    mine.reads_end = static_cast<std::uint32_t>(reads_.size());
    mine.writes_end = static_cast<std::uint32_t>(writes_.size());
    for (std::uint32_t w = mine.writes; w < mine.writes_end; ++w)
      writes_[w].also_read = rows_[writes_[w].row].reader == t;
    return true;
  }

  bool plan_write(std::uint32_t t, const TransactionStep& step) {
    RowState& mine = row(step.key);
    if (std::exchange(mine.writer, t) != t) {
      mine.write = static_cast<std::uint32_t>(writes_.size());
      writes_.push_back({values_[step.key].as_key, step.value, step.value, 1, false});
      return true;
    }
    Write& write = writes_[mine.write];
    const std::uint32_t before = values_[std::exchange(write.last, step.value)].place;
    const std::uint32_t place = values_[step.value].place;
    ++write.count;
    return before == 0 || before == mine.longest.size() ? place == 0 : place == before + 1;
  }

  bool plan_read(std::uint32_t t, const TransactionStep& step) {
    RowState& mine = row(step.key);
    const Write* own = mine.writer == t ? &writes_[mine.write] : nullptr;
    Atom value = step.value == mine.initial ? kNothing : step.value;
    if (own && !mine.list) return value == own->last;
    if (mine.list) {
      if (!std::equal(step.list.begin(), step.list.end(), mine.longest.begin())) return false;
      if (own && (step.list.size() < own->count || step.list.back() != own->last)) return false;
      const std::size_t others = step.list.size() - (own ? own->count : 0);
      value = others == 0 ? kNothing : step.list[others - 1];
    }
    const std::uint32_t r = values_[step.key].as_key;
    if (const AtomUse& use = values_[value]; value != kNothing) {
      if (use.row != r || !use.last || use.writer == t) return false;
      plans_[use.writer].happened = true;
    }
    if (std::exchange(mine.reader, t) == t && mine.seen == value) return true;
    mine.seen = value;
    reads_.push_back({r, value});
    ++readers(r, value);
    return true;
  }

  bool play() {
    for (std::uint32_t t = 0; t < plans_.size(); ++t) {
      const Transaction& transaction = history_.transactions[t];
      if (plans_[t].happened) turns_.emplace_back(committed(t) ? transaction.answered : transaction.invoked, t);
    }
    std::sort(turns_.begin(), turns_.end());
    std::size_t tries = kTriesOfEach * turns_.size();
    pass_ended();
    for (const auto& turn : turns_) {
      ready_.assign(1, turn.second);
      for (std::size_t i = 0; i < ready_.size(); ++i) {
        if (tries-- == 0) return false;
        const std::uint32_t t = ready_[i];
        if (auto* queue = go_on(t)) queue->push_back(t);
      }
    }
    return std::all_of(turns_.begin(), turns_.end(), [&](const auto& turn) { return plans_[turn.second].ended; });
  }

  /// Null when it has ended; else where it has to wait.
  std::vector<std::uint32_t>* go_on(std::uint32_t t) {
    Plan& mine = plans_[t];
    const auto reads = std::span(reads_).subspan(mine.reads, mine.reads_end - mine.reads);
    const auto writes = std::span(writes_).subspan(mine.writes, mine.writes_end - mine.writes);
    if (!mine.begun) {
      if (strict_ && oldest_ < turns_.size() && turns_[oldest_].first < history_.transactions[t].invoked)
        return &early_;
      for (const Read& read : reads)
        if (!is_there(read)) return &rows_[read.row].waiting;
      for (const Write& write : writes)
        if (!is_next(write) || (!snapshots_ && !is_unread(write, write.also_read))) return &rows_[write.row].waiting;
      mine.begun = true;
      for (const Write& write : writes) rows_[write.row].holder = t;
      for (const Read& read : reads)
        if (--readers(read.row, read.value) <= 1) wake(rows_[read.row].waiting);
    }
    for (const Write& write : writes)
      if (!is_unread(write, false)) return &rows_[write.row].waiting;
    mine.ended = true;
    for (const Write& write : writes) {
      RowState& written = rows_[write.row];
      written.value = write.last;
      written.length += write.count;
      written.holder = kNone;
      wake(written.waiting);
    }
    pass_ended();
    return nullptr;
  }

  bool is_there(const Read& read) const {
    if (!weak_) return rows_[read.row].value == read.value;
    return read.value == kNothing || plans_[values_[read.value].writer].ended;
  }
  /// What nobody has read of a list comes after all that somebody has.
  bool is_next(const Write& write) const {
    const RowState& now = rows_[write.row];
    const std::uint32_t place = values_[write.first].place;
    return now.holder == kNone && (place == 0 ? now.length >= now.longest.size() : place == now.length + 1);
  }
  /// Nobody else is still to read what it replaces.
  bool is_unread(const Write& write, bool but_for_itself) {
    return weak_ || readers(write.row, rows_[write.row].value) == (but_for_itself ? 1u : 0u);
  }

  void wake(std::vector<std::uint32_t>& queue) {
    ready_.insert(ready_.end(), queue.begin(), queue.end());
    queue.clear();
  }
  void pass_ended() {
    const std::size_t before = oldest_;
    while (oldest_ < turns_.size() && (plans_[turns_[oldest_].second].ended || !committed(turns_[oldest_].second)))
      ++oldest_;
    if (oldest_ != before) wake(early_);
  }

  const TransactionHistory& history_;
  bool snapshots_, weak_, strict_;
  std::vector<AtomUse> values_;  ///< by atom
  std::vector<RowState> rows_;
  std::vector<Plan> plans_;  ///< by transaction
  std::vector<Read> reads_;
  std::vector<Write> writes_;
  std::vector<std::pair<Moment, std::uint32_t>> turns_;  ///< of those that happened
  std::size_t oldest_ = 0;                               ///< of turns_: the first that was answered and has not ended
  std::vector<std::uint32_t> ready_;
  std::vector<std::uint32_t> early_;  ///< were asked after that answer
};

}  // namespace

bool replays(const TransactionHistory& history, Isolation level, Keeps keeps) {
  // Without times the order of a process does not follow from that of real time.
  if (keeps != Keeps::nothing && !history.timed) return false;
  return TransactionReplay(history, level, keeps != Keeps::nothing).run();
}

}  // namespace netsplit::checkers
