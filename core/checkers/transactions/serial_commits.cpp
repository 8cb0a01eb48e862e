// A proof in one pass that a run is serializable: transactions that write take effect in the order of their answers, and each of
// the others reads the state between two of those. A transaction whose answer overtook that of one that it read from comes later.
#include <algorithm>
#include <map>
#include <span>

#include "core/checkers/transactions/transaction_watch.h"

namespace netsplit::checkers {

class TransactionWatch::CommitOrder {
 public:
  explicit CommitOrder(const TransactionWatch& watch)
      : watch_(watch), values_(watch.atoms_.size()), rows_(watch.keys_.size()) {}

  /// True if it has read a value of another transaction that is not in the order yet.
  bool reads_ahead(const Attempt& attempt) const {
    const auto steps = std::span(watch_.steps_).subspan(attempt.first, attempt.last - attempt.first);
    return std::any_of(steps.begin(), steps.end(), [&](const Step& step) {
      if (step.kind != Step::Kind::read || step.size == 0) return false;
      const auto items = std::span(watch_.items_).subspan(step.at, step.size);
      const auto is_own_item = [&](Atom item) {
        return std::any_of(steps.begin(), steps.end(), [&](const Step& own) {
          return own.kind >= Step::Kind::write && watch_.versions_[own.at].atom == item;
        });
      };
      const auto last = std::find_if(items.rbegin(), items.rend(),
                                     [&](Atom item) { return values_[item].length > 0 || !is_own_item(item); });
      return last != items.rend() && values_[*last].length == 0;
    });
  }

  /// False if no state so far explains what the transaction has read.
  bool append(const Attempt& attempt) {
    ++position_;
    snapshot_ = {0, kNone};
    bool wrote = false;
    for (std::uint32_t i = attempt.first; i < attempt.last; ++i) {
      const Step& step = watch_.steps_[i];
      if (step.kind == Step::Kind::read) {
        read(step);
      } else if (step.kind == Step::Kind::scan) {
        read_absent_rows(i);
      } else {
        write(step);
        wrote = true;
      }
    }
    return snapshot_.from < snapshot_.to && (!wrote || snapshot_.to == kNone);
  }

 private:
  /// The positions after which a value was the latest of its row: [from, to).
  struct Lifetime {
    std::uint32_t from = 0;
    std::uint32_t to = 0;
  };
  struct ValueState {
    Lifetime lifetime;
    std::uint32_t length = 0;  ///< of the row, with this as its last item
  };
  struct RowState {
    Atom latest = kNothing;
    std::uint32_t first_written = kNone;
    std::uint32_t returned_by = kNone;  ///< the latest scan, of steps_
  };

  std::string_view name(std::uint32_t key) const { return watch_.names_.text(key + 1); }
  bool is_own(const RowState& row) const {
    return row.latest != kNothing && values_[row.latest].lifetime.from == position_;
  }
  void narrow(Lifetime lifetime) {
    snapshot_ = {std::max(snapshot_.from, lifetime.from), std::min(snapshot_.to, lifetime.to)};
  }

  void read(const Step& step) {
    if (step.size == 0) return narrow({0, rows_[step.key].first_written});
    const ValueState& value = values_[watch_.items_[step.at + step.size - 1]];
    if (value.length != step.size) return narrow({});
    if (!is_own(rows_[step.key])) narrow(value.lifetime);
  }

  void read_absent_rows(std::uint32_t nth) {
    const Step& scan = watch_.steps_[nth];
    for (std::uint32_t row = 1; row <= scan.size; ++row) rows_[watch_.steps_[nth + row].key].returned_by = nth;
    for (const std::uint32_t key : unsorted_) sorted_.emplace(name(key), key);
    unsorted_.clear();
    for (auto key = sorted_.lower_bound(name(scan.key)); key != sorted_.end() && key->first < name(scan.at); ++key)
      if (const RowState& row = rows_[key->second]; row.returned_by != nth) narrow({0, row.first_written});
  }

  void write(const Step& step) {
    RowState& row = rows_[step.key];
    std::uint32_t length = 1;
    if (row.latest == kNothing) {
      row.first_written = position_;
      unsorted_.push_back(step.key);
    } else {
      values_[row.latest].lifetime.to = position_;
      if (step.kind == Step::Kind::append) length += values_[row.latest].length;
    }
    row.latest = watch_.versions_[step.at].atom;
    values_[row.latest] = {{position_, kNone}, length};
  }

  const TransactionWatch& watch_;
  std::vector<ValueState> values_;                    ///< by atom
  std::vector<RowState> rows_;                        ///< by key
  std::map<std::string_view, std::uint32_t> sorted_;  ///< the keys that were written before the latest scan
  std::vector<std::uint32_t> unsorted_;               ///< those that were first written after it
  std::uint32_t position_ = 0;                        ///< of the current transaction in the order, from 1
  Lifetime snapshot_;  ///< the positions whose state explains the current transaction's reads so far
};

std::size_t TransactionWatch::serial_commits() const {
  constexpr std::size_t kMostPostponed = 32;
  CommitOrder order(*this);
  std::vector<std::size_t> postponed;  // of commits_, ascending
  const auto is_ready = [&](std::size_t nth) { return !order.reads_ahead(attempts_[commits_[nth]]); };
  for (std::size_t next = 0; next < commits_.size() && postponed.size() < kMostPostponed; ++next) {
    postponed.push_back(next);
    while (true) {
      const auto ready = std::find_if(postponed.begin(), postponed.end(), is_ready);
      if (ready == postponed.end()) break;
      if (!order.append(attempts_[commits_[*ready]])) return postponed.front();
      postponed.erase(ready);
    }
  }
  return postponed.empty() ? commits_.size() : postponed.front();
}

}  // namespace netsplit::checkers
