#include "web/views/scene/paint/captions.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "core/contracts/facts/stored_value.h"
#include "core/contracts/resource.h"
#include "core/protocols/catalog.h"
#include "core/protocols/facts.h"
#include "core/protocols/mesh_graph.h"
#include "core/text/plain_text.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

/// Finds the pool of a role that is closest to running out.
class FullestPool final : public resource::Reader {
 public:
  void resource(const resource::Reading& reading) override {
    const auto strain = [](const resource::Reading& r) { return std::pair(r.waiting, r.in_use / r.capacity); };
    if (reading.kind == resource::Kind::pool && reading.capacity > 0 && (!found || strain(reading) > strain(*found)))
      found = reading;
  }
  void server(const resource::ServerReading& /*reading*/) override {}
  Time elapsed() const override { return {}; }
  bool is_syncing() const override { return false; }

  std::optional<resource::Reading> found;
};

void add_pool(const World& world, NodeId node, Caption& caption) {
  const RoleEntry* role = find_role(world.host(node).role_name);
  FullestPool pools;
  if (role && role->workflows && role->resources) role->resources(world.role(node), pools);
  // Among many nodes there is room only for a pool that has run dry.
  constexpr std::size_t kMostNodesWithPools = 12;
  if (const auto& pool = pools.found; pool && (pool->waiting > 0 || world.nodes() <= kMostNodesWithPools))
    caption.gauges.push_back({trf("pool {}/{}", std::llround(pool->in_use), std::llround(pool->capacity)),
                              pool->waiting > 0                ? Tone::bad
                              : pool->in_use >= pool->capacity ? Tone::waiting
                                                               : Tone::plain});
}

}  // namespace

void Captions::add_values(const World& world, NodeId node) {
  constexpr std::size_t kLongestKey = 12;
  constexpr std::size_t kLongestValue = 20;
  std::vector<facts::Table::Text>& gauges = captions_[index_of(node)].gauges;
  const auto values = facts_of<facts::StoredValue>(world, node);
  const auto kept = static_cast<std::size_t>(
      std::count_if(values.begin(), values.end(), [](const facts::StoredValue& one) { return !one.is_discarded; }));
  too_many_keys_ = too_many_keys_ || kept >= facts::StoredValue::kMost;
  const bool has_stamps = kept == 1 && !values.front().stamp.empty();
  for (const facts::StoredValue& one : values) {
    if (one.is_discarded && !has_stamps) continue;
    const Tone tone = one.is_discarded ? Tone::waiting : Tone::plain;
    const std::string value = one_line(one.value, kLongestValue);
    gauges.push_back(
        {one.is_discarded ? trf("discarded: {}", value) : one_line(one.key, kLongestKey) + ": " + value, tone});
    if (has_stamps) gauges.push_back({trf("stamp {}", one_line(one.stamp, kLongestValue)), tone});
  }
}

void Captions::follow(const World& world, const Standings& standings) {
  captions_.resize(world.nodes() <= kMostNodes ? world.nodes() : 0);
  editions_.resize(captions_.size());
  bool changed = false;
  for (std::size_t i = 0; i < captions_.size(); ++i) {
    if (std::exchange(editions_[i], standings.edition_of(node_id(i))) == standings.edition_of(node_id(i))) continue;
    changed = true;
    captions_[i].gauges.clear();
    if (is_off(world.state(node_id(i)))) continue;
    const bool shows_values = !too_many_keys_ && captions_.size() <= kMostNodesWithValues;
    if (shows_values) add_values(world, node_id(i));
    if (shows_values && too_many_keys_) {
      editions_.assign(editions_.size(), 0);
      return follow(world, standings);
    }
    add_pool(world, node_id(i), captions_[i]);
  }
  if (!changed) return;
  const MeshReader* mesh = mesh_reader_of(world);
  const std::vector<MeshHost> hosts = mesh ? mesh->hosts(world) : std::vector<MeshHost>(captions_.size());
  any_sidecar_ = false;
  for (std::size_t i = 0; i < captions_.size(); ++i) {
    captions_[i].has_sidecar = hosts[i].has_sidecar;
    captions_[i].ejected = hosts[i].ejected;
    any_sidecar_ = any_sidecar_ || hosts[i].has_sidecar;
  }
}

const Caption& Captions::of(NodeId node) const {
  static const Caption kNone;
  return index_of(node) < captions_.size() ? captions_[index_of(node)] : kNone;
}

}  // namespace netsplit
