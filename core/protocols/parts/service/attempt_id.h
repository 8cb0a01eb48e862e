#pragma once
#include <cstdint>

namespace netsplit::service {

inline constexpr std::uint32_t kSlotBits = 24;

/// The id of an attempt: the caller's link (one for each dependency), the call's slot, and a serial number.
constexpr std::uint64_t attempt_id(std::uint32_t link, std::uint32_t slot, std::uint32_t serial) {
  return std::uint64_t{link} << 56 | std::uint64_t{slot} << 32 | serial;
}
constexpr std::uint32_t slot_of_attempt(std::uint64_t id) {
  return static_cast<std::uint32_t>(id >> 32) & ((1u << kSlotBits) - 1);
}

}  // namespace netsplit::service
