#include "core/script/arena.h"

#include <algorithm>
#include <bit>
#include <cassert>
#include <cstring>
#include <new>
#include <numeric>

namespace netsplit::script {
namespace {

constexpr std::size_t kBlockHeader = 8;  ///< Holds the size of the block, and keeps it aligned.

struct SizeClass {
  std::size_t index;
  std::size_t bytes;
};

/// Steps of 8 bytes up to 128, and then four steps to each power of two.
SizeClass size_class_of(std::size_t bytes) {
  if (bytes <= 128) return {(bytes + 7) / 8, (bytes + 7) / 8 * 8};
  const auto shift = static_cast<std::size_t>(std::bit_width(bytes - 1)) - 3;
  const std::size_t steps = ((bytes - 1) >> shift) + 1;
  return {4 * shift + steps - 8, steps << shift};
}

constexpr std::size_t chunk_bytes(std::size_t chunk) { return std::size_t{256} << 10 << chunk; }

}  // namespace

void* Arena::allocate(std::size_t bytes) {
  if (bytes > std::min(limit_, kMostBytes)) return nullptr;
  const SizeClass size = size_class_of(std::max(bytes, sizeof(void*)));
  if (void* block = state_.free[size.index]) {
    std::memcpy(static_cast<void*>(&state_.free[size.index]), block, sizeof(void*));
    return block;
  }
  const std::size_t needed = kBlockHeader + size.bytes;
  for (std::size_t i = 0; i < kChunks; ++i) {
    if (state_.used[i] + needed > chunk_bytes(i)) continue;
    if (i > 0 && this->bytes() + needed > limit_) return nullptr;
    if (!chunks_[i]) chunks_[i].reset(new (std::nothrow) char[chunk_bytes(i)]);
    if (!chunks_[i]) return nullptr;
    char* header = chunks_[i].get() + state_.used[i];
    state_.used[i] += needed;
    std::memcpy(header, &size.bytes, sizeof size.bytes);
    return header + kBlockHeader;
  }
  return nullptr;
}

void Arena::release(void* block) {
  void*& list = state_.free[size_class_of(size_of(block)).index];
  std::memcpy(block, static_cast<void*>(&list), sizeof(void*));
  list = block;
}

std::size_t Arena::size_of(const void* block) {
  std::size_t bytes = 0;
  if (block) std::memcpy(&bytes, static_cast<const char*>(block) - kBlockHeader, sizeof bytes);
  return bytes;
}

std::size_t Arena::bytes() const { return std::accumulate(state_.used.begin(), state_.used.end(), std::size_t{0}); }

Arena::Image Arena::save() const {
  Image image{state_, {}};
  image.bytes.reserve(bytes());
  for (std::size_t i = 0; i < kChunks; ++i)
    if (chunks_[i]) image.bytes.append(chunks_[i].get(), state_.used[i]);
  return image;
}

void Arena::restore(const Image& image) {
  state_ = image.state;
  for (std::size_t i = 0, from = 0; i < kChunks; from += state_.used[i++]) {
    assert(chunks_[i] || state_.used[i] == 0);
    if (chunks_[i]) image.bytes.copy(chunks_[i].get(), state_.used[i], from);
  }
}

}  // namespace netsplit::script
