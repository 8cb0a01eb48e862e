#pragma once

#include "core/link/link.h"
#include "core/sim/world.h"
#include "web/model/run/notifier.h"

namespace netsplit {

/// The replay of a link: first to `link.reached`, where it is verified, and from there to the moment that the link shows.
struct Replay {
  Link link;
  Notice arrived;         ///< Shown at the end when there is nothing else to say; may be empty.
  bool replayed = false;  ///< The end was reached, and its notice was shown.
};

/// The notice for a replay that has reached its end as `world`. Its title is empty when there is nothing to say.
Notice replay_notice(const Replay& replay, const WorldSpec& spec, const World& world);

}  // namespace netsplit
