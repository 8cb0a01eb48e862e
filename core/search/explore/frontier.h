#pragma once
#include <cstdint>
#include <vector>

#include "core/base/large_memory.h"
#include "core/search/explore/choice.h"

namespace netsplit::search {

/// States that wait, one behind the other, each with its fingerprint. They lie in blocks that are never moved, and are
/// used again after clear(): memory that is new, or is given back, costs more than what is put there, and all threads of
/// the program wait for it. Most words of a state are small, so they are kept in as many bytes as they need (LEB128).
class Frontier {
 public:
  void push(Words state, std::uint64_t fingerprint);
  void pop();
  /// Unpacks a state, and returns its fingerprint.
  std::uint64_t read(std::size_t i, std::vector<std::uint32_t>& state) const;
  std::size_t size() const { return blocks_.empty() ? 0 : blocks_[last_].first + blocks_[last_].count; }
  void clear();
  std::size_t bytes() const;

 private:
  using End = std::uint32_t;
  /// States fill it from the front, and where each ends from the back.
  struct Block {
    LargeMemory memory;
    std::size_t size = 0;   ///< bytes that it holds
    std::size_t first = 0;  ///< number of its first state
    std::size_t count = 0;  ///< of states
    std::uint8_t* bytes() const { return static_cast<std::uint8_t*>(memory.get()); }
    End& end(std::size_t i) const { return *(reinterpret_cast<End*>(bytes() + size) - i - 1); }
    End begin(std::size_t i) const { return i == 0 ? 0 : end(i - 1); }
    bool has_room(std::size_t more) const { return begin(count) + more + (count + 1) * sizeof(End) <= size; }
  };
  const Block& block_of(std::size_t i) const {
    std::size_t b = last_;
    while (blocks_[b].first > i) --b;
    return blocks_[b];
  }
  Block& with_room(std::size_t bytes);

  std::vector<Block> blocks_;
  std::size_t last_ = 0;  ///< the one that is being filled
};

}  // namespace netsplit::search
