#include "core/protocols/aurora/table_facts.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "core/protocols/aurora/instance.h"
#include "core/protocols/aurora/storage.h"

// How far each copy has the log, by zone, and up to where a write quorum has made it durable.
namespace netsplit::aurora {
namespace {

constexpr std::int64_t kLeastRecordsOnAxis = 32;
constexpr std::int64_t kMostRecordsOnAxis = 256;

/// The newest that any node knows of the volume. No single one knows it all through crashes and repairs.
struct VolumeView {
  const Instance* instance = nullptr;
  const Membership* membership = nullptr;
  const Volume* volume = nullptr;
  Lsn durable = 0;
  Lsn last = 0;

  void learn(const Membership& members, const Volume& terms, Lsn vdl, Lsn end) {
    if (!membership || members.epoch > membership->epoch) membership = &members;
    if (!volume || terms.epoch > volume->epoch) volume = &terms;
    durable = std::max(durable, vdl);
    last = std::max(last, end);
  }
  /// The LSN without the millions that recoveries have annulled.
  std::int64_t position(Lsn lsn) const {
    Lsn annulled = 0;
    for (const Truncation& t : volume->truncated) annulled += std::clamp(lsn, t.after, t.through) - t.after;
    return as_number(lsn - std::min(lsn, annulled));
  }
};

/// The highest LSN that so many disks have, whether they are up or not.
Lsn end_on_disks(const World& world, std::size_t count) {
  std::multiset<Lsn> highest;
  for (std::size_t i = 0; i < world.nodes(); ++i) {
    if (const auto* storage = present_role<Storage>(world, i)) highest.insert(storage->disk.chain.end());
    if (highest.size() > count) highest.erase(highest.begin());
  }
  return highest.empty() ? 0 : *highest.begin();
}

facts::Table::Row row_of_copy(const World& world, const VolumeView& view, NodeId node) {
  const auto* storage = present_role<Storage>(world, index_of(node));
  const Lsn end = storage ? storage->disk.chain.end() : 0;
  facts::Table::Text state{"LSN " + std::to_string(end), end < view.durable ? Tone::waiting : Tone::plain};
  if (storage && storage->copying_for != 0) state = {"repairing", Tone::active};
  if (is_off(world.state(node))) state = {"down", Tone::bad};
  const std::string& zone = world.host(node).zone;
  return {{{zone.size() == 1 ? "zone " + zone : zone}, {world.host(node).name}, state},
          {{0, view.position(end), state.tone == Tone::plain ? Tone::good : state.tone}},
          node};
}

}  // namespace

void read_tables(const World& world, std::vector<facts::Table>& all) {
  VolumeView view;
  bool recovering = false;
  for (std::size_t i = 0; i < world.nodes(); ++i) {
    if (const auto* storage = present_role<Storage>(world, i))
      view.learn(*storage->disk.membership, *storage->disk.volume, storage->vdl, storage->disk.chain.end());
    const auto* instance = present_role<Instance>(world, i);
    if (!instance) continue;
    if (view.instance && view.instance->config.storage != instance->config.storage) return;
    view.instance = instance;
    recovering = recovering || instance->stage == Instance::Stage::truncating;
    view.learn(instance->membership, *instance->writing.volume, instance->writing.vdl, instance->writing.tail.end());
  }
  if (!view.instance) return;
  const InstanceConfig& config = view.instance->config;
  // Recovery chooses its VDL from a read quorum, before a write quorum has it.
  if (recovering) view.durable = std::min(view.durable, end_on_disks(world, config.to_write()));
  const std::vector<NodeId> copies = view.membership->copies.empty() ? config.storage : view.membership->nodes();
  if (copies.size() > facts::Table::kMostRows) return;
  facts::Table& table = all.emplace_back();
  std::size_t usable = 0;
  for (const NodeId node : copies) {
    facts::Table::Row row = row_of_copy(world, view, node);
    usable += row.bars[0].tone == Tone::good || row.bars[0].tone == Tone::waiting ? 1u : 0u;
    const auto in_later_zone = [&](const facts::Table::Row& other) { return other.cells[0].text > row.cells[0].text; };
    const auto place = std::find_if(table.rows.begin(), table.rows.end(), in_later_zone);
    table.rows.insert(place, std::move(row));
  }
  table.title = fmt::format("The log: {} of {} copies up", usable, copies.size());
  table.room = copies.size();
  // The axis doubles until it is long enough to show a lag, and then moves along.
  const std::int64_t last = view.position(view.last);
  std::int64_t length = kLeastRecordsOnAxis;
  while (length < kMostRecordsOnAxis && length <= last) length *= 2;
  table.high = std::max(length, last + 1);
  table.low = table.high - length;
  table.marks.push_back({fmt::format("durable up to {}", view.durable), view.position(view.durable)});
  table.note =
      facts::Table::Text{fmt::format("A write is durable once {} copies have confirmed it.", config.to_write())};
  if (usable < config.to_write())
    table.note =
        facts::Table::Text{fmt::format("Writes have to wait: they need {} copies.", config.to_write()), Tone::bad};
}

}  // namespace netsplit::aurora
