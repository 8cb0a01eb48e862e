#include "core/protocols/clocks/table_facts.h"

#include "core/protocols/clocks/time_store.h"
#include "core/protocols/parts/clocks/clock_table.h"

// The clocks of the replicas that order writes by TrueTime, and the write that waits.
namespace netsplit::clocks {

void read_tables(const World& world, std::vector<facts::Table>& all) {
  facts::Table table{"TrueTime"};
  Time commit{};
  std::size_t replicas = 0;
  for (std::size_t i = 0; i < world.nodes(); ++i) {
    const auto* store = present_role<TimeStore>(world, i);
    if (!store || store->config.order_by != OrderBy::truetime) continue;
    ++replicas;
    if (!store->keeper.knows()) continue;
    const TimekeeperConfig& config = store->config.time;
    const TimeSample& sample = *store->keeper.used;
    const Time elapsed = world.clock(node_id(i)).elapsed(world.now());
    const bool frozen = config.mutation == TimekeeperConfig::Mutation::frozen_uncertainty;
    parts::BoundedClock clock{node_id(i), elapsed + sample.ahead,
                              uncertainty_of(sample, frozen ? sample.asked : elapsed, config.drift_ppm),
                              uncertainty_of(sample, sample.asked + config.poll, config.drift_ppm)};
    if (store->waiting) clock.waits_for = store->waiting->write.stamp.time.wall;
    commit = std::max({commit, store->disk.last_stamp, clock.waits_for.value_or(Time{})});
    parts::add_bounded_clock(world, clock, table);
  }
  if (replicas == 0 || replicas > facts::Table::kMostRows) return;
  table.room = replicas;
  parts::mark_true_time(world, commit, table);
  all.push_back(std::move(table));
}

}  // namespace netsplit::clocks
