#pragma once
#include <algorithm>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <new>
#include <optional>
#include <type_traits>
#include <utility>

#include "core/base/large_memory.h"
#include "core/base/prefetch.h"

namespace netsplit::search {

/// Which states have been seen, by their fingerprints of 64 bits, and from which state each was reached first. With n
/// states the chance that two of them share a fingerprint, and one goes unseen, is about n^2 / 2^65. Of several states of
/// one level that lead to a state the one with the smallest fingerprint counts, so that neither order nor the number of
/// threads matters. One table with open addressing; several threads may insert, without a lock.
///
/// A state takes 16 bytes, for of its parent only the upper 48 bits are kept. They say where the parent lies in the table, and
/// tell it from the others there but for a chance of n / 2^48.
class VisitedStates {
 public:
  /// `with_awake`: what need be looked at in each state is kept, too.
  explicit VisitedStates(bool with_awake = false);
  /// True when it is new. Safe from several threads, as long as there is room and all of them are on one level. Of all that
  /// insert a state on its own level it is kept what any of them finds `awake`.
  bool insert(std::uint64_t state, std::uint64_t parent, std::uint32_t level, std::uint64_t awake = 0) {
    const auto [at, is_new] = claim(stored(state));
    const std::uint64_t origin = std::uint64_t{std::min(level, kLastLevel)} << kParentBits | prefix_of(parent);
    // Those of earlier levels were there before the threads began on this one.
    std::uint64_t known = origin_at(at).load(kRelaxed);
    if (known != kNoOrigin && (known >> kParentBits != level || level >= kLastLevel)) return is_new;
    while (origin < known && !origin_at(at).compare_exchange_weak(known, origin, kRelaxed)) {}
    if (with_awake_) awake_[at].fetch_or(awake, kRelaxed);
    return is_new;
  }
  /// Asks for the memory that `insert` is going to need.
  void prefetch(std::uint64_t state) const {
    const std::size_t place = first_place(prefix_of(state));
    netsplit::prefetch(&buckets_[place / kTogether]);
    netsplit::prefetch(&buckets_[after(place + kTogether - 1) / kTogether]);  // where it goes if that is full
    if (with_awake_) netsplit::prefetch(&awake_[place]);
  }
  /// So many more were inserted. Safe from several threads.
  void count(std::size_t inserted) { used_ += inserted; }
  /// True while so many more can be inserted before the table grows.
  bool has_room(std::size_t more) const { return used_ + more <= most_of(size_); }
  /// Makes room for so many more, on so many threads. Not beside anything else.
  void make_room(std::size_t more, unsigned threads = 1);

  /// Nothing when it has not been seen. REQUIRES: else its parent was inserted, too.
  std::optional<std::uint64_t> parent_of(std::uint64_t state) const;
  /// What is kept of it. REQUIRES: it was inserted, with_awake, and nobody inserts on its level any more.
  std::uint64_t awake(std::uint64_t state) const;
  std::size_t size() const { return used_; }
  std::size_t bytes() const {
    return size_ / kTogether * sizeof(Bucket) + (with_awake_ ? size_ * sizeof(std::uint64_t) : 0);
  }

 private:
  static constexpr auto kRelaxed = std::memory_order_relaxed;
  static constexpr int kParentBits = 48;
  /// Stands for all deeper levels, too. There the parent that comes first counts.
  static constexpr std::uint32_t kLastLevel = 0xfffe;
  /// Of a state that was inserted only just now, by a thread that is about to say.
  static constexpr std::uint64_t kNoOrigin = ~std::uint64_t{0};
  static constexpr std::size_t kTogether = 4;
  /// Some states and all that is known of them in one line of the cache: to fetch one from another core takes longer than
  /// all the rest of an insertion.
  struct Bucket {
    std::atomic<std::uint64_t> states[kTogether] = {0, 0, 0, 0};                                   ///< 0: free
    std::atomic<std::uint64_t> origins[kTogether] = {kNoOrigin, kNoOrigin, kNoOrigin, kNoOrigin};  ///< level, parent
  };
  /// An array whose memory is there at once, and whose elements are made afterwards, by several threads.
  template <class T>
  class Cells {
   public:
    explicit Cells(std::size_t size = 0)
        : memory_(size == 0 ? LargeMemory() : allocate_large(size * sizeof(T))),
          cells_(static_cast<T*>(memory_.get())) {}
    void make(std::size_t first, std::size_t last) {
      for (std::size_t i = first; i < last; ++i) ::new (static_cast<void*>(cells_ + i)) T{};
    }
    T& operator[](std::size_t i) const { return cells_[i]; }

   private:
    static_assert(std::is_trivially_destructible_v<T>);
    LargeMemory memory_;
    T* cells_;
  };
  /// 0 marks a free place.
  static constexpr std::uint64_t stored(std::uint64_t state) { return state == 0 ? 1 : state; }
  static constexpr std::uint64_t prefix_of(std::uint64_t state) { return state >> (64 - kParentBits); }
  static constexpr std::size_t most_of(std::size_t places) { return places / 4 * 3; }
  /// Mixed once more, because the smallest fingerprint under several namings is seldom large.
  std::size_t first_place(std::uint64_t prefix) const {
    return kTogether * static_cast<std::size_t>((prefix * 0x9e3779b97f4a7c15u >> 32) * (size_ / kTogether) >> 32);
  }
  std::size_t after(std::size_t place) const { return place + 1 == size_ ? 0 : place + 1; }
  std::atomic<std::uint64_t>& state_at(std::size_t i) const { return buckets_[i / kTogether].states[i % kTogether]; }
  std::atomic<std::uint64_t>& origin_at(std::size_t i) const { return buckets_[i / kTogether].origins[i % kTogether]; }
  /// Where it lies, and whether it was put there just now.
  std::pair<std::size_t, bool> claim(std::uint64_t state) {
    const std::size_t first = first_place(prefix_of(state));
    // Most are found in their own bucket. Which place they have in it can't be foreseen, so no branch asks for that.
    std::size_t found = 0;
    for (std::size_t i = 0; i < kTogether; ++i)
      found |= buckets_[first / kTogether].states[i].load(kRelaxed) == state ? kTogether + i : 0;
    if (found != 0) return {first + found - kTogether, false};
    for (std::size_t at = first;; at = after(at)) {
      std::uint64_t there = state_at(at).load(kRelaxed);
      if (there == 0 && state_at(at).compare_exchange_strong(there, state, kRelaxed)) return {at, true};
      if (there == state) return {at, false};
    }
  }
  /// Where the first lies that begins so and fits; a free place if there is none.
  template <class Fits>
  std::size_t place_of(std::uint64_t prefix, Fits fits) const;

  bool with_awake_;
  std::size_t size_ = 0;  ///< places
  std::atomic<std::size_t> used_{0};
  Cells<Bucket> buckets_;
  Cells<std::atomic<std::uint64_t>> awake_;
};

}  // namespace netsplit::search
