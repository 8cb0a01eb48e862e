#pragma once
#include <cstdint>
#include <utility>

#include "core/base/hash.h"
#include "core/protocols/parts/btree_page.h"

namespace netsplit::cockroach {

/// Items in the order of their `place()`, in a B+ tree (Comer, "The ubiquitous B-tree", 1979). A copy takes constant time, and a
/// change logarithmic. A thousand ranges don't fit into the processor's caches, and a search here waits for the memory three times
/// where a binary tree does ten times. Pages are freed when they are empty, and never merged (Johnson and Shasha, PODS 1989).
template <class Item>
class BTree {
 public:
  /// Each gives null if there is none. Items are valid until they are replaced or erased.
  const Item* find(const Place& place) const { return size_ > 0 ? find_in(*root_, place) : nullptr; }
  /// An item whose abbreviation is beyond `bound` counts as none, which spares the caller a look at it.
  const Item* first_from(const Place& place, std::uint64_t bound = UINT64_MAX) const {
    const Slot found = size_ > 0 ? first_in(*root_, place) : Slot{};
    return found.abbreviation <= bound ? found.item : nullptr;
  }
  const Item* last_before(const Place& place, std::uint64_t bound = 0) const {
    const Slot found = size_ > 0 ? last_in(*root_, place) : Slot{};
    return found.abbreviation >= bound ? found.item : nullptr;
  }
  const Item* last_up_to(const Place& place) const { return last_before(place.next()); }
  const Item* after(const Item& item) const { return first_from(item.place().next()); }
  std::size_t size() const { return size_; }

  /// Replaces the item in its place, if there is one.
  void put(Item item) {
    if (root_.empty()) root_ = Cow<Page>(Page{});
    const Cow<Item> boxed(std::move(item));
    Cow<Page> right = put_in(root_.write(), boxed->place(), boxed);
    if (right.empty()) return;
    Page top{.leaf = false};
    top.adopt(0, std::move(root_));
    top.adopt(1, std::move(right));
    root_ = Cow<Page>(std::move(top));
  }
  void erase(const Place& place) {
    if (size_ > 0) erase_in(root_.write(), place);
    while (size_ > 0 && !root_->leaf && root_->count == 1) root_ = root_->below[0];
    if (size_ == 0 && !root_.empty() && !root_->leaf) root_ = {};
  }

  /// The sum of the items' hashes. Takes time only for what has changed since the last one.
  std::uint64_t digest() const { return size_ > 0 ? digest_of(*root_) : 0; }
  /// As a std::map with the same items is hashed.
  void hash_into(Hasher& h) const {
    h.add(size_);
    for (const Item* item = first_from({}); item; item = after(*item)) netsplit::hash_into(h, *item);
  }
  bool operator==(const BTree& o) const {
    if (root_.shares_with(o.root_) || size_ != o.size_) return size_ == o.size_;
    for (const Item *a = first_from({}), *b = o.first_from({}); a; a = after(*a), b = o.after(*b))
      if (a != b && !(*a == *b)) return false;
    return true;
  }

 private:
  using Page = BTreePage<Item>;
  using Slot = typename Page::Slot;

  static const Item* find_in(const Page& page, const Place& place) {
    if (!page.leaf) return find_in(*page.below[page.child_of(place)], place);
    const std::size_t slot = page.slot_of(place);
    return page.has(slot, place) ? &*page.items[slot] : nullptr;
  }
  static Slot first_in(const Page& page, const Place& place) {
    std::size_t slot = page.slot_of(place);
    if (page.leaf) return slot < page.count ? page.at(slot) : Slot{};
    for (--slot; slot < page.count; ++slot)
      if (const Slot found = first_in(*page.below[slot], place); found.item) return found;
    return {};
  }
  static Slot last_in(const Page& page, const Place& place) {
    std::size_t slot = page.slot_of(place);
    if (page.leaf) return slot > 0 ? page.at(slot - 1) : Slot{};
    while (slot > 0)
      if (const Slot found = last_in(*page.below[--slot], place); found.item) return found;
    return {};
  }
  /// Gives the upper half of a page that has become full.
  Cow<Page> put_in(Page& page, const Place& place, const Cow<Item>& item) {
    page.digest.reset();
    const std::size_t slot = page.leaf ? page.slot_of(place) : page.child_of(place);
    if (!page.leaf) {
      if (Cow<Page> right = put_in(page.below[slot].write(), place, item); !right.empty())
        page.adopt(slot + 1, std::move(right));
    } else if (page.has(slot, place)) {
      page.items[slot] = item;
    } else {
      page.insert(slot, place.abbreviation, item);
      ++size_;
    }
    return page.count < Page::kWidth ? Cow<Page>() : Cow<Page>(page.split());
  }
  void erase_in(Page& page, const Place& place) {
    page.digest.reset();
    const std::size_t slot = page.leaf ? page.slot_of(place) : page.child_of(place);
    if (!page.leaf) {
      erase_in(page.below[slot].write(), place);
      if (page.below[slot]->count == 0) page.remove(slot);
    } else if (page.has(slot, place)) {
      page.remove(slot);
      --size_;
    }
  }
  static std::uint64_t digest_of(const Page& page) {
    if (page.digest) return *page.digest;
    std::uint64_t sum = 0;
    for (std::size_t i = 0; i < page.count; ++i) sum += page.leaf ? hash_of(*page.items[i]) : digest_of(*page.below[i]);
    return *(page.digest = sum);
  }

  Cow<Page> root_;
  std::size_t size_ = 0;
};

}  // namespace netsplit::cockroach
