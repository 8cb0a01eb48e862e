#include "core/protocols/cells/exhibit.h"

#include <fmt/format.h>

#include "core/protocols/cells/router.h"

// Each customer with the workers of its shard, and how many of those it has lost.
namespace netsplit::cells {

void add_exhibits(const ExhibitSource& source, std::vector<Exhibit>& all) {
  constexpr std::size_t kCustomersInRow = 7;
  constexpr std::size_t kMostNamed = 2;
  for (std::size_t i = 0; i < source.world.nodes(); ++i) {
    const auto* router = source.role<Router>(i);
    if (!router || router->shards.empty()) continue;
    const auto customers = static_cast<std::uint32_t>(router->config.customers);
    if (customers > kCustomersInRow * kMostExhibitRows) return;
    Exhibit& exhibit = all.emplace_back();
    exhibit.title = fmt::format("The workers of each of the {} customers", customers);
    for (std::uint32_t customer = 0; customer < customers; ++customer) {
      const Shard& shard = router->shard_of(customer);
      std::string names;
      for (const std::uint32_t worker : shard)
        names += (names.empty() ? "" : " ") + source.name(router->config.workers[worker]);
      if (shard.size() > kMostNamed) names = fmt::format("any of {}", shard.size());
      const Impact own = impact_of({shard}, 1, router->lost);
      if (customer % kCustomersInRow == 0) exhibit.rows.emplace_back();
      exhibit.rows.back().cells.push_back({names, own.all > 0 ? Tone::bad : own.some > 0 ? Tone::waiting : Tone::good});
    }
    exhibit.room = exhibit.rows.size();
    const Impact impact = impact_of(router->shards, customers, router->lost);
    exhibit.note = {fmt::format("Customers who have lost all their workers: {}. Some: {}. None: {}.", impact.all,
                                impact.some, impact.none)};
    return;
  }
}

}  // namespace netsplit::cells
