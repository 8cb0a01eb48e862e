#pragma once
#include <algorithm>
#include <optional>

#include "core/protocols/tables.h"

// Clocks with error bounds, on an axis that has the true time in its middle. A commit's timestamp drifts to the left, and the
// commit waits until it has left the interval of its server.
namespace netsplit::parts {

struct BoundedClock {
  NodeId node = kNobody;
  Time reading{};
  Duration uncertainty{};
  Duration usual_limit{};              ///< of the uncertainty; it sets the scale
  std::optional<Time> waits_for = {};  ///< the timestamp of a commit that it holds back
};

inline void add_bounded_clock(const World& world, const BoundedClock& clock, facts::Table& table) {
  const Duration error = clock.reading - world.now();
  const Duration left = clock.waits_for ? *clock.waits_for - (clock.reading - clock.uncertainty) : Duration{};
  facts::Table::Text state{"±" + in_milliseconds(clock.uncertainty)};
  if (std::chrono::abs(error) > clock.uncertainty) state = {in_milliseconds(error) + " off", Tone::bad};
  if (left > Duration{}) state = {"waits " + in_milliseconds(left), Tone::waiting};
  std::vector<facts::Table::Bar> bars{{(error - clock.uncertainty).count(), (error + clock.uncertainty).count(),
                                       state.tone == Tone::plain ? Tone::active : state.tone}};
  if (is_off(world.state(clock.node))) state = {"down", Tone::bad}, bars.clear();
  table.rows.push_back({{{world.host(clock.node).name}, state}, bars, clock.node});
  table.room = table.rows.size();
  table.high = std::max({table.high, clock.usual_limit.count() * 5 / 2, us(100).count()});
  table.low = -table.high;
}

/// `commit`: the timestamp of the latest commit, or 0.
inline void mark_true_time(const World& world, Time commit, facts::Table& table) {
  table.marks.push_back({"true time", 0});
  const std::int64_t at = (commit - world.now()).count();
  if (commit != Time{} && at > table.low) table.marks.push_back({"timestamp", at, Tone::waiting});
  table.note = facts::Table::Text{"Each bar is the interval in which a server believes the true time to be."};
}

}  // namespace netsplit::parts
