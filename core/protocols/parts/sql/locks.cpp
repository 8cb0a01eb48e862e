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
  if (const auto own = requests_of.find(txn); own != requests_of.end())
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
  requests_of[txn].emplace_back(key, last_ticket);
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
  std::map<Ticket, LockRequest>& queue = queues.at(key);
  const TxnId first = queue.begin()->second.txn;
  bool several = false;
  bool exclusive = false;
  for (auto& [ticket, request] : queue) {
    several = several || request.txn != first;
    if (!request.granted) {
      if (request.exclusive ? several || !scanners_of(key, request.txn).empty() : exclusive) return;
      request.granted = true;
      woken.push_back(request.txn);
    }
    exclusive = exclusive || request.exclusive;
  }
}

void Locks::release(TxnId txn, std::vector<TxnId>& woken) {
  const auto scanned = ranges.extract(txn);
  if (const auto own = requests_of.extract(txn)) {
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

/// Omits most blockers that the nearest writer ahead in the queue waits for itself, so that a long queue adds few edges to the graph.
std::vector<TxnId> Locks::blockers_of(TxnId txn) const {
  const auto own = requests_of.find(txn);
  if (own == requests_of.end()) return {};
  const auto& [key, ticket] = own->second.back();
  const std::map<Ticket, LockRequest>& queue = queues.at(key);
  auto at = queue.find(ticket);
  const LockRequest& request = at->second;
  if (request.granted) return {};
  const auto blocks = [&](const LockRequest& other) {
    return other.txn != txn && (other.exclusive || request.exclusive);
  };
  std::vector<TxnId> found = request.exclusive ? scanners_of(key, txn) : std::vector<TxnId>{};
  if (blocks(queue.begin()->second)) found.push_back(queue.begin()->second.txn);
  while (at != queue.begin()) {
    const LockRequest& ahead = (--at)->second;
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
  return (requests_of.contains(txn) ? requests_of.at(txn).size() : 0) +
         (ranges.contains(txn) ? ranges.at(txn).size() : 0);
}

void Locks::describe(Describer& d) const {
  static constexpr std::array<std::string_view, 4> kColumns{"on", "transaction", "mode", "state"};
  d.table("locks", kColumns);
  std::size_t shown = 0;
  for (const auto& [key, queue] : queues)
    for (const auto& [ticket, request] : queue) {
      if (++shown > kRowsShown) return;
      d.row(std::array<std::string, 4>{key, std::to_string(request.txn), request.exclusive ? "exclusive" : "shared",
                                       request.granted ? "granted" : "waiting"},
            request.granted ? Tone::plain : Tone::waiting);
    }
  for (const auto& [txn, spans] : ranges)
    for (const Span& span : spans) {
      if (++shown > kRowsShown) return;
      d.row(std::array<std::string, 4>{span.from + " to " + span.to, std::to_string(txn), "next-key", "granted"});
    }
}

}  // namespace netsplit::sql
