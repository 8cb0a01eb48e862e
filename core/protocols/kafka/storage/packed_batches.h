#pragma once
#include <cstdint>
#include <span>
#include <vector>

#include "core/base/append_log.h"
#include "core/protocols/kafka/types.h"

// Batches of one log in a few bytes each. A batch is mostly like the one before it, and its records are those that a producer makes
// next, so only what differs from that guess is written down. Any batches come back exactly: a wrong guess only costs bytes.
// This is how the simulator saves memory. It is not Kafka's compression, and no size in a run depends on it.
namespace netsplit::kafka {

/// Producers go through their keys in turn, so a partition gets the same few again and again, in the same order.
struct KeyCycle {
  AppendLog<std::uint32_t> keys;  ///< ascending
  std::uint32_t records = 0;      ///< how many their producer makes until the same key comes again
  bool operator==(const KeyCycle&) const = default;
};

struct PackedBatches {
  KeyCycle cycle;  ///< as far as it was known before the first of them
  std::vector<std::uint8_t> bytes;
  std::vector<Value> states;
  bool operator==(const PackedBatches&) const = default;
};

/// `cycle` learns from them, for the batches that follow.
PackedBatches pack(std::span<const Stored> batches, KeyCycle& cycle);
AppendLog<Stored> unpack(const PackedBatches& packed);

}  // namespace netsplit::kafka
