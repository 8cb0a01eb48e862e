#pragma once
#include <cassert>
#include <cstddef>
#include <utility>
#include <vector>

#include "core/base/cow.h"
#include "core/base/hash.h"

namespace netsplit {

/// First in, first out, for what may pile up by the million. Items lie in chunks that copies of the queue share, so that growing
/// moves none, and what was taken gives its memory back. Hashes as a vector of the items does. Not safe across threads.
template <class T>
class CowQueue {
 public:
  std::size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }
  /// REQUIRES: i < size().
  const T& operator[](std::size_t i) const {
    assert(i < size_);
    return (*chunks_[(first_ + i) / kChunk])[(first_ + i) % kChunk];
  }
  void push_back(T item) {
    if (first_ + size_ == chunks_.size() * kChunk) chunks_.emplace_back(Chunk());
    chunks_.back().write().push_back(std::move(item));
    ++size_;
  }
  /// REQUIRES: there is one.
  T take_front() {
    assert(size_ > 0);
    Cow<Chunk>& chunk = chunks_[first_ / kChunk];
    T item = chunk.is_shared() ? T((*chunk)[first_ % kChunk]) : std::move(chunk.write()[first_ % kChunk]);
    ++first_;
    if (--size_ == 0 || first_ % kChunk == 0) let_go(chunk);
    return item;
  }
  void clear() { *this = {}; }

  /// Copies share their chunks; over many copies of a queue that moves, each keeps about an eighth of it alive.
  std::size_t footprint() const { return sizeof(*this) + size_ * sizeof(T) / 8; }
  void hash_into(Hasher& h) const {
    h.add(size_);
    for (std::size_t i = 0; i < size_; ++i) netsplit::hash_into(h, (*this)[i]);
  }

 private:
  static constexpr std::size_t kChunk = 256;
  using Chunk = std::vector<T>;

  void let_go(Cow<Chunk>& done) {
    if (size_ == 0 && chunks_.size() == 1 && !done.is_shared()) {
      done.write().clear();  // most queues are empty again and again: these keep their memory
      first_ = 0;
    } else if (size_ == 0) {
      clear();
    } else if (first_ < size_) {
      done = {};
    } else {
      chunks_.erase(chunks_.begin(), chunks_.begin() + static_cast<std::ptrdiff_t>(first_ / kChunk));
      first_ = 0;
    }
  }

  std::vector<Cow<Chunk>> chunks_;  ///< all but the last were full
  std::size_t first_ = 0;           ///< counted from the beginning of the first chunk
  std::size_t size_ = 0;
};

}  // namespace netsplit
