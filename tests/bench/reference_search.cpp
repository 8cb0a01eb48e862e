#include <cassert>

#include "tests/bench/bench.h"

// What the explorer is measured against: Gray and Lamport's two-phase commit ("Consensus on transaction commit", 2006), written by
// hand for this one search. A state is a word; there are no roles, no claims, and no way back to the first state.
namespace netsplit::bench {
namespace {

/// Open addressing, half empty at least; 0 marks a free place.
class WordSet {
 public:
  bool insert(std::uint64_t word) {
    if (2 * size_ >= words_.size()) grow();
    std::uint64_t& place = place_of(word);
    if (place == word) return false;
    place = word;
    ++size_;
    return true;
  }
  std::size_t size() const { return size_; }
  std::size_t capacity() const { return words_.size(); }

 private:
  std::uint64_t& place_of(std::uint64_t word) {
    const std::size_t mask = words_.size() - 1;
    std::size_t at = word * 0x9e3779b97f4a7c15u >> 36 & mask;
    while (words_[at] != 0 && words_[at] != word) at = (at + 1) & mask;
    return words_[at];
  }
  void grow() {
    std::vector<std::uint64_t> old(std::max<std::size_t>(1024, 2 * words_.size()));
    old.swap(words_);
    for (const std::uint64_t word : old)
      if (word != 0) place_of(word) = word;
  }
  std::vector<std::uint64_t> words_;
  std::size_t size_ = 0;
};

}  // namespace

BareSearch bare_two_phase(int participants) {
  assert(participants <= 15);
  // The coordinator has the lowest two bits. Each participant has four: its state, that it has voted, and that this was heard.
  enum : std::uint64_t { working, prepared, committed, aborted, voted = 4, heard = 8 };
  WordSet seen;
  std::vector<std::uint64_t> level;
  std::vector<std::uint64_t> next;
  const auto reach = [&](std::uint64_t state) {
    if (seen.insert(state)) next.push_back(state);
  };
  for (reach(prepared); !next.empty();) {
    level.swap(next);
    next.clear();
    for (const std::uint64_t state : level) {
      const auto with = [state](int shift, std::uint64_t bits) {
        return (state & ~(std::uint64_t{3} << shift)) | bits << shift;
      };
      const std::uint64_t coordinator = state & 3;
      bool all_heard = true;
      for (int shift = 2; shift < 2 + 4 * participants; shift += 4) {
        const std::uint64_t one = state >> shift;
        all_heard = all_heard && (one & heard) != 0;
        if ((one & 3) == working) {
          reach(with(shift, prepared | voted));
          reach(with(shift, aborted));
        }
        if (coordinator != prepared)
          reach(with(shift, coordinator));
        else if ((one & voted) != 0)
          reach(state | heard << shift);
      }
      if (coordinator == prepared) reach(with(0, aborted));
      if (coordinator == prepared && all_heard) reach(with(0, committed));
    }
  }
  return {seen.size(), sizeof(std::uint64_t) * (seen.capacity() + level.capacity() + next.capacity())};
}

}  // namespace netsplit::bench
