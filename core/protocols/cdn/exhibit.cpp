#include "core/protocols/cdn/exhibit.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/protocols/cdn/edge.h"
#include "core/protocols/cdn/origin.h"

// Which version of each object the edges have, beside the origin's.
namespace netsplit::cdn {
namespace {

constexpr std::uint32_t kObjectsExhibited = 4;

/// The first objects. One that was published later than all of them takes the last place.
std::vector<std::uint32_t> exhibited_keys(const Editions& editions) {
  constexpr std::uint32_t kMostSearched = 1000;
  std::vector<std::uint32_t> keys;
  Time latest{};
  for (std::uint32_t key = 0; key < editions.size() && key < kMostSearched; ++key) {
    if (key < kObjectsExhibited)
      keys.push_back(key);
    else if (editions[key].since > latest)
      keys.back() = key;
    latest = std::max(latest, editions[key].since);
  }
  return keys;
}

Exhibit::Text copy_text(const Edge& edge, std::uint32_t key, std::uint32_t current, Time now) {
  const Shelf::Copy* copy = edge.shelf.find(std::uint64_t{current} << 32 | key);
  if (!copy) copy = edge.shelf.find(key);
  if (!copy) return {"no copy"};
  const std::string version = fmt::format("v{}", copy->version);
  if (now - copy->made >= copy->caching.max_age) return {version + " expired", Tone::waiting};
  if (copy->version < current) return {version + " stale", Tone::bad};
  return {version, Tone::good};
}

void add_edge_row(const ExhibitSource& source, NodeId node, const Editions& editions,
                  const std::vector<std::uint32_t>& keys, Exhibit& exhibit) {
  Exhibit::Row& row = exhibit.rows.emplace_back();
  row.node = node;
  row.cells.push_back({source.name(node)});
  const Time now = source.world.clock(node).elapsed(source.world.now());
  for (const std::uint32_t key : keys) {
    if (is_off(source.world.state(node))) return row.cells.push_back({"down", Tone::bad});
    row.cells.push_back(copy_text(*source.role<Edge>(index_of(node)), key, editions[key].version, now));
    if (row.cells.back().tone != Tone::bad) continue;
    row.standing = {"stale", Tone::bad};
    exhibit.note = {fmt::format("{} still serves an old version of object {}.", source.name(node), key), Tone::bad};
  }
}

}  // namespace

void add_exhibits(const ExhibitSource& source, std::vector<Exhibit>& all) {
  NodeId origin = kNobody;
  std::vector<NodeId> edges;
  for (std::size_t i = 0; i < source.world.nodes(); ++i) {
    const auto* edge = source.role<Edge>(i);
    // With variants, a key does not name one copy.
    if (edge && !edge->variants.empty()) return;
    if (edge) edges.push_back(node_id(i));
    if (!source.role<Origin>(i)) continue;
    if (origin != kNobody) return;
    origin = node_id(i);
  }
  if (origin == kNobody || edges.empty() || edges.size() >= kMostExhibitRows) return;
  const Editions& editions = source.role<Origin>(index_of(origin))->editions;
  const std::vector<std::uint32_t> keys = exhibited_keys(editions);
  Exhibit& exhibit = all.emplace_back();
  exhibit.title = "Who has which version";
  exhibit.room = edges.size() + 1;
  exhibit.note = {source.name(origin) + " has the current versions. The others have copies."};
  exhibit.columns.emplace_back();
  exhibit.rows.push_back({{{source.name(origin)}}, {}, origin});
  for (const std::uint32_t key : keys) {
    exhibit.columns.push_back(fmt::format("object {}", key));
    exhibit.rows[0].cells.push_back({fmt::format("v{}", editions[key].version), Tone::active});
  }
  for (const NodeId edge : edges) add_edge_row(source, edge, editions, keys, exhibit);
}

}  // namespace netsplit::cdn
