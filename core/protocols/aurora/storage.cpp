#include "core/protocols/aurora/storage.h"

#include <algorithm>
#include <utility>

#include "core/protocols/aurora/mutations.h"

namespace netsplit::aurora {
namespace {

constexpr Label kSegmentSynced{"segment on disk"};
constexpr Label kGossip{"gossip and coalesce"};
constexpr Label kHole{"hole in the log"};
constexpr Label kCopied{"segment copied"};
constexpr Label kRepaired{"repaired a segment"};

constexpr Duration kHoleWait = ms(10);  ///< most holes are only messages that overtook one another
/// Records that are kept after they were coalesced, for peers that lack them.
constexpr std::size_t kKeptRecords = 1024;

void redo(Pages& pages, const Records& records) {
  for (const Redo& record : records) pages[record.row->key] = record.row;
}

}  // namespace

void StorageConfig::options(Options& o) {
  o.duration("gossip_interval", gossip_interval, ms(10), 1h,
             "How often it asks another segment for the records that it lacks, and coalesces records into pages.");
  o.duration("repair_time", repair_time, ms(1), 24h,
             "How long it takes to copy a segment onto this node. The default is for 10 GB at 10 Gbit/s.");
  offer_mutations(o, mutation, kStorageMutations);
}

void Storage::start(Outbox& out) {
  started = true;
  synced_scl = disk.chain.end();
  if (!disk.formatted) {
    // The volume is made when the run begins. An empty disk at any later time may have forgotten what it promised.
    disk.formatted = true;
    disk.identity = out.elapsed() == Time{} ? 0 : 1 + out.pick(std::uint64_t{1} << 48);
    save(out);
  }
  out.arm({kGossip}, config.gossip_interval / 2, config.gossip_interval);
}

void Storage::save(Outbox& out) {
  syncing.push_back({++syncs, disk.chain.end(), {}});
  out.sync(disk, {kSegmentSynced, syncs});
}

/// Once all that it says is on the disk.
void Storage::answer(NodeId to, Value message, Outbox& out) {
  if (syncing.empty()) return out.send(to, std::move(message));
  syncing.back().answers.emplace_back(to, std::move(message));
}

void Storage::tell_state(NodeId to, Outbox& out) {
  const Lsn scl = disk.chain.end();
  const Extent extent{disk.volume, scl, disk.chain.last_cpl(scl)};
  answer(to, Value::of(SegmentState{disk.identity, disk.promised, disk.membership, extent, disk.copied_for}), out);
}

void Storage::acknowledge(NodeId writer, const Epochs& epochs, Outbox& out) {
  const Stored stored{epochs, disk.identity, disk.chain.end()};
  if (config.mutation == StorageMutation::acknowledge_unsynced) return out.send(writer, stored);
  answer(writer, Value::of(stored), out);
}

bool Storage::receive(NodeId from, const Value& message, Outbox& out) {
  if (!started) return true;
  return match(
      message, [&](const Boxcar& m) { on_boxcar(from, m, out); }, [&](const Gossip& m) { on_gossip(from, m, out); },
      [&](const Fill& m) { on_fill(from, m, out); }, [&](const AskSegment&) { tell_state(from, out); },
      [&](const Open& m) { on_open(from, m, out); }, [&](const ReadPages& m) { on_read(from, m.read_point, out); },
      [&](const PagesAt& m) { on_pages(from, m, out); });
}

void Storage::on_open(NodeId from, const Open& m, Outbox& out) {
  if (disk.promised->admits(*m.volume) && disk.promised->epochs() != m.volume->epochs()) {
    disk.promised = m.volume;
    disk.membership.write().learn(m.volume->membership);
    disk.dismissed = !find_copy(m.volume->membership.copies, out.self(), disk.identity);
    if (disk.dismissed) copying_for = 0;
    save(out);
  }
  tell_state(from, out);
}

void Storage::on_boxcar(NodeId from, const Boxcar& m, Outbox& out) {
  const Volume& volume = *m.volume;
  if (!disk.promised->admits(volume)) {
    if (config.mutation == StorageMutation::ignore_volume_epoch) return acknowledge(from, volume.epochs(), out);
    ++refused;
    return tell_state(from, out);
  }
  const Copy* self = find_copy(volume.membership.copies, out.self(), disk.identity);
  if (!self) return;
  const bool is_new = disk.volume->epochs() != volume.epochs();
  if (is_new) {
    disk.promised = disk.volume = m.volume;
    disk.dismissed = false;
    disk.chain.annul(volume);
    early.clear();
  }
  const bool regrouped = *disk.membership != volume.membership && disk.membership.write().learn(volume.membership);
  if (self->since > std::max(disk.copied_for, copying_for)) {
    copying_for = self->since;
    out.arm({kCopied, copying_for}, config.repair_time);
  }
  vdl = m.vdl;
  min_read_point = std::max(min_read_point, m.min_read_point);
  const Lsn before = disk.chain.end();
  if (copying_for == 0) disk.chain.take(m.records, early);
  if (is_new || regrouped || disk.chain.end() != before) save(out);
  acknowledge(from, volume.epochs(), out);
  const bool has_hole = !early.empty() || (is_new && disk.chain.end() < vdl);
  if (has_hole && !std::exchange(minds_hole, true)) out.arm({kHole}, kHoleWait);
}

void Storage::gossip(bool with_all, Outbox& out) {
  std::vector<NodeId> peers = disk.volume->membership.nodes();
  std::erase(peers, out.self());
  if (peers.empty() || copying_for != 0) return;
  if (!with_all) peers = {peers[(index_of(out.self()) + next_peer++) % peers.size()]};
  for (const NodeId peer : peers) out.send(peer, Gossip{disk.volume->epochs(), disk.chain.end()});
}

void Storage::on_gossip(NodeId from, const Gossip& m, Outbox& out) const {
  // Under other epochs, one of the two may have records that are annulled.
  if (m.epochs != disk.volume->epochs() || m.scl >= disk.chain.end()) return;
  if (m.scl < disk.chain.floor) return out.send(from, PagesAt{disk.coalesced, disk.pages});
  out.send(from, Fill{m.epochs, disk.chain.between(m.scl, disk.chain.end(), kMostResent)});
}

void Storage::on_fill(NodeId from, const Fill& m, Outbox& out) {
  if (m.epochs != disk.volume->epochs() || copying_for != 0) return;
  const Lsn before = disk.chain.end();
  disk.chain.take(m.records, early);
  if (disk.chain.end() == before) return;
  for (const Redo& record : m.records) filled += record.lsn > before;
  caught_up(out);
  if (m.records.size() == kMostResent) out.send(from, Gossip{m.epochs, disk.chain.end()});
}

void Storage::on_pages(NodeId from, const PagesAt& m, Outbox& out) {
  if (m.read_point <= disk.chain.end() || copying_for != 0) return;
  disk.pages = m.pages;
  disk.coalesced = m.read_point;
  disk.chain = {m.read_point};
  disk.chain.take({}, early);
  caught_up(out);
  out.send(from, Gossip{disk.volume->epochs(), disk.chain.end()});
}

void Storage::caught_up(Outbox& out) {
  save(out);
  if (disk.promised->admits(*disk.volume)) acknowledge(disk.volume->appointment.writer, disk.volume->epochs(), out);
}

void Storage::on_read(NodeId from, Lsn read_point, Outbox& out) {
  if (read_point < disk.coalesced || !disk.chain.reaches(read_point)) return;
  PagesAt read{read_point, disk.pages};
  redo(read.pages, disk.chain.between(disk.coalesced, read_point));
  ++page_reads;
  out.send(from, std::move(read));
}

/// Nothing waits for this, so it goes to the disk with the next records.
void Storage::coalesce() {
  const Lsn point = disk.chain.last_cpl(min_read_point);
  if (point <= disk.coalesced) return;
  redo(disk.pages, disk.chain.between(disk.coalesced, point));
  disk.coalesced = point;
  if (const std::size_t count = disk.chain.count_to(point); count > kKeptRecords)
    disk.chain.drop_to(disk.chain.log[count - kKeptRecords - 1].lsn);
}

void Storage::timeout(Timer timer, Outbox& out) {
  if (timer.is(kSegmentSynced)) {
    auto write = syncing.begin();
    for (; write != syncing.end() && write->number <= timer.key; ++write) {
      synced_scl = write->scl;
      for (auto& [to, message] : write->answers) out.send(to, std::move(message));
    }
    syncing.erase(syncing.begin(), write);
  } else if (timer.is(kGossip)) {
    const Lsn scl = disk.chain.end();
    gossip(std::exchange(scl_at_last_gossip, scl) == scl && scl < vdl, out);
    coalesce();
    out.arm({kGossip}, config.gossip_interval);
  } else if (timer.is(kHole)) {
    minds_hole = false;
    if (!early.empty() || disk.chain.end() < vdl) gossip(false, out);
  } else if (timer.is(kCopied) && timer.key == copying_for) {
    disk.copied_for = std::exchange(copying_for, 0);
    save(out);
    out.note(kRepaired, disk.copied_for);
    gossip(false, out);
  }
}

void Storage::describe(Describer& d) const {
  const bool in_use = disk.volume->epoch > 0 && !disk.dismissed;
  if (copying_for != 0)
    d.standing("repairing", Tone::active);
  else
    d.standing(in_use ? "segment" : "spare", in_use ? Tone::good : Tone::plain);
  d.post("segment", in_use);
  d.number("volume epoch", disk.promised->epoch);
  d.number("membership epoch", disk.promised->membership.epoch);
  d.number("SCL", as_number(disk.chain.end()));
  d.number("coalesced to", as_number(disk.coalesced));
  d.number("records above a hole", as_number(early.size()), {}, early.empty() ? Tone::plain : Tone::waiting);
  d.number("filled by gossip", as_number(filled));
  d.number("page reads", as_number(page_reads));
  d.number("stale writes refused", as_number(refused));
  if (d.fields_only()) return;
  std::vector<Cell> cells;
  const Records& log = disk.chain.log;
  for (std::size_t i = log.size() - std::min<std::size_t>(log.size(), 32); i < log.size(); ++i) {
    const Redo& r = log[i];
    cells.push_back(
        {r.row->key,
         "LSN " + std::to_string(r.lsn) + ", after " + std::to_string(r.previous) + (r.cpl ? ", a CPL" : ""),
         r.lsn / kAllocationLimit, r.lsn <= vdl, r.lsn});
  }
  d.log("redo log", cells);
}

}  // namespace netsplit::aurora
