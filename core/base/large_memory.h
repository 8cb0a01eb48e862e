#pragma once
#include <cstddef>
#include <memory>
#include <vector>

namespace netsplit {

/// Memory for what may grow to many megabytes and is read in no order. From this size on it lies in pages as large, where
/// the system has them: each look at another small page costs as much as two at the memory itself, and each first touch of
/// one a visit to the system, where threads wait for one another.
inline constexpr std::size_t kLargePage = std::size_t{2} << 20;

struct FreeLargeMemory {
  std::size_t bytes = 0;  ///< as many as were asked for
  void operator()(void* memory) const;
};
using LargeMemory = std::unique_ptr<void, FreeLargeMemory>;

/// Not cleared.
LargeMemory allocate_large(std::size_t bytes);

template <class T>
struct LargeAllocator {
  using value_type = T;
  LargeAllocator() = default;
  template <class U>
  explicit LargeAllocator(const LargeAllocator<U>&) {}
  T* allocate(std::size_t n) { return static_cast<T*>(allocate_large(n * sizeof(T)).release()); }
  void deallocate(T* memory, std::size_t n) { FreeLargeMemory{n * sizeof(T)}(memory); }
  bool operator==(const LargeAllocator&) const = default;
};
/// A vector that lies in such memory once it is large.
template <class T>
using LargeVector = std::vector<T, LargeAllocator<T>>;

}  // namespace netsplit
