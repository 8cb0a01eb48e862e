#pragma once
#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/cow.h"
#include "core/base/prefetch_all.h"
#include "core/protocols/parts/btree_key.h"

namespace netsplit::cockroach {

/// A page of a BTree. In an inner page, an item only says where the page below it begins, and the first one says nothing.
template <class Item>
struct BTreePage {
  static constexpr std::size_t kWidth = 32;
  struct Slot {
    const Item* item = nullptr;
    std::uint64_t abbreviation = 0;
  };

  bool leaf = true;
  std::size_t count = 0;
  mutable std::optional<std::uint64_t> digest = {};
  std::vector<Cow<BTreePage>> below = std::vector<Cow<BTreePage>>(leaf ? 0 : kWidth);
  std::array<std::uint64_t, kWidth> abbreviations = {};
  std::array<Cow<Item>, kWidth> items = {};

  /// The first slot that does not lie before that place.
  std::size_t slot_of(const Place& place) const {
    prefetch_all(abbreviations);
    if (leaf) prefetch_all(items);
    for (std::size_t i = 0; i < below.size(); i += 8) prefetch(&below[i]);
    const std::size_t first = leaf ? 0 : 1;
    std::size_t slot = first;
    for (std::size_t i = first; i < count; ++i) slot += abbreviations[i] < place.abbreviation ? 1 : 0;
    // Among the versions of a key, and among long keys that begin alike.
    std::size_t end = slot;
    while (end < count && abbreviations[end] == place.abbreviation) ++end;
    const auto before = [&](const Cow<Item>& item) { return item->place() < place; };
    return static_cast<std::size_t>(std::partition_point(items.data() + slot, items.data() + end, before) -
                                    items.data());
  }
  /// Of an inner page: the slot below which that place lies.
  std::size_t child_of(const Place& place) const { return slot_of(place.next()) - 1; }
  /// REQUIRES: `slot` is slot_of(place).
  bool has(std::size_t slot, const Place& place) const {
    return slot < count && abbreviations[slot] == place.abbreviation && !(place < items[slot]->place());
  }
  Slot at(std::size_t slot) const { return {&*items[slot], abbreviations[slot]}; }

  /// Both REQUIRE that it is not full.
  void insert(std::size_t slot, std::uint64_t abbreviation, Cow<Item> item) {
    for (std::size_t i = count++; i > slot; --i) take(i, *this, i - 1);
    abbreviations[slot] = abbreviation;
    items[slot] = std::move(item);
  }
  void adopt(std::size_t slot, Cow<BTreePage> child) {
    insert(slot, child->abbreviations[0], child->items[0]);
    below[slot] = std::move(child);
  }
  void remove(std::size_t slot) {
    items[slot] = {};
    if (!leaf) below[slot] = {};
    for (--count; slot < count; ++slot) take(slot, *this, slot + 1);
  }
  /// Takes out the upper half.
  BTreePage split() {
    BTreePage right{.leaf = leaf, .count = count / 2};
    count -= right.count;
    for (std::size_t i = 0; i < right.count; ++i) right.take(i, *this, count + i);
    return right;
  }
  void take(std::size_t slot, BTreePage& from, std::size_t its) {
    abbreviations[slot] = from.abbreviations[its];
    items[slot] = std::move(from.items[its]);
    if (!leaf) below[slot] = std::move(from.below[its]);
  }
};

}  // namespace netsplit::cockroach
