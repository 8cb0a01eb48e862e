#include "core/protocols/clocks/table_facts.h"

#include "core/protocols/clocks/time_store.h"
#include "core/protocols/parts/clocks/clock_table.h"

namespace netsplit::clocks {

void read_stored_values(const World& world, NodeId node, std::vector<facts::StoredValue>& out) {
  const auto* store = world.role(node).as<TimeStore>();
  if (!store) return;
  const OrderBy order = store->config.order_by;
  const auto stamp_of = [&](const Write& write) {
    return is_decided_by_stamp(order) ? short_text_of(write.stamp, order, world.host(write.stamp.replica).name) : "";
  };
  for (const auto& [key, kept] : store->disk.values) {
    if (out.size() == facts::StoredValue::kMost) return;
    bool found = false;
    const std::string value = store->value_of(key, &found);
    out.push_back({key, found ? value : "erased", kept.size() == 1 ? stamp_of(kept.front()) : ""});
  }
  if (const std::optional<Write>& lost = store->discarded.value)
    out.push_back({lost->key, lost->erases ? "erased" : lost->value, stamp_of(*lost), true});
}

/// The clocks of the replicas that order writes by TrueTime, and the write that waits.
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
