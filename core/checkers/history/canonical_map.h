#pragma once
#include <algorithm>
#include <bit>
#include <cassert>
#include <cstdint>
#include <utility>
#include <vector>

#include "core/checkers/history/flat_table.h"

namespace netsplit::checkers {

/// Maps from places to values, many of which differ in little: those with the same content have the same number, so that a
/// search compares large states at once, and a change costs a few words. They are binary trees whose nodes exist once.
class CanonicalMap {
 public:
  using Root = std::uint32_t;
  static constexpr Root kEmpty = 0;  ///< 0 in all places

  /// Of maps with this many places.
  explicit CanonicalMap(std::size_t places = 1) : levels_(std::bit_width(places > 1 ? places - 1 : std::size_t{1})) {}

  std::uint32_t at(Root root, std::uint32_t place) const {
    for (int level = levels_; level-- > 0;) root = (place >> level & 1) ? nodes_[root].second : nodes_[root].first;
    return root;
  }
  /// The first place where two maps differ. REQUIRES: they do.
  std::uint32_t first_difference(Root a, Root b) const {
    assert(a != b);
    std::uint32_t place = 0;
    for (int level = levels_; level-- > 0;) {
      const bool high = nodes_[a].first == nodes_[b].first;
      place = place << 1 | (high ? 1u : 0u);
      a = high ? nodes_[a].second : nodes_[a].first;
      b = high ? nodes_[b].second : nodes_[b].first;
    }
    return place;
  }
  /// The same map with another value in one place.
  Root with(Root root, std::uint32_t place, std::uint32_t value) { return with(root, place, value, levels_); }
  std::size_t bytes() const { return nodes_.capacity() * sizeof(nodes_[0]) + index_.capacity() * sizeof(Root); }

 private:
  Root with(Root root, std::uint32_t place, std::uint32_t value, int level) {
    if (level == 0) return value;
    auto [low, high] = nodes_[root];
    std::uint32_t& side = (place >> (level - 1) & 1) ? high : low;
    side = with(side, place, value, level - 1);
    return node(low, high);
  }
  Root node(std::uint32_t low, std::uint32_t high) {
    if (low == 0 && high == 0) return kEmpty;
    if (nodes_.size() * 2 > index_.size()) grow();
    Root& known = slot_of(low, high);
    if (known != 0) return known;
    known = static_cast<Root>(nodes_.size());
    nodes_.emplace_back(low, high);
    return known;
  }
  /// Where the node stands in the index, or would.
  Root& slot_of(std::uint32_t low, std::uint32_t high) {
    const std::size_t mask = index_.size() - 1;
    std::size_t i = scatter(std::uint64_t{low} << 32 | high) & mask;
    while (index_[i] != 0 && nodes_[index_[i]] != std::pair(low, high)) i = (i + 1) & mask;
    return index_[i];
  }
  void grow() {
    index_.assign(std::max<std::size_t>(index_.size() * 2, 16), 0);
    for (Root n = 1; n < nodes_.size(); ++n) slot_of(nodes_[n].first, nodes_[n].second) = n;
  }

  int levels_;
  std::vector<std::pair<std::uint32_t, std::uint32_t>> nodes_{{0, 0}};
  std::vector<Root> index_;  ///< open addressing, by content; 0: free
};

}  // namespace netsplit::checkers
