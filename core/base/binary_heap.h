#pragma once
#include <cassert>
#include <cstddef>
#include <vector>

#include "core/base/prefetch.h"

// A binary heap of small items with the earliest in front. Items come to lie where libstdc++'s push_heap and pop_heap put them, with
// any library. `later(a, b)` is a strict order.
namespace netsplit {

template <class T, class Later>
void rise_in_heap(std::vector<T>& heap, std::size_t hole, T item, Later later) {
  for (; hole > 0 && later(heap[(hole - 1) / 2], item); hole = (hole - 1) / 2) heap[hole] = heap[(hole - 1) / 2];
  heap[hole] = item;
}

template <class T, class Later>
void add_to_heap(std::vector<T>& heap, const T& item, Later later) {
  heap.push_back(item);
  rise_in_heap(heap, heap.size() - 1, heap.back(), later);
}

/// The hole sinks to the bottom, and the last item rises from there (Knuth, "The Art of Computer Programming", vol. 3, exercise
/// 5.2.3-18). Which child comes up can't be foreseen, so it is computed, where std::pop_heap branches. REQUIRES: there is one.
template <class T, class Later>
void drop_front_of_heap(std::vector<T>& heap, Later later) {
  assert(!heap.empty());
  const std::size_t size = heap.size() - 1;
  std::size_t hole = 0;
  for (std::size_t right = 2; right < size; right = 2 * hole + 2) {
    // The eight items two levels further down.
    if (const std::size_t below = 4 * right - 1; below + 7 < size) {
      prefetch(&heap[below]);
      prefetch(&heap[below + 2]);
      prefetch(&heap[below + 5]);
      prefetch(&heap[below + 7]);
    }
    const std::size_t child = right - static_cast<std::size_t>(later(heap[right], heap[right - 1]));
    heap[hole] = heap[child];
    hole = child;
  }
  if (const std::size_t left = 2 * hole + 1; left < size) {
    heap[hole] = heap[left];
    hole = left;
  }
  rise_in_heap(heap, hole, heap.back(), later);
  heap.pop_back();
}

}  // namespace netsplit
