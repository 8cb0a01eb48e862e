#include "core/protocols/crdt/number_set.h"

#include <bit>
#include <cassert>

#include "core/base/rng.h"

namespace netsplit::crdt {
namespace {

constexpr int kLeafBits = 6;
constexpr int kDigitBits = 4;
constexpr int kRootShift = kLeafBits + 6 * kDigitBits;

}  // namespace

void NumberSet::insert(std::uint32_t number) {
  const auto write = [](Cow<Range>& range) { return &(range.empty() ? range = Cow(Range{}) : range).write(); };
  Range* range = write(root_);
  for (int shift = kRootShift; shift >= kLeafBits; shift -= kDigitBits) {
    range->digest += Rng{number}.next();
    const std::size_t digit = (number >> shift) % (1u << kDigitBits);
    if (range->below.size() <= digit) range->below.resize(digit + 1);
    range = write(range->below[digit]);
  }
  const std::uint64_t bit = std::uint64_t{1} << number % 64;
  assert((range->digest & bit) == 0);
  range->digest |= bit;
}

void NumberSet::subtract(const Cow<Range>& mine, const Cow<Range>& theirs, std::uint32_t first, int shift,
                         std::vector<std::uint32_t>& left) {
  const std::uint64_t their_digest = theirs.empty() ? 0 : theirs->digest;
  if (mine.empty() || mine->digest == their_digest) return;
  if (shift < kLeafBits)
    for (std::uint64_t bits = mine->digest & ~their_digest; bits != 0; bits &= bits - 1)
      left.push_back(first + static_cast<std::uint32_t>(std::countr_zero(bits)));
  const Cow<Range> none;
  for (std::uint32_t digit = 0; digit < mine->below.size(); ++digit) {
    const bool both = !theirs.empty() && digit < theirs->below.size();
    subtract(mine->below[digit], both ? theirs->below[digit] : none, first + (digit << shift), shift - kDigitBits,
             left);
  }
}

std::vector<std::uint32_t> NumberSet::without(const NumberSet& other) const {
  std::vector<std::uint32_t> left;
  subtract(root_, other.root_, 0, kRootShift, left);
  return left;
}

}  // namespace netsplit::crdt
