#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "core/protocols/kafka/metadata.h"

// Who of a group reads which partition.
namespace netsplit::kafka {

using MemberId = std::uint64_t;  ///< drawn at each start, as Kafka's UUIDs are

enum class Assignor : std::uint8_t {
  range,        ///< each topic by itself in consecutive parts, the first members getting what is left over
  round_robin,  ///< all partitions in turn
  sticky,       ///< as even as can be, and then as little change as can be (KIP-54)
  cooperative,  ///< the same, but nobody is given what another still has (KIP-429)
};

struct Subscription {
  MemberId member = 0;
  std::string instance;
  std::vector<std::string> topics;
  Partitions had;    ///< its last assignment
  Partitions owned;  ///< what of it it has not given up
  Epoch generation = kNone;
  bool operator==(const Subscription&) const = default;
};

/// The partitions of each member, sorted; in the order of `members`. Topics that the image doesn't have are left out.
std::vector<Partitions> assign(Assignor assignor, const std::vector<Subscription>& members, const Image& image);

}  // namespace netsplit::kafka
