#pragma once
#include <algorithm>
#include <cstddef>
#include <optional>

namespace netsplit::search {

/// Proposes chunks to remove from a list: all of it, its halves, their halves, down to single items, each size from the
/// end of the list to its start (Zeller and Hildebrandt's ddmin, complements only).
class Chunks {
 public:
  void begin(std::size_t count) {
    length_ = count;
    end_ = count;
  }
  struct Chunk {
    std::size_t first;
    std::size_t count;
  };
  std::optional<Chunk> next(std::size_t count) {
    end_ = std::min(end_, count);
    if (end_ == 0) {
      if (length_ <= 1 || count == 0) return std::nullopt;
      length_ = std::min((length_ + 1) / 2, count);
      end_ = count;
    }
    const std::size_t length = std::min(length_, end_);
    return last_ = Chunk{end_ - length, length};
  }
  /// Moves on to the chunk before the last one, whether or not that was removed.
  void passed() { end_ = last_.first; }

 private:
  std::size_t length_ = 0;
  std::size_t end_ = 0;
  Chunk last_{};
};

}  // namespace netsplit::search
