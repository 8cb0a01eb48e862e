#include "core/protocols/cdn/table_facts.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/protocols/cdn/edge.h"
#include "core/protocols/cdn/origin.h"

// Which version of each object the edges have, beside the origin's.
namespace netsplit::cdn {
namespace {

constexpr std::uint32_t kObjectsShown = 4;

/// The first objects. One that was published later than all of them takes the last place.
std::vector<std::uint32_t> shown_keys(const Editions& editions) {
  constexpr std::uint32_t kMostSearched = 1000;
  std::vector<std::uint32_t> keys;
  Time latest{};
  for (std::uint32_t key = 0; key < editions.size() && key < kMostSearched; ++key) {
    if (key < kObjectsShown)
      keys.push_back(key);
    else if (editions[key].since > latest)
      keys.back() = key;
    latest = std::max(latest, editions[key].since);
  }
  return keys;
}

facts::Table::Text copy_text(const Edge& edge, std::uint32_t key, std::uint32_t current, Time now) {
  const Shelf::Copy* copy = edge.shelf.find(std::uint64_t{current} << 32 | key);
  if (!copy) copy = edge.shelf.find(key);
  if (!copy) return {"no copy"};
  const std::string version = fmt::format("v{}", copy->version);
  if (now - copy->made >= copy->caching.max_age) return {version + " expired", Tone::waiting};
  if (copy->version < current) return {version + " stale", Tone::bad};
  return {version, Tone::good};
}

void add_edge_row(const World& world, NodeId node, const Editions& editions, const std::vector<std::uint32_t>& keys,
                  facts::Table& table) {
  facts::Table::Row& row = table.rows.emplace_back();
  row.node = node;
  row.cells.push_back({world.host(node).name});
  const Time now = world.clock(node).elapsed(world.now());
  for (const std::uint32_t key : keys) {
    if (is_off(world.state(node))) return row.cells.push_back({"down", Tone::bad});
    row.cells.push_back(copy_text(*present_role<Edge>(world, index_of(node)), key, editions[key].version, now));
    if (row.cells.back().tone != Tone::bad) continue;
    table.note = facts::Table::Text{
        fmt::format("{} still serves an old version of object {}.", world.host(node).name, key), Tone::bad};
  }
}

}  // namespace

void read_tables(const World& world, std::vector<facts::Table>& all) {
  NodeId origin = kNobody;
  std::vector<NodeId> edges;
  for (std::size_t i = 0; i < world.nodes(); ++i) {
    const auto* edge = present_role<Edge>(world, i);
    // With variants, a key does not name one copy.
    if (edge && !edge->variants.empty()) return;
    if (edge) edges.push_back(node_id(i));
    if (!present_role<Origin>(world, i)) continue;
    if (origin != kNobody) return;
    origin = node_id(i);
  }
  if (origin == kNobody || edges.empty() || edges.size() >= facts::Table::kMostRows) return;
  const Editions& editions = present_role<Origin>(world, index_of(origin))->editions;
  const std::vector<std::uint32_t> keys = shown_keys(editions);
  facts::Table& table = all.emplace_back();
  table.title = "Who has which version";
  table.room = edges.size() + 1;
  table.note = facts::Table::Text{world.host(origin).name + " has the current versions. The others have copies."};
  table.columns.emplace_back();
  table.rows.push_back({{{world.host(origin).name}}, {}, origin});
  for (const std::uint32_t key : keys) {
    table.columns.push_back(fmt::format("object {}", key));
    table.rows[0].cells.push_back({fmt::format("v{}", editions[key].version), Tone::active});
  }
  for (const NodeId edge : edges) add_edge_row(world, edge, editions, keys, table);
}

}  // namespace netsplit::cdn
