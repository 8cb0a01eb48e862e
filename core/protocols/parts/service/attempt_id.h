#pragma once
#include <cstdint>

namespace netsplit::service {

inline constexpr std::uint32_t kSlotBits = 24;

/// What a caller calls an attempt: by its link to a dependency, its place among the calls of that, and a serial.
constexpr std::uint64_t attempt_id(std::uint32_t link, std::uint32_t slot, std::uint32_t serial) {
  return std::uint64_t{link} << 56 | std::uint64_t{slot} << 32 | serial;
}
constexpr std::uint32_t slot_of_attempt(std::uint64_t id) {
  return static_cast<std::uint32_t>(id >> 32) & ((1u << kSlotBits) - 1);
}

}  // namespace netsplit::service
