#pragma once
#include "web/views/diagram/node_marks.h"

namespace netsplit::diagram {

/// A request that is older says nothing about the present.
inline constexpr Duration kLongAgo = ms(3000);

/// No author has chosen the picture, or what it says of its clients.
inline bool is_default(const Subject& subject) {
  return subject.picture.diagrams && subject.picture.diagrams->has_companions;
}

/// As `look_of`. In a default picture, the status tells how the node's latest requests are faring.
NodeLook user_look(const Moment& moment, const Subject& subject, NodeId node);

}  // namespace netsplit::diagram
