#pragma once
#include <algorithm>
#include <string>
#include <vector>

#include "core/base/rng.h"
#include "core/checkers/transactions/transactions.h"

namespace netsplit::checkers {

/// Answers pick(n) with each number below n in turn, so that a program that asks runs through all there is, one way a run.
class AllWays {
 public:
  std::size_t pick(std::size_t many) {
    if (next_ == taken_.size()) taken_.push_back({0, many});
    return taken_[next_++].first;
  }
  /// False when all ways have been gone.
  bool advance() {
    while (!taken_.empty() && taken_.back().first + 1 == taken_.back().second) taken_.pop_back();
    next_ = 0;
    if (taken_.empty()) return false;
    ++taken_.back().first;
    return true;
  }

 private:
  std::vector<std::pair<std::size_t, std::size_t>> taken_;  ///< what was answered, of how many
  std::size_t next_ = 0;
};

struct SomeWay {
  Rng rng;
  std::size_t pick(std::size_t many) { return static_cast<std::size_t>(rng.below(many)); }
};

struct SmallHistory {
  bool lists = false;
  std::size_t transactions = 2;
  std::size_t steps = 2;  ///< of each, at most
  std::size_t keys = 2;
  std::size_t ends = 3;         ///< 1: all are committed; 2: or aborted; 3: or nobody knows
  bool erases = false;          ///< sometimes nothing is written, as if nobody had
  std::size_t values = 0;       ///< that are written to a key, again and again; 0: each once
  bool in_turn = false;         ///< some end before others begin, and some are of one process
  bool always_as_many = false;  ///< steps
};

/// A history in which any read may have seen anything that was written to the key.
template <class Ways>
TransactionHistory small_history(const SmallHistory& how, Ways& ways) {
  using Kind = TransactionStep::Kind;
  TransactionHistory h;
  std::vector<Atom> keys;
  std::vector<std::vector<Atom>> written(how.keys);
  for (std::size_t k = 0; k < how.keys; ++k) keys.push_back(h.atoms.of(std::string(1, static_cast<char>('x' + k))));
  std::size_t next_value = 0;
  Moment now = 0;
  for (std::size_t t = 0; t < how.transactions; ++t) {
    Transaction& made = h.transactions.emplace_back();
    const std::size_t process = how.in_turn ? ways.pick(t + 1) : t;
    made.process = static_cast<std::uint32_t>(process);
    h.processes.push_back(std::to_string(t));
    made.origin = t + 1;
    made.end = static_cast<Transaction::End>(ways.pick(how.ends));
    made.invoked = ++now;
    // One process does one thing at a time, and others may be as quick.
    for (std::size_t other = 0; other < t; ++other) {
      Transaction& before = h.transactions[other];
      const bool must = before.process == made.process;
      if (before.answered != kNever || before.end == Transaction::End::unknown || !how.in_turn) continue;
      if (must || ways.pick(2) == 1) before.answered = made.invoked, made.invoked = ++now;
    }
    const std::size_t steps = how.always_as_many ? how.steps : 1 + ways.pick(how.steps);
    for (std::size_t s = 0; s < steps; ++s) {
      TransactionStep& step = made.steps.emplace_back();
      const std::size_t key = t + s == 0 ? 0 : ways.pick(how.keys);
      step.key = keys[key];
      step.kind = how.lists ? Kind::read_list : Kind::read;
      step.seen = made.end == Transaction::End::committed;
      if (ways.pick(2) == 0) continue;
      step.kind = how.lists ? Kind::append : Kind::write;
      step.value = h.atoms.of(std::to_string(how.values ? ways.pick(how.values) : next_value++));
      if (how.erases && ways.pick(3) == 0) step.value = kNothing;
      written[key].push_back(step.value);
    }
  }
  for (Transaction& t : h.transactions) {
    if (t.end != Transaction::End::unknown && t.answered == kNever) t.answered = ++now;
    for (TransactionStep& step : t.steps) {
      if ((step.kind != Kind::read && step.kind != Kind::read_list) || !step.seen) continue;
      std::vector<Atom> left =
          written[static_cast<std::size_t>(std::find(keys.begin(), keys.end(), step.key) - keys.begin())];
      if (step.kind == Kind::read) {
        const std::size_t which = ways.pick(left.size() + 1);
        step.value = which == 0 ? kNothing : left[which - 1];
        continue;
      }
      for (std::size_t which = ways.pick(left.size() + 1); which > 0; which = ways.pick(left.size() + 1)) {
        step.list.push_back(left[which - 1]);
        left.erase(left.begin() + static_cast<std::ptrdiff_t>(which - 1));
      }
    }
  }
  return h;
}

/// A few small transactions that run through each other on two keys. They read what is there, what was there when they
/// began, or what somebody forgot; `read_at_the_end`: one more looks at everything when all is over.
class SmallTransactions {
 public:
  SmallTransactions(bool lists, bool read_at_the_end, std::uint64_t seed)
      : lists_(lists), read_at_the_end_(read_at_the_end), rng_{seed} {
    for (const char* key : {"x", "y"}) keys_.push_back({history_.atoms.of(key), {}});
  }

