#include "core/protocols/parts/sql/locks.h"

#include <algorithm>
#include <array>
#include <set>

namespace netsplit::sql {
namespace {

bool any_covers(const std::vector<Span>& spans, const std::string& key) {
  return std::any_of(spans.begin(), spans.end(), [&](const Span& span) { return span.covers(key); });
}

}  // namespace

bool Locks::holds(TxnId txn, const std::string& key, bool exclusive) const {
  if (const auto own = wishes.find(txn); own != wishes.end())
    for (const auto& [row, ticket] : own->second)
      if (row == key && (!exclusive || queues.at(key).at(ticket).exclusive)) return true;
  const auto scanned = ranges.find(txn);
  return !exclusive && scanned != ranges.end() && any_covers(scanned->second, key);
}

std::vector<TxnId> Locks::scanners_of(const std::string& key, TxnId except) const {
  std::vector<TxnId> found;
  for (const auto& [txn, spans] : ranges)
    if (txn != except && any_covers(spans, key)) found.push_back(txn);
  return found;
}

bool Locks::lock(TxnId txn, const std::string& key, bool exclusive) {
  if (holds(txn, key, exclusive)) return true;
  queues[key][++last_ticket] = {txn, exclusive};
  wishes[txn].emplace_back(key, last_ticket);
  std::vector<TxnId> granted;
  grant(key, granted);
  return !granted.empty();
}

bool Locks::lock(TxnId txn, const Span& span) {
  const auto writes = [&](const auto& entry) { return entry.second.exclusive && entry.second.txn != txn; };
  auto row = queues.lower_bound(span.from);
  for (; row != queues.end() && row->first < span.to; ++row)
    if (std::any_of(row->second.begin(), row->second.end(), writes) && !holds(txn, row->first, false)) break;
  const bool whole = row == queues.end() || row->first >= span.to;
  const std::string& reached = whole ? span.to : row->first;
  if (span.from < reached) {
    std::vector<Span>& own = ranges[txn];
    if (own.empty() || own.back().from != span.from) own.push_back({span.from, reached});
    own.back().to = std::max(own.back().to, reached);
  }
  return whole || lock(txn, row->first, false);
}

void Locks::grant(const std::string& key, std::vector<TxnId>& woken) {
  std::map<Ticket, Wish>& queue = queues.at(key);
  const TxnId first = queue.begin()->second.txn;
  bool several = false;
  bool exclusive = false;
  for (auto& [ticket, wish] : queue) {
    several = several || wish.txn != first;
    if (!wish.granted) {
      if (wish.exclusive ? several || !scanners_of(key, wish.txn).empty() : exclusive) return;
      wish.granted = true;
      woken.push_back(wish.txn);
    }
    exclusive = exclusive || wish.exclusive;
  }
}

void Locks::release(TxnId txn, std::vector<TxnId>& woken) {
  const auto scanned = ranges.extract(txn);
  if (const auto own = wishes.extract(txn)) {
    for (const auto& [key, ticket] : own.mapped()) {
      queues[key].erase(ticket);
      if (queues[key].empty()) queues.erase(key);
    }
    for (const auto& [key, ticket] : own.mapped())
      if (queues.contains(key)) grant(key, woken);
  }
  if (!scanned) return;
  for (const Span& span : scanned.mapped())
    for (auto row = queues.lower_bound(span.from); row != queues.end() && row->first < span.to; ++row)
      grant(row->first, woken);
}

/// Leaves out most of those that the nearest writer ahead waits for, so that a long queue makes few edges.
std::vector<TxnId> Locks::blockers_of(TxnId txn) const {
  const auto own = wishes.find(txn);
  if (own == wishes.end()) return {};
  const auto& [key, ticket] = own->second.back();
  const std::map<Ticket, Wish>& queue = queues.at(key);
  auto at = queue.find(ticket);
  const Wish& wish = at->second;
  if (wish.granted) return {};
  const auto blocks = [&](const Wish& other) { return other.txn != txn && (other.exclusive || wish.exclusive); };
  std::vector<TxnId> found = wish.exclusive ? scanners_of(key, txn) : std::vector<TxnId>{};
  if (blocks(queue.begin()->second)) found.push_back(queue.begin()->second.txn);
  while (at != queue.begin()) {
    const Wish& ahead = (--at)->second;
    if (blocks(ahead)) found.push_back(ahead.txn);
    if (ahead.exclusive) break;
  }
  return found;
}

std::optional<TxnId> Locks::deadlocked_with(TxnId txn) const {
  std::vector<TxnId> reached{txn};
  std::set<TxnId> seen;
  for (std::size_t i = 0; i < reached.size(); ++i)
    for (const TxnId blocker : blockers_of(reached[i])) {
      if (blocker == txn) return reached[i];
      if (seen.insert(blocker).second) reached.push_back(blocker);
    }
  return std::nullopt;
}

std::size_t Locks::count(TxnId txn) const {
  return (wishes.contains(txn) ? wishes.at(txn).size() : 0) + (ranges.contains(txn) ? ranges.at(txn).size() : 0);
}

void Locks::describe(Describer& d) const {
  static constexpr std::array<std::string_view, 4> kColumns{"on", "transaction", "mode", "state"};
  d.table("locks", kColumns);
  std::size_t shown = 0;
  for (const auto& [key, queue] : queues)
    for (const auto& [ticket, wish] : queue) {
      if (++shown > kRowsShown) return;
      d.row(std::array<std::string, 4>{key, std::to_string(wish.txn), wish.exclusive ? "exclusive" : "shared",
                                       wish.granted ? "granted" : "waiting"},
            wish.granted ? Tone::plain : Tone::waiting);
    }
  for (const auto& [txn, spans] : ranges)
    for (const Span& span : spans) {
      if (++shown > kRowsShown) return;
      d.row(std::array<std::string, 4>{span.from + " to " + span.to, std::to_string(txn), "next-key", "granted"});
    }
}

}  // namespace netsplit::sql
