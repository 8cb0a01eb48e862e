#pragma once
#include <utility>

#include "core/timeline/timeline.h"
#include "web/model/diagram/timeline_content.h"
#include "web/views/spacetime/event_density.h"
#include "web/views/spacetime/message_reach.h"

namespace netsplit {

/// Fills the content's arrows and events with the records of the stretch [from, to]. `reach` finds the messages that were on their way
/// all through it, so the cost is that of what is found. With more than `most`, it leaves both empty and returns false.
bool gather_marks(const Timeline& timeline, const MessageReach& reach, Time from, Time to, std::size_t most,
                  diagram::timeline::Content& content);

/// The table's bins in the stretch, of the nodes [first, second).
diagram::timeline::Density density_in(const EventDensity::Table& table, Time from, Time to,
                                      std::pair<std::size_t, std::size_t> nodes);

}  // namespace netsplit