  TransactionHistory run() {
    const std::size_t many = 2 + static_cast<std::size_t>(rng_.below(3));
    std::vector<std::size_t> left;
    for (std::size_t t = 0; t < many; ++t) left.push_back(1 + static_cast<std::size_t>(rng_.below(3)));
    std::vector<std::size_t> open;
    for (std::size_t begun = 0, ended = 0; ended < many;) {
      if (begun < many && (open.empty() || rng_.below(3) == 0)) {
        begin();
        open.push_back(begun++);
        continue;
      }
      const auto nth = static_cast<std::size_t>(rng_.below(open.size()));
      const std::size_t t = open[nth];
      if (left[t] > 0) {
        --left[t];
        step(t);
      } else {
        end(t);
        open.erase(open.begin() + static_cast<std::ptrdiff_t>(nth));
        ++ended;
      }
    }
    if (read_at_the_end_) read_all();
    return std::move(history_);
  }

 private:
  struct Key {
    Atom name;
    std::vector<Atom> values;
  };
  using Kind = TransactionStep::Kind;

  void begin() {
    Transaction t;
    t.process = static_cast<std::uint32_t>(history_.transactions.size());
    t.invoked = ++now_;
    const std::uint64_t end = rng_.below(8);
    t.end = end == 0 ? Transaction::End::aborted : end == 1 ? Transaction::End::unknown : Transaction::End::committed;
    history_.processes.push_back(std::to_string(t.process));
    history_.transactions.push_back(t);
    snapshots_.push_back(keys_);
  }
  void end(std::size_t nth) {
    Transaction& t = history_.transactions[nth];
    if (t.end != Transaction::End::unknown) t.answered = ++now_;
  }
  void step(std::size_t nth) {
    Transaction& t = history_.transactions[nth];
    const auto k = static_cast<std::size_t>(rng_.below(2));
    TransactionStep step;
    step.key = keys_[k].name;
    if (rng_.below(2) == 0) {
      step.kind = lists_ ? Kind::append : Kind::write;
      step.value = history_.atoms.of(std::to_string(next_value_++));
      snapshots_[nth][k].values.push_back(step.value);
      // An aborted write, now and then one that nobody undid; a committed one, now and then one that went lost.
      if ((t.end == Transaction::End::aborted) == (rng_.below(12) == 0)) keys_[k].values.push_back(step.value);
    } else {
      std::vector<Atom> seen = rng_.below(2) == 0 ? keys_[k].values : snapshots_[nth][k].values;
      if (!seen.empty() && rng_.below(24) == 0) seen.pop_back();
      fill(step, seen, t.end == Transaction::End::committed);
    }
    t.steps.push_back(std::move(step));
  }
  void fill(TransactionStep& step, const std::vector<Atom>& seen, bool sees) {
    step.kind = lists_ ? Kind::read_list : Kind::read;
    step.seen = sees;
    if (sees && lists_) step.list = seen;
    if (sees && !lists_ && !seen.empty()) step.value = seen.back();
  }
  void read_all() {
    begin();
    Transaction& t = history_.transactions.back();
    t.end = Transaction::End::committed;
    for (const Key& key : keys_) {
      TransactionStep step;
      step.key = key.name;
      fill(step, key.values, true);
      t.steps.push_back(std::move(step));
    }
    end(history_.transactions.size() - 1);
  }

  bool lists_;
  bool read_at_the_end_;
  Rng rng_;
  TransactionHistory history_;
  std::vector<Key> keys_;
  std::vector<std::vector<Key>> snapshots_;  ///< by transaction: what was there when it began, and its own writes
  Moment now_ = 0;
  std::size_t next_value_ = 1;
};

}  // namespace netsplit::checkers
