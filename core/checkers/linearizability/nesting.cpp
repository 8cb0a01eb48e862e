#include "core/checkers/linearizability/nesting.h"

#include <algorithm>
#include <utility>

namespace netsplit::checkers {
namespace {

constexpr std::uint32_t kNoStay = 0xffffffff;

/// Numbers of which some are there, and the largest in a range of places.
class Largest {
 public:
  explicit Largest(std::size_t places) : places_(places), values_(places), best_(places * 2, kNoStay) {}
  /// 0 takes it away.
  void set(std::uint32_t place, std::uint64_t value) {
    values_[place] = value;
    std::size_t at = place + places_;
    best_[at] = value == 0 ? kNoStay : place;
    while ((at /= 2) > 0) best_[at] = larger(best_[at * 2], best_[at * 2 + 1]);
  }
  /// Its place in [from, to); kNoStay when there is none.
  std::uint32_t find(std::size_t from, std::size_t to) const {
    std::uint32_t found = kNoStay;
    for (from += places_, to += places_; from < to; from /= 2, to /= 2) {
      if (from % 2 == 1) found = larger(found, best_[from++]);
      if (to % 2 == 1) found = larger(found, best_[--to]);
    }
    return found;
  }

 private:
  std::uint32_t larger(std::uint32_t a, std::uint32_t b) const {
    if (a == kNoStay || b == kNoStay) return a == kNoStay ? b : a;
    return values_[b] > values_[a] ? b : a;
  }
  std::size_t places_;
  std::vector<std::uint64_t> values_;
  std::vector<std::uint32_t> best_;
};

/// How many values were surely there, in each stretch between two moments at which that changes.
class Cover {
 public:
  explicit Cover(std::size_t stretches) {
    while (size_ < stretches) size_ *= 2;
    least_.resize(size_ * 2);
    added_.resize(size_ * 2);
  }
  void add(std::size_t from, std::size_t to, int by) { add(1, 0, size_, from, to, by); }
  /// The first stretch in [from, to) at which nothing was surely there; `to` when there is none.
  std::size_t first_bare(std::size_t from, std::size_t to) const { return find(1, 0, size_, from, to, 0); }

 private:
  void add(std::size_t node, std::size_t begin, std::size_t end, std::size_t from, std::size_t to, int by) {
    if (to <= begin || end <= from) return;
    if (from <= begin && end <= to) {
      least_[node] += by;
      added_[node] += by;
      return;
    }
    const std::size_t middle = (begin + end) / 2;
    add(node * 2, begin, middle, from, to, by);
    add(node * 2 + 1, middle, end, from, to, by);
    least_[node] = std::min(least_[node * 2], least_[node * 2 + 1]) + added_[node];
  }
  std::size_t find(std::size_t node, std::size_t begin, std::size_t end, std::size_t from, std::size_t to,
                   int above) const {
    if (to <= begin || end <= from || least_[node] + above > 0) return to;
    if (end - begin == 1) return begin;
    const std::size_t middle = (begin + end) / 2;
    const std::size_t left = find(node * 2, begin, middle, from, to, above + added_[node]);
    return left != to ? left : find(node * 2 + 1, middle, end, from, to, above + added_[node]);
  }
  std::size_t size_ = 1;
  std::vector<int> least_;
  std::vector<int> added_;
};

/// Takes values away from the bottom. Where for a moment nothing was surely there, the stack can have been empty, and what
/// came before and after are two stacks. Elsewhere somebody lies at the bottom all the time: whoever can have come first and
/// gone last can have been that, and nobody above is disturbed when it is taken away.
class Nesting {
 public:
  explicit Nesting(std::vector<Stay> stays)
      : stays_(std::move(stays)),
        first_in_(stays_.size()),
        last_out_(stays_.size()),
        waiting_(stays_.size()),
        could_be_first_(stays_.size()) {
    for (const Stay& s : stays_) changes_.insert(changes_.end(), {s.in_to, s.out_from});
    std::sort(changes_.begin(), changes_.end());
    there_ = Cover(changes_.size());
    for (std::uint32_t i = 0; i < stays_.size(); ++i) {
      first_in_.set(i, ~stays_[i].in_to);
      last_out_.set(i, stays_[i].out_from);
      waiting_.set(i, ~stays_[i].in_from);
      cover(stays_[i], 1);
    }
  }

  bool possible() {
    std::vector<std::pair<std::size_t, std::size_t>> stacks{{0, stays_.size()}};
    while (!stacks.empty()) {
      const auto [from, to] = stacks.back();
      const std::uint32_t first = first_in_.find(from, to);
      if (first == kNoStay) {
        stacks.pop_back();
        continue;
      }
      const Moment last_out = stays_[last_out_.find(from, to)].out_from;
      const std::size_t end = stretch(last_out);
      const std::size_t bare = there_.first_bare(stretch(stays_[first].in_to), end);
      if (bare != end) {
        const auto later = std::partition_point(stays_.begin(), stays_.end(),
                                                [&](const Stay& s) { return s.in_to <= changes_[bare]; });
        const auto middle = static_cast<std::size_t>(later - stays_.begin());
        stacks.back() = {middle, to};
        stacks.emplace_back(from, middle);
        continue;
      }
      const std::uint32_t bottom = find_bottom(from, to, stays_[first].in_to);
      if (stays_[bottom].out_to < last_out) return false;
      take_away(bottom);
    }
    return true;
  }

 private:
  std::size_t stretch(Moment change) const {
    return static_cast<std::size_t>(std::lower_bound(changes_.begin(), changes_.end(), change) - changes_.begin());
  }
  void cover(const Stay& s, int by) { there_.add(stretch(s.in_to), stretch(s.out_from), by); }

  /// Of those that can have come before all others the one that may go last.
  std::uint32_t find_bottom(std::size_t from, std::size_t to, Moment first_in) {
    for (;;) {
      const std::uint32_t next = waiting_.find(from, to);
      if (next == kNoStay || stays_[next].in_from > first_in) break;
      waiting_.set(next, 0);
      could_be_first_.set(next, stays_[next].out_to);
    }
    return could_be_first_.find(from, to);
  }
  void take_away(std::uint32_t stay) {
    first_in_.set(stay, 0);
    last_out_.set(stay, 0);
    could_be_first_.set(stay, 0);
    cover(stays_[stay], -1);
  }

  std::vector<Stay> stays_;      ///< in order of `in_to`
  std::vector<Moment> changes_;  ///< when somebody was surely there from then on, or until then
  Cover there_{0};
  Largest first_in_;
  Largest last_out_;
  Largest waiting_;  ///< those that cannot yet have come before all others
  Largest could_be_first_;
};

}  // namespace

bool can_be_nested(std::vector<Stay> stays) {
  std::erase_if(stays, [](const Stay& s) { return !s.surely_there(); });
  std::sort(stays.begin(), stays.end(), [](const Stay& a, const Stay& b) { return a.in_to < b.in_to; });
  return Nesting(std::move(stays)).possible();
}

}  // namespace netsplit::checkers
