#include "core/protocols/aurora/exhibit.h"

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
Lsn end_on_disks(const ExhibitSource& source, std::size_t count) {
  std::multiset<Lsn> highest;
  for (std::size_t i = 0; i < source.world.nodes(); ++i) {
    if (const auto* storage = source.role<Storage>(i)) highest.insert(storage->disk.chain.end());
    if (highest.size() > count) highest.erase(highest.begin());
  }
  return highest.empty() ? 0 : *highest.begin();
}

Exhibit::Row row_of_copy(const ExhibitSource& source, const VolumeView& view, NodeId node) {
  const auto* storage = source.role<Storage>(index_of(node));
  const Lsn end = storage ? storage->disk.chain.end() : 0;
  Exhibit::Text state{"LSN " + std::to_string(end), end < view.durable ? Tone::waiting : Tone::plain};
  if (storage && storage->copying_for != 0) state = {"repairing", Tone::active};
  if (is_off(source.world.state(node))) state = {"down", Tone::bad};
  const std::string& zone = source.world.host(node).zone;
  return {{{zone.size() == 1 ? "zone " + zone : zone}, {source.name(node)}, state},
          Exhibit::Bar{0, view.position(end), state.tone == Tone::plain ? Tone::good : state.tone},
          node};
}

}  // namespace

void add_exhibits(const ExhibitSource& source, std::vector<Exhibit>& all) {
  VolumeView view;
  bool recovering = false;
  for (std::size_t i = 0; i < source.world.nodes(); ++i) {
    if (const auto* storage = source.role<Storage>(i))
      view.learn(*storage->disk.membership, *storage->disk.volume, storage->vdl, storage->disk.chain.end());
    const auto* instance = source.role<Instance>(i);
    if (!instance) continue;
    if (view.instance && view.instance->config.storage != instance->config.storage) return;
    view.instance = instance;
    recovering = recovering || instance->stage == Instance::Stage::truncating;
    view.learn(instance->membership, *instance->writing.volume, instance->writing.vdl, instance->writing.tail.end());
  }
  if (!view.instance) return;
  const InstanceConfig& config = view.instance->config;
  // Recovery chooses its VDL from a read quorum, before a write quorum has it.
  if (recovering) view.durable = std::min(view.durable, end_on_disks(source, config.to_write()));
  const std::vector<NodeId> copies = view.membership->copies.empty() ? config.storage : view.membership->nodes();
  if (copies.size() > kMostExhibitRows) return;
  Exhibit& exhibit = all.emplace_back();
  std::size_t usable = 0;
  for (const NodeId node : copies) {
    Exhibit::Row row = row_of_copy(source, view, node);
    usable += row.bar->tone == Tone::good || row.bar->tone == Tone::waiting ? 1u : 0u;
    const auto in_later_zone = [&](const Exhibit::Row& other) { return other.cells[0].text > row.cells[0].text; };
    const auto place = std::find_if(exhibit.rows.begin(), exhibit.rows.end(), in_later_zone);
    exhibit.rows.insert(place, std::move(row));
  }
  exhibit.title = fmt::format("The log: {} of {} copies up", usable, copies.size());
  exhibit.room = copies.size();
  // The axis doubles until it is long enough to show a lag, and then moves along.
  const std::int64_t last = view.position(view.last);
  std::int64_t length = kLeastRecordsOnAxis;
  while (length < kMostRecordsOnAxis && length <= last) length *= 2;
  exhibit.high = std::max(length, last + 1);
  exhibit.low = exhibit.high - length;
  exhibit.marks.push_back({fmt::format("durable up to {}", view.durable), view.position(view.durable)});
  exhibit.note = {fmt::format("A write is durable once {} copies have confirmed it.", config.to_write())};
  if (usable < config.to_write())
    exhibit.note = {fmt::format("Writes have to wait: they need {} copies.", config.to_write()), Tone::bad};
}

}  // namespace netsplit::aurora
