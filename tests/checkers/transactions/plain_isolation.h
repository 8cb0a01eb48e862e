#pragma once
#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "core/checkers/transactions/transactions.h"

// Isolation levels straight from their definitions: everything that can have happened is tried.
namespace netsplit::checkers {

/// REQUIRES: few transactions, whose last appends to a list are read at most once each.
class PlainIsolation {
 public:
  explicit PlainIsolation(const TransactionHistory& history) : history_(history) {}

  /// Whether some choice of the transactions whose end is not known, with all that are committed, can have run so.
  bool holds(Isolation level, Keeps keeps) {
    keeps_ = keeps;
    if (reads_garbage()) return false;
    std::vector<std::uint32_t> unknown;
    for (std::uint32_t t = 0; t < history_.transactions.size(); ++t)
      if (history_.transactions[t].end == Transaction::End::unknown) unknown.push_back(t);
    for (std::uint32_t choice = 0; choice < 1u << unknown.size(); ++choice) {
      happened_.clear();
      for (std::uint32_t t = 0; t < history_.transactions.size(); ++t)
        if (history_.transactions[t].end == Transaction::End::committed) happened_.push_back(t);
      for (std::uint32_t i = 0; i < unknown.size(); ++i)
        if (choice >> i & 1) happened_.push_back(unknown[i]);
      if (can_run(level)) return true;
    }
    return false;
  }

 private:
  using Data = std::map<Atom, std::vector<Atom>>;  ///< of a register: all its values, the last one counts
  using Edges = std::set<std::pair<std::uint32_t, std::uint32_t>>;
  using Kind = TransactionStep::Kind;

  static bool writes(const TransactionStep& step) { return step.kind == Kind::append || step.kind == Kind::write; }
  const Transaction& of(std::uint32_t t) const { return history_.transactions[t]; }

  bool can_run(Isolation level) {
    switch (level) {
      case Isolation::serializable:
      case Isolation::repeatable_read: return extend({}, {});
      case Isolation::snapshot_isolation: return interleave({}, {}, {}, {});
      case Isolation::read_committed: return install({}, keys(), 0);
      case Isolation::read_uncommitted: return line_up({}, keys(), 0);
    }
    return false;
  }

  std::vector<Atom> keys() const {
    std::set<Atom> found;
    for (const Transaction& t : history_.transactions)
      for (const TransactionStep& step : t.steps) found.insert(step.key);
    return {found.begin(), found.end()};
  }

  /// Whether one must come before the other whatever they do.
  bool ordered(std::uint32_t a, std::uint32_t b) const {
    if (keeps_ == Keeps::nothing || of(a).end != Transaction::End::committed) return false;
    if (of(a).process == of(b).process && of(a).process != Transaction::kNoProcess && a < b) return true;
    return keeps_ == Keeps::time && history_.timed && of(a).answered < of(b).invoked;
  }

  bool reads_garbage() const {
    const auto written = [&](Atom key, Atom value) {
      std::ptrdiff_t times = 0;
      for (const Transaction& t : history_.transactions)
        for (const TransactionStep& step : t.steps) times += writes(step) && step.key == key && step.value == value;
      return times;
    };
    for (const Transaction& t : history_.transactions)
      for (const TransactionStep& step : t.steps) {
        if (writes(step) || !step.seen || t.end != Transaction::End::committed) continue;
        if (step.value != kNothing && written(step.key, step.value) == 0) return true;
        // What only later steps of the same transaction write is not there yet.
        const auto from_own_future = [&](Atom value) {
          const auto same = [&](const TransactionStep& w) {
            return writes(w) && w.key == step.key && w.value == value;
          };
          return std::count_if(&step, t.steps.data() + t.steps.size(), same) == written(step.key, value);
        };
        if (step.value != kNothing && from_own_future(step.value)) return true;
        if (std::any_of(step.list.begin(), step.list.end(), from_own_future)) return true;
        for (const Atom value : step.list)
          if (std::count(step.list.begin(), step.list.end(), value) > written(step.key, value)) return true;
      }
    return false;
  }

