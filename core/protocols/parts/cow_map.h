#pragma once
#include <algorithm>
#include <cassert>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/cow.h"
#include "core/base/hash.h"

namespace netsplit {

/// Values by key, for a disk whose image is taken after every write: a copy takes constant time, and a change logarithmic. It is
/// a treap (Seidel and Aragon, "Randomized search trees", 1996) with the hashes of keys for priorities. Keys are never taken
/// out. It hashes as a std::map with the same items does.
template <class T>
class CowMap {
  struct Node;

 public:
  using Item = std::pair<std::string, T>;

  /// Goes in the order of keys. Valid until the map changes.
  class Iterator {
   public:
    using iterator_category = std::input_iterator_tag;
    using value_type = Item;
    using difference_type = std::ptrdiff_t;
    using pointer = const Item*;
    using reference = const Item&;

    explicit Iterator(const Cow<Node>& root = {}) { descend(&root); }
    reference operator*() const { return *above_.back()->item; }
    Iterator& operator++() {
      const Node* done = above_.back();
      above_.pop_back();
      descend(&done->below[1]);
      return *this;
    }
    bool operator==(const Iterator&) const = default;

   private:
    void descend(const Cow<Node>* at) {
      for (; !at->empty(); at = &(*at)->below[0]) above_.push_back(&**at);
    }
    std::vector<const Node*> above_;
  };
  Iterator begin() const { return Iterator(root_); }
  Iterator end() const { return Iterator(); }
  std::size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }

  /// Null when there is no such key.
  const T* find(std::string_view key) const {
    for (const Cow<Node>* at = &root_; !at->empty();) {
      const int order = key.compare((*at)->item->first);
      if (order == 0) return &(*at)->item->second;
      at = &(*at)->below[order > 0];
    }
    return nullptr;
  }
  /// REQUIRES: there is such a key.
  const T& at(std::string_view key) const {
    assert(find(key));
    return *find(key);
  }
  /// The value to change; a new one where there was none. Not to be changed once the map was copied or asked for its digest.
  T& operator[](const std::string& key) { return write(root_, key); }
  /// A hash of all items, which takes time only for what has changed since the last one.
  std::uint64_t digest() const { return digest_of(root_); }
  bool operator==(const CowMap& o) const {
    return root_.shares_with(o.root_) || (size_ == o.size_ && std::equal(begin(), end(), o.begin()));
  }

 private:
  struct Node {
    Cow<Item> item;
    std::uint64_t priority = 0;
    Cow<Node> below[2];  ///< lesser keys, greater keys
    mutable std::optional<std::uint64_t> digest;
  };

  T& write(Cow<Node>& at, const std::string& key) {
    if (at.empty()) {
      at = Cow<Node>(Node{Cow<Item>(Item{key, T{}}), hash_of(key)});
      ++size_;
    }
    Node& node = at.write();
    node.digest.reset();
    const int order = key.compare(node.item->first);
    if (order == 0) return node.item.write().second;
    Cow<Node>& child = node.below[order > 0];
    T& value = write(child, key);
    if (child->priority > node.priority) {
      Cow<Node>& inner = child.write().below[order < 0];
      std::swap(at, child);
      std::swap(child, inner);
    }
    return value;
  }
  static std::uint64_t digest_of(const Cow<Node>& at) {
    if (at.empty()) return 0;
    if (!at->digest) at->digest = hash_of(*at->item) + digest_of(at->below[0]) + digest_of(at->below[1]);
    return *at->digest;
  }

  Cow<Node> root_;
  std::size_t size_ = 0;
};

}  // namespace netsplit
