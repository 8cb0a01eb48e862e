#pragma once
#include <cassert>
#include <cstddef>
#include <utility>
#include <vector>

#include "core/base/cow.h"

namespace netsplit {

/// A vector that is copied in constant time: a trie of which a change copies only the way to its item (path copying: Driscoll,
/// Sarnak, Sleator and Tarjan, "Making data structures persistent", JCSS 1989). For state that is large and goes into a disk
/// image after every small change. Not safe across threads.
template <class T>
class CowVector {
 public:
  std::size_t size() const { return size_; }
  bool empty() const { return size_ == 0; }
  /// REQUIRES: i < size().
  const T& operator[](std::size_t i) const {
    assert(i < size_);
    const Node* node = &*root_;
    for (int shift = shift_; shift > 0; shift -= kBits) node = &*node->below[i >> shift & kMask];
    return node->items[i & kMask];
  }
  /// The item to change. Valid until the vector grows or is copied. REQUIRES: i < size().
  T& write(std::size_t i) {
    assert(i < size_);
    return leaf_of(i).items[i & kMask];
  }
  void push_back(T item) {
    if (root_.empty()) root_ = Cow(Node{});
    if (size_ >> shift_ > kMask) {
      root_ = Cow(Node{.below = {root_}});
      shift_ += kBits;
    }
    leaf_of(size_++).items.push_back(std::move(item));
  }
  /// In order.
  template <class Visit>
  void for_each(Visit visit) const {
    if (!root_.empty()) for_each_below(*root_, visit);
  }

 private:
  static constexpr int kBits = 5;
  static constexpr std::size_t kMask = (1u << kBits) - 1;
  struct Node {
    std::vector<Cow<Node>> below;
    std::vector<T> items;  ///< of a leaf
  };

  template <class Visit>
  static void for_each_below(const Node& node, Visit& visit) {
    for (const T& item : node.items) visit(item);
    for (const Cow<Node>& below : node.below) for_each_below(*below, visit);
  }
  Node& leaf_of(std::size_t i) {
    Node* node = &root_.write();
    for (int shift = shift_; shift > 0; shift -= kBits) {
      const std::size_t digit = i >> shift & kMask;
      if (digit == node->below.size()) node->below.emplace_back(Node{});
      node = &node->below[digit].write();
    }
    return *node;
  }

  Cow<Node> root_;
  std::size_t size_ = 0;
  int shift_ = 0;  ///< of an index, to its digit in the root
};

}  // namespace netsplit