  /// One transaction after another (Papadimitriou 1979).
  bool extend(const Data& data, const std::vector<std::uint32_t>& done) {
    if (done.size() == happened_.size()) return true;
    for (const std::uint32_t t : happened_) {
      Data after = data;
      if (contains(done, t) || !may_follow(t, done) || !run(of(t), after)) continue;
      auto longer = done;
      longer.push_back(t);
      if (extend(after, longer)) return true;
    }
    return false;
  }
  static bool contains(const std::vector<std::uint32_t>& all, std::uint32_t t) {
    return std::find(all.begin(), all.end(), t) != all.end();
  }
  bool may_follow(std::uint32_t t, const std::vector<std::uint32_t>& done) const {
    return std::all_of(happened_.begin(), happened_.end(),
                       [&](std::uint32_t other) { return !ordered(other, t) || contains(done, other); });
  }

  static bool run(const Transaction& t, Data& data) {
    for (const TransactionStep& step : t.steps) {
      std::vector<Atom>& values = data[step.key];
      if (writes(step)) values.push_back(step.value);
      if (!step.seen) continue;
      if (step.kind == Kind::read_list && step.list != values) return false;
      if (step.kind == Kind::read && step.value != (values.empty() ? kNothing : values.back())) return false;
    }
    return true;
  }

  /// Each works on what was there when it began, and may end when nobody else has written the same since (Berenson and
  /// others 1995, section 4.2).
  bool interleave(const Data& data, const std::vector<std::uint32_t>& done, const std::map<std::uint32_t, Data>& open,
                  const std::map<std::uint32_t, std::set<Atom>>& written_since) {
    if (done.size() == happened_.size()) return true;
    for (const std::uint32_t t : happened_) {
      if (contains(done, t)) continue;
      if (!open.contains(t)) {
        Data own = data;
        if (!may_follow(t, done) || !run(of(t), own)) continue;
        auto more = open;
        auto since = written_since;
        more[t] = own;
        since[t] = {};
        if (interleave(data, done, more, since)) return true;
        continue;
      }
      std::set<Atom> mine;
      for (const TransactionStep& step : of(t).steps)
        if (writes(step)) mine.insert(step.key);
      if (std::any_of(mine.begin(), mine.end(), [&](Atom key) { return written_since.at(t).contains(key); })) continue;
      Data after = data;
      for (const Atom key : mine) after[key] = open.at(t).at(key);
      auto fewer = open;
      auto since = written_since;
      fewer.erase(t);
      for (auto& [other, keys] : since) keys.insert(mine.begin(), mine.end());
      auto longer = done;
      longer.push_back(t);
      if (interleave(after, longer, fewer, since)) return true;
    }
    return false;
  }

  /// Adya 1999, PL-2: some order of each key's versions, in which reads see versions that committed transactions left, and
  /// no circle of writes and reads of them.
  bool install(const Edges& edges, const std::vector<Atom>& keys, std::size_t nth) {
    if (nth == keys.size()) return acyclic(edges);
    std::vector<std::uint32_t> writers;
    for (const std::uint32_t t : happened_)
      if (!left(t, keys[nth]).empty()) writers.push_back(t);
    std::sort(writers.begin(), writers.end());
    do {
      Edges more = edges;
      for (std::size_t i = 1; i < writers.size(); ++i) more.emplace(writers[i - 1], writers[i]);
      if (read_versions(keys[nth], writers, 0, more, keys, nth)) return true;
    } while (std::next_permutation(writers.begin(), writers.end()));
    return false;
  }
  std::vector<Atom> left(std::uint32_t t, Atom key) const {
    std::vector<Atom> values;
    for (const TransactionStep& step : of(t).steps)
      if (writes(step) && step.key == key) values.push_back(step.value);
    return values;
  }

