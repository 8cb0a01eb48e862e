#pragma once
#include "core/protocols/kafka/metadata.h"

// How the controller picks a partition's leader (Kafka: PartitionChangeBuilder; KIP-966).
namespace netsplit::kafka {

enum class Election : std::uint8_t { online, preferred, unclean };

struct Elected {
  PartitionState state;
  bool unclean = false;  ///< the new leader may lack committed records
};

/// What becomes of a partition that `was` so when somebody `wants` it otherwise: with another ISR or ELR, or a reassignment.
/// Leaders come from the ISR, then the ELR; with neither, the last known leader; and anybody if that is allowed.
/// The state is `was` if nothing changes.
Elected change_partition(const Image& image, const PartitionState& was, PartitionState wants, Election election);

}  // namespace netsplit::kafka
