#pragma once
#include <cstdint>

#include "core/base/large_memory.h"

namespace netsplit::search {

/// What one thread has been told by the StateSpace, by key, with open addressing. No key has all bits set.
template <class Answer>
class Answers {
 public:
  /// The answer, from `ask()` the first time. Valid until the next call.
  template <class Ask>
  [[gnu::always_inline]] const Answer& of(std::uint64_t key, Ask ask) {
    const Slot& slot = slot_of(key);
    return slot.key == key ? slot.answer : learn(key, ask);
  }

 private:
  static constexpr std::uint64_t kFree = ~std::uint64_t{0};
  struct Slot {
    std::uint64_t key = kFree;
    Answer answer{};
  };
  [[gnu::always_inline]] Slot& slot_of(std::uint64_t key) {
    auto at = static_cast<std::size_t>(key * 0x9e3779b97f4a7c15u >> shift_);
    while (slots_[at].key != key && slots_[at].key != kFree) at = (at + 1) & (slots_.size() - 1);
    return slots_[at];
  }
  template <class Ask>
  [[gnu::noinline]] const Answer& learn(std::uint64_t key, Ask ask) {
    if (++used_ * 2 > slots_.size()) {
      LargeVector<Slot> old(slots_.size() * 2);
      old.swap(slots_);
      --shift_;
      for (const Slot& slot : old)
        if (slot.key != kFree) slot_of(slot.key) = slot;
    }
    return (slot_of(key) = {key, ask()}).answer;
  }

  int shift_ = 64 - 10;
  LargeVector<Slot> slots_ = LargeVector<Slot>(std::size_t{1} << (64 - shift_));
  std::size_t used_ = 0;
};

}  // namespace netsplit::search
