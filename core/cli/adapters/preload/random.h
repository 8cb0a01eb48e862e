#pragma once
#include <sys/types.h>

#include <cstddef>
#include <cstdint>

namespace netsplit::preload {

/// SplitMix64 (Steele, Lea and Flood, 2014).
struct RandomStream {
  std::uint64_t state = 0;

  std::uint64_t next() {
    std::uint64_t bits = state += 0x9e3779b97f4a7c15;
    bits = (bits ^ (bits >> 30)) * 0xbf58476d1ce4e5b9;
    bits = (bits ^ (bits >> 27)) * 0x94d049bb133111eb;
    return bits ^ (bits >> 31);
  }

  ssize_t fill(void* buffer, std::size_t size) {
    for (std::size_t i = 0; i < size; ++i) static_cast<std::uint8_t*>(buffer)[i] = static_cast<std::uint8_t>(next());
    return static_cast<ssize_t>(size);
  }
};

}  // namespace netsplit::preload
