#include "core/protocols/parts/service/priorities.h"

#include <algorithm>
#include <cassert>

namespace netsplit::service {
namespace {

/// Each level in turn takes its part of `whole`, while any load is left. The rounding remainder goes to the first with a part.
template <class Part>
void share_by(std::span<PriorityLevel> levels, const Part& part_of, std::int64_t whole) {
  std::int64_t left = 100;
  for (PriorityLevel& level : levels) {
    level.load = whole == 0 ? 0 : std::min(left, part_of(level) * 100 / whole);
    left -= level.load;
  }
  const auto first = std::find_if(levels.begin(), levels.end(), [&](const PriorityLevel& l) { return part_of(l) > 0; });
  (first == levels.end() ? levels.front() : *first).load += left;
}

}  // namespace

void share_load(std::span<PriorityLevel> levels, std::int64_t overprovisioning_factor, std::int64_t panic_threshold) {
  assert(!levels.empty() && overprovisioning_factor >= 100);
  const auto size_of = [](const PriorityLevel& level) { return level.servers; };
  const auto percent = [](const PriorityLevel& level, std::int64_t factor) {
    return level.servers == 0 ? 0 : std::min<std::int64_t>(100, factor * level.healthy / level.servers);
  };
  const auto health_of = [&](const PriorityLevel& level) { return percent(level, overprovisioning_factor); };
  std::int64_t health = 0;
  std::int64_t servers = 0;
  for (const PriorityLevel& level : levels) {
    health = std::min<std::int64_t>(100, health + health_of(level));
    servers += level.servers;
  }
  // While the levels together can take all the load, none panics.
  for (PriorityLevel& level : levels) level.panic = health < 100 && percent(level, 100) < panic_threshold;
  if (std::all_of(levels.begin(), levels.end(), [](const PriorityLevel& level) { return level.panic; }))
    share_by(levels, size_of, servers);
  else
    share_by(levels, health_of, health);
}

std::size_t level_for(std::span<const PriorityLevel> levels, std::uint64_t lot) {
  assert(lot < 100);
  std::size_t at = 0;
  for (auto left = static_cast<std::int64_t>(lot); left >= levels[at].load; ++at) left -= levels[at].load;
  return at;
}

}  // namespace netsplit::service
