#include "core/protocols/cells/table_facts.h"

#include <fmt/format.h>

#include "core/protocols/cells/router.h"

// Each customer with the workers of its shard, and how many of those it has lost.
namespace netsplit::cells {

void read_tables(const World& world, std::vector<facts::Table>& all) {
  constexpr std::size_t kCustomersInRow = 7;
  constexpr std::size_t kMostNamed = 2;
  for (std::size_t i = 0; i < world.nodes(); ++i) {
    const auto* router = present_role<Router>(world, i);
    if (!router || router->shards.empty()) continue;
    const auto customers = static_cast<std::uint32_t>(router->config.customers);
    if (customers > kCustomersInRow * facts::Table::kMostRows) return;
    facts::Table& table = all.emplace_back();
    table.title = fmt::format("The workers of each of the {} customers", customers);
    for (std::uint32_t customer = 0; customer < customers; ++customer) {
      const Shard& shard = router->shard_of(customer);
      std::string names;
      for (const std::uint32_t worker : shard)
        names += (names.empty() ? "" : " ") + world.host(router->config.workers[worker]).name;
      if (shard.size() > kMostNamed) names = fmt::format("any of {}", shard.size());
      const Impact own = impact_of({shard}, 1, router->lost);
      if (customer % kCustomersInRow == 0) table.rows.emplace_back();
      table.rows.back().cells.push_back({names, own.all > 0 ? Tone::bad : own.some > 0 ? Tone::waiting : Tone::good});
    }
    table.room = table.rows.size();
    const Impact impact = impact_of(router->shards, customers, router->lost);
    table.note = facts::Table::Text{fmt::format("Customers who have lost all their workers: {}. Some: {}. None: {}.",
                                                impact.all, impact.some, impact.none)};
    return;
  }
}

}  // namespace netsplit::cells
