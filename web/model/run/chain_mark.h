#pragma once
#include <cstdint>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/sim/world.h"

namespace netsplit {

/// What the picture of the system shows of the explanation of one period of trouble.
struct ChainMark {
  /// A few words at a node, or at the link from it to `peer`.
  struct Tag {
    enum class Is : std::uint8_t {
      cause,
      suspect,  ///< No replay has proved it, or the measurements end there.
      then,     ///< A resource that is full because of the cause.
    };
    Is is = Is::cause;
    NodeId node = kNobody;
    NodeId peer = kNobody;
    std::string text;  ///< "Cause: out of CPU"
    bool operator==(const Tag&) const = default;
  };

  Time from{};
  Time to{};                                     ///< kForever if the trouble goes on.
  std::vector<std::pair<NodeId, NodeId>> calls;  ///< From the users to the cause.
  std::vector<Tag> tags;                         ///< The first is the end of the chain. Never empty.
  std::vector<NodeId> alike;                     ///< Other servers for which the first tag holds too.

  /// The tags as shown at this moment. Outside the period the first says when it held, since the node may be well now.
  std::vector<Tag> tags_at(Time now) const;
  /// The mark in sentences, for the text view.
  std::string in_words(const World& world) const;
};

/// The mark whose period includes this moment, or else the nearest one. Null if there is none.
const ChainMark* mark_near(std::span<const ChainMark> marks, Time at);

}  // namespace netsplit
