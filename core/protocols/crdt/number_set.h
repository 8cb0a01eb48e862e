#pragma once
#include <cstdint>
#include <vector>

#include "core/base/cow.h"

namespace netsplit::crdt {

/// A set of numbers that only grows, and is copied in constant time. It is a Merkle tree, so two sets are compared in a time
/// that depends on how much they differ. (Two ranges that differ pass for equal once in 2^64 times.)
class NumberSet {
 public:
  /// REQUIRES: it is not there yet.
  void insert(std::uint32_t number);
  /// Those of its numbers that the other one lacks, in order.
  std::vector<std::uint32_t> without(const NumberSet& other) const;

 private:
  struct Range {
    std::uint64_t digest = 0;  ///< of a leaf: a bit for each of its numbers
    std::vector<Cow<Range>> below;
  };
  static void subtract(const Cow<Range>& mine, const Cow<Range>& theirs, std::uint32_t first, int shift,
                       std::vector<std::uint32_t>& left);

  Cow<Range> root_;
};

}  // namespace netsplit::crdt
