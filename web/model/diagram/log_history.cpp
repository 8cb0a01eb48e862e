#include "web/model/diagram/log_history.h"

#include <algorithm>

#include "core/contracts/queue.h"
#include "core/protocols/facts.h"

namespace netsplit::diagram {
namespace logs {
namespace {

using Cell = LogHistory::Cell;
using Copy = LogHistory::Copy;
using Log = LogHistory::Log;

constexpr std::size_t kMostCellsKept = 4096;
/// Only so many of a copy's newest cells can still change.
constexpr std::size_t kRecentCells = 4 * facts::LogCopy::kMostEntries;

std::size_t first_recent(const Copy& copy) { return copy.cells.size() - std::min(copy.cells.size(), kRecentCells); }

template <class Visit>
void for_recent_cells(Copy& copy, const Visit& visit) {
  for (auto cell = copy.cells.begin() + static_cast<std::ptrdiff_t>(first_recent(copy)); cell != copy.cells.end();
       ++cell)
    if (cell->removed == kForever) visit(*cell);
}

const facts::LogEntry* entry_at(const facts::LogCopy& copy, std::uint64_t position) {
  const auto found = std::partition_point(copy.entries.begin(), copy.entries.end(),
                                          [&](const facts::LogEntry& entry) { return entry.position < position; });
  return found != copy.entries.end() && found->position == position ? &*found : nullptr;
}

bool has_lost(const facts::LogCopy& copy, const facts::LogEntry& entry) {
  const facts::LogEntry* there = entry_at(copy, entry.position);
  return entry.position >= copy.end || (there && there->version != entry.version);
}

/// A copy may skip entries: it takes a snapshot, or forgets each one at once. They are those that the other copies have.
void fill_gap(Log& log, const Copy& copy, facts::LogCopy& told, Time now) {
  const std::uint64_t first = told.entries.empty() ? told.end : told.entries.front().position;
  const auto had = static_cast<std::uint64_t>(copy.end.at_or(now, static_cast<double>(first)));
  if (first <= had || copy.is_sender) return;
  std::map<std::uint64_t, const facts::LogEntry*> known;
  for (Copy& other : log.copies)
    for_recent_cells(other, [&](const Cell& cell) {
      const std::uint64_t position = cell.entry.position;
      if (position < first && (cell.committed <= now || (position >= had && !known.contains(position))))
        known[position] = &cell.entry;
    });
  std::vector<facts::LogEntry> skipped;
  skipped.reserve(known.size());
  for (const auto& item : known) skipped.emplace_back(*item.second).durable = true;
  told.entries.insert(told.entries.begin(), skipped.begin(), skipped.end());
}

Cell::Flaw flaw_of(Copy& copy, const facts::LogEntry& entry) {
  Cell::Flaw flaw = Cell::Flaw::none;
  for_recent_cells(copy, [&](const Cell& earlier) {
    const std::uint64_t id = earlier.entry.id;
    if (id == entry.id) flaw = Cell::Flaw::repeated;
    if (flaw == Cell::Flaw::none && !entry.group.empty() && earlier.entry.group == entry.group && id > entry.id &&
        queue::producer_of(id) == queue::producer_of(entry.id))
      flaw = Cell::Flaw::late;
  });
  return flaw;
}

void add_loss(Log& log, const facts::LogEntry& entry, Time now) {
  LogHistory::Loss loss{entry, now, log.leader};
  for (const Copy& copy : log.copies)
    for (std::size_t i = first_recent(copy); copy.node == log.leader && i < copy.cells.size(); ++i)
      if (copy.cells[i].is(entry)) {
        loss.was_there = true;
        loss.was_in_memory = copy.cells[i].durable == kForever;
      }
  if (log.losses.size() < kMostCellsKept) log.losses.push_back(std::move(loss));
}

/// What the leader lacks is lost, whatever other copies still hold: they will follow it.
void note_losses(Log& log, const facts::LogCopy& leader, Time now) {
  for (LogHistory::Loss& loss : log.losses)
    if (entry_at(leader, loss.entry.position) && !has_lost(leader, loss.entry)) loss.until = std::min(loss.until, now);
  std::erase_if(log.confirmed, [&](const auto& item) {
    if (!has_lost(leader, item.second)) return false;
    add_loss(log, item.second, now);
    if (const double* committed = log.committed.at(now))
      log.committed.set(now, std::min(*committed, static_cast<double>(item.first)));
    return true;
  });
}

/// What a replaced leader still confirms is lost at once, unless its successor has it.
void confirm(Log& log, NodeId node, const facts::LogEntry& entry, Time now) {
  if (log.leader == node || log.leader == kNobody) {
    log.confirmed[entry.position] = entry;
    if (log.confirmed.size() > kRecentCells) log.confirmed.erase(log.confirmed.begin());
    return;
  }
  const auto has_it = [&](const Copy& copy) {
    return copy.node == log.leader &&
           (entry.position < copy.origin || copy.find(now, [&](const Cell& cell) { return cell.is(entry); }));
  };
  if (std::none_of(log.copies.begin(), log.copies.end(), has_it)) add_loss(log, entry, now);
}

void note_commits(Log& log, Copy& copy, const facts::LogCopy& told, std::uint64_t committed, Time now) {
  const bool is_current = log.leader == copy.node || log.leader == kNobody;
  if (is_current) log.committed.set(now, std::max(log.committed.at_or(now, 0), static_cast<double>(committed)));
  if (committed <= copy.settled) return;
  for_recent_cells(copy, [&](const Cell& cell) {
    const facts::LogEntry& entry = cell.entry;
    if (entry.position < committed && entry.position >= copy.settled && !entry.promised &&
        (is_current || cell.committed == kForever))
      confirm(log, copy.node, entry, now);
  });
  copy.settled = committed;
  for (Copy& each : log.copies)
    for_recent_cells(each, [&](Cell& cell) {
      if (cell.committed > now && cell.entry.position < committed && !has_lost(told, cell.entry)) cell.committed = now;
    });
}

void take_look(const facts::LogEntry& from, facts::LogEntry& to) {
  to.text = from.text;
  to.short_text = from.short_text;
  to.group = from.group;
  to.short_group = from.short_group;
  to.hue = from.hue;
}

}  // namespace
}  // namespace logs

LogHistory::Copy::Cells LogHistory::Copy::recent(Time now) const {
  const auto last =
      std::partition_point(cells.begin(), cells.end(), [&](const Cell& cell) { return cell.added <= now; });
  return {last - std::min(last - cells.begin(), static_cast<std::ptrdiff_t>(logs::kRecentCells)), last};
}

const LogHistory::Copy* LogHistory::Log::leading(Time now) const {
  const Copy* best = nullptr;
  for (const Copy& copy : copies)
    if (const Part part = copy.part.at_or(now, {}); part.leads && (!best || part.term > best->part.at(now)->term))
      best = &copy;
  return best;
}

void LogHistory::add_cell(Log& log, Copy& copy, const facts::LogEntry& entry, Time now) {
  Cell cell{entry, now, false, entry.durable ? now : kForever};
  for (Copy& other : log.copies)
    logs::for_recent_cells(other, [&](const Cell& theirs) {
      if (!theirs.is(entry)) return;
      cell.was_sent = true;
      cell.committed = std::min(cell.committed, theirs.committed);
      logs::take_look(theirs.entry, cell.entry);
    });
  if (log.kind == Kind::effects && entry.id != 0) {
    for (Log& other : logs_)
      if (other.kind != Kind::effects && !other.copies.empty())
        logs::for_recent_cells(other.copies.front(), [&](const Cell& cause) {
          if (cause.entry.id == entry.id) logs::take_look(cause.entry, cell.entry);
        });
    cell.flaw = logs::flaw_of(copy, cell.entry);
  }
  if (log.kind == Kind::jobs) cell.handling.set(now, entry.handling);
  if (entry.promised && !cell.was_sent) logs::confirm(log, copy.node, entry, now);
  if (copy.cells.size() == logs::kMostCellsKept) copy.cells.pop_front();
  copy.cells.push_back(std::move(cell));
}

/// True if the copy has lost a cell.
bool LogHistory::update_cells(Log& log, Copy& copy, const facts::LogCopy& told, Time now) {
  bool shrinks = false;
  std::vector<bool> known(told.entries.size());
  logs::for_recent_cells(copy, [&](Cell& cell) {
    if (logs::has_lost(told, cell.entry)) {
      cell.removed = now;
      shrinks = true;
    } else if (const facts::LogEntry* entry = logs::entry_at(told, cell.entry.position)) {
      known[static_cast<std::size_t>(entry - told.entries.data())] = true;
      if (entry->durable) cell.durable = std::min(cell.durable, now);
      if (log.kind == Kind::jobs) cell.handling.set(now, entry->handling);
      if (entry->handling.stage == facts::Handling::Stage::done) log.confirmed.erase(entry->position);
    }
  });
  for (std::size_t i = 0; i < known.size(); ++i)
    if (!known[i]) add_cell(log, copy, told.entries[i], now);
  return shrinks;
}

void LogHistory::update_copy(Log& log, NodeId node, facts::LogCopy& told, Time now) {
  auto found = std::find_if(log.copies.begin(), log.copies.end(), [&](const Copy& copy) { return copy.node == node; });
  if (found == log.copies.end())
    found = log.copies.insert(found, Copy{node, now, told.kind == Kind::sender,
                                          told.entries.empty() ? told.end : told.entries.front().position});
  Copy& copy = *found;
  const bool takes_over =
      told.leads && told.term >= log.term && (told.term > log.term || !copy.part.at_or(now, {}).leads);
  if (takes_over) {
    log.leader = node;
    log.term = told.term;
    logs::note_losses(log, told, now);
  }
  logs::fill_gap(log, copy, told, now);
  const bool shrinks = update_cells(log, copy, told, now);
  if (shrinks && told.leads && log.leader == node) logs::note_losses(log, told, now);
  copy.settled = shrinks ? 0 : copy.settled;
  copy.end.set(now, static_cast<double>(told.end));
  copy.applied.set(now, static_cast<double>(told.applied.value_or(told.end)));
  copy.snapshot.set(now, static_cast<double>(told.snapshot));
  copy.part.set(now, {told.leads, told.source, told.status, told.tone, told.term});
  if (told.needed > 0) log.needed.set(now, static_cast<double>(told.needed));
  if (told.committed && (told.leads || !log.committed.at(now)))
    logs::note_commits(log, copy, told, *told.committed, now);
  double end = 0;
  for (const Copy& each : log.copies) end = std::max(end, each.end.at_or(now, 0));
  log.end.set(now, end);
}

LogHistory::Log& LogHistory::log_of(NodeId node, const facts::LogCopy& told) {
  const Kind kind = told.kind == Kind::sender ? Kind::replica : told.kind;
  for (Log& log : logs_)
    if (log.name == told.log && log.kind == kind && (kind == Kind::replica || log.copies.front().node == node))
      return log;
  return logs_.emplace_back(Log{told.log, told.alias, kind, told.commit_word});
}

void LogHistory::add_still(NodeId node, const facts::LogCopy& told) {
  Log& log = logs_.empty() ? log_of(node, told) : logs_.front();
  Copy& copy = log.copies.emplace_back(Copy{node});
  copy.origin = told.entries.empty() ? told.end : told.entries.front().position;
  for (const facts::LogEntry& entry : told.entries) copy.cells.push_back({.entry = entry, .durable = {}});
  copy.end.set({}, static_cast<double>(told.end));
  log.end.set({}, std::max(log.end.at_or({}, 0), static_cast<double>(told.end)));
}

void LogHistory::observe(const Step& step) {
  for (const NodeId node : step.changed)
    for (facts::LogCopy& told : facts_of<facts::LogCopy>(step.world(), node))
      update_copy(log_of(node, told), node, told, step.now());
}

}  // namespace netsplit::diagram