  /// Gives each read of the key a version.
  bool read_versions(Atom key, const std::vector<std::uint32_t>& writers, std::size_t reader, const Edges& edges,
                     const std::vector<Atom>& keys, std::size_t nth) {
    std::vector<std::pair<std::uint32_t, std::size_t>> reads;
    for (const std::uint32_t t : happened_)
      for (std::size_t s = 0; s < of(t).steps.size(); ++s)
        if (of(t).steps[s].key == key && !writes(of(t).steps[s]) && of(t).steps[s].seen) reads.emplace_back(t, s);
    if (reader == reads.size()) return install(edges, keys, nth + 1);
    const auto [t, s] = reads[reader];
    const TransactionStep& step = of(t).steps[s];
    std::vector<Atom> own;
    for (std::size_t i = 0; i < s; ++i)
      if (writes(of(t).steps[i]) && of(t).steps[i].key == key) own.push_back(of(t).steps[i].value);
    std::vector<Atom> values;
    for (std::size_t version = 0; version <= writers.size(); ++version) {
      if (version > 0)
        for (const Atom value : left(writers[version - 1], key)) values.push_back(value);
      if (version > 0 && writers[version - 1] == t) continue;
      // Who has appended holds the list: what it sees is what it leaves, but for what it appends later.
      const bool holds_list = step.kind == Kind::read_list && !own.empty();
      if (holds_list && (version == writers.size() || writers[version] != t)) continue;
      std::vector<Atom> seen = values;
      seen.insert(seen.end(), own.begin(), own.end());
      const bool same =
          step.kind == Kind::read_list ? step.list == seen : step.value == (seen.empty() ? kNothing : seen.back());
      if (!same) continue;
      Edges more = edges;
      if (version > 0 && (step.kind == Kind::read_list || own.empty())) more.emplace(writers[version - 1], t);
      if (read_versions(key, writers, reader + 1, more, keys, nth)) return true;
    }
    return false;
  }

  /// Adya 1999, PL-1: no circle of writes. What is in a list is in the order of the longest that was read.
  bool line_up(const Edges& edges, const std::vector<Atom>& keys, std::size_t nth) {
    if (nth == keys.size()) return acyclic(edges);
    std::vector<Atom> longest;
    bool list = false;
    for (const Transaction& t : history_.transactions)
      for (const TransactionStep& step : t.steps) {
        list |= step.kind == Kind::append && step.key == keys[nth];
        if (step.key == keys[nth] && t.end == Transaction::End::committed && step.list.size() > longest.size())
          longest = step.list;
      }
    if (!list) return line_up(edges, keys, nth + 1);
    std::vector<std::uint32_t> writers;
    for (const Atom value : longest)
      if (const auto t = writer(keys[nth], value)) writers.push_back(*t);
    for (const Atom value : longest)
      if (!writer(keys[nth], value) && !aborted_writer(keys[nth], value)) return false;
    std::vector<std::uint32_t> rest;
    for (const std::uint32_t t : happened_)
      if (const auto values = left(t, keys[nth]);
          !values.empty() && std::find(longest.begin(), longest.end(), values.back()) == longest.end())
        rest.push_back(t);
    std::sort(rest.begin(), rest.end());
    do {
      Edges more = edges;
      std::optional<std::uint32_t> before;
      for (const auto* some : {&writers, &rest})
        for (const std::uint32_t t : *some) {
          if (before && *before != t) more.emplace(*before, t);
          before = t;
        }
      if (line_up(more, keys, nth + 1)) return true;
    } while (std::next_permutation(rest.begin(), rest.end()));
    return false;
  }
  std::optional<std::uint32_t> writer(Atom key, Atom value) const {
    for (const std::uint32_t t : happened_)
      for (const Atom each : left(t, key))
        if (each == value) return t;
    return std::nullopt;
  }
  bool aborted_writer(Atom key, Atom value) const {
    for (std::uint32_t t = 0; t < history_.transactions.size(); ++t)
      if (const auto values = left(t, key);
          of(t).end == Transaction::End::aborted && std::find(values.begin(), values.end(), value) != values.end())
        return true;
    return false;
  }

  bool acyclic(Edges edges) const {
    for (const std::uint32_t a : happened_)
      for (const std::uint32_t b : happened_)
        if (a != b && ordered(a, b)) edges.emplace(a, b);
    auto left = happened_;
    for (bool found = true; found;) {
      found = false;
      for (std::size_t i = 0; i < left.size() && !found; ++i) {
        const bool free = std::none_of(edges.begin(), edges.end(), [&](const auto& edge) {
          return edge.second == left[i] && contains(left, edge.first);
        });
        if (!free) continue;
        left.erase(left.begin() + static_cast<std::ptrdiff_t>(i));
        found = true;
      }
    }
    return left.empty();
  }

  const TransactionHistory& history_;
  Keeps keeps_ = Keeps::nothing;
  std::vector<std::uint32_t> happened_;
};

}  // namespace netsplit::checkers
