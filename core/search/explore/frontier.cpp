#include "core/search/explore/frontier.h"

#include <algorithm>
#include <cstring>

namespace netsplit::search {
namespace {

/// Each block is twice as large as the one before, up to a large page.
constexpr std::size_t kFirstBlock = 4096;
constexpr std::size_t kMostBytesOfWord = 5;

}  // namespace

Frontier::Block& Frontier::with_room(std::size_t bytes) {
  if (!blocks_.empty() && blocks_[last_].has_room(bytes)) return blocks_[last_];
  const std::size_t next = size();
  if (!blocks_.empty()) ++last_;
  // One that is there from before, or a new one in front of those that are too small.
  if (last_ == blocks_.size() || blocks_[last_].size < bytes + sizeof(End)) {
    const std::size_t size = blocks_.empty() ? kFirstBlock : std::min(blocks_[last_ - 1].size * 2, kLargePage);
    Block block;
    block.size = std::max(size, (bytes / sizeof(End) + 2) * sizeof(End));
    block.memory = allocate_large(block.size);
    blocks_.insert(blocks_.begin() + static_cast<std::ptrdiff_t>(last_), std::move(block));
  }
  Block& block = blocks_[last_];
  block.first = next;
  block.count = 0;
  return block;
}

void Frontier::push(Words state, std::uint64_t fingerprint) {
  Block& block = with_room(sizeof fingerprint + state.size() * kMostBytesOfWord);
  std::uint8_t* to = block.bytes() + block.begin(block.count);
  std::memcpy(to, &fingerprint, sizeof fingerprint);
  to += sizeof fingerprint;
  for (std::uint32_t word : state) {
    for (; word >= 0x80; word >>= 7) *to++ = static_cast<std::uint8_t>(word | 0x80);
    *to++ = static_cast<std::uint8_t>(word);
  }
  block.end(block.count++) = static_cast<End>(to - block.bytes());
}

std::uint64_t Frontier::read(std::size_t i, std::vector<std::uint32_t>& state) const {
  const Block& block = block_of(i);
  const std::uint8_t* from = block.bytes() + block.begin(i - block.first);
  const std::uint8_t* const end = block.bytes() + block.end(i - block.first);
  std::uint64_t fingerprint = 0;
  std::memcpy(&fingerprint, from, sizeof fingerprint);
  from += sizeof fingerprint;
  state.resize(static_cast<std::size_t>(end - from));
  std::uint32_t* to = state.data();
  while (from != end) {
    std::uint32_t word = 0;
    int shift = 0;
    for (; *from >= 0x80; shift += 7) word |= (*from++ & 0x7fu) << shift;
    *to++ = word | std::uint32_t{*from++} << shift;
  }
  state.resize(static_cast<std::size_t>(to - state.data()));
  return fingerprint;
}

void Frontier::pop() {
  if (--blocks_[last_].count == 0 && last_ > 0) --last_;
}

void Frontier::clear() {
  last_ = 0;
  if (!blocks_.empty()) blocks_[0].first = blocks_[0].count = 0;
}

std::size_t Frontier::bytes() const {
  std::size_t bytes = 0;
  for (const Block& block : blocks_) bytes += block.size;
  return bytes;
}

}  // namespace netsplit::search
