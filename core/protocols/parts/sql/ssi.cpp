#include "core/protocols/parts/sql/ssi.h"

#include <algorithm>

namespace netsplit::sql {
namespace {

/// `out` is when the last of the three was prepared. It may become visible at any moment from then on, so that counts as its commit.
bool dangerous(const Ssi::Member& in, const Ssi::Member& pivot, Ssi::SeqNo out) {
  if (out == Ssi::kNever || in.doomed || pivot.doomed) return false;
  return out < pivot.committed && out < (in.read_only ? in.snapshot : in.committed);
}

std::string stem_of(const Span& span) {
  return {span.from.begin(), std::mismatch(span.from.begin(), span.from.end(), span.to.begin(), span.to.end()).first};
}

}  // namespace

std::map<Span, Ssi::Readers>& Ssi::lock_table_for(const Span& span) {
  return span.to.empty() ? rows : ranges[stem_of(span)];
}

Ssi::Member* Ssi::find(TxnId txn) {
  const auto found = members.find(txn);
  return found == members.end() ? nullptr : &found->second;
}

void Ssi::join(TxnId txn, bool read_only) {
  members[txn] = {.snapshot = ++clock, .read_only = read_only};
  running[clock] = txn;
}

bool Ssi::doomed(TxnId txn) const {
  const auto found = members.find(txn);
  return found != members.end() && found->second.doomed;
}

void Ssi::lock(TxnId reader, const Span& span) {
  Member* member = find(reader);
  if (member && lock_table_for(span)[span].emplace(kNever, reader).second) member->read.push_back(span);
}

bool Ssi::has_dangerous_reader(const Member& pivot, SeqNo out) {
  return std::any_of(pivot.in.begin(), pivot.in.end(), [&](TxnId txn) {
    const Member* in = find(txn);
    return in && dangerous(*in, pivot, out);
  });
}

void Ssi::conflict(TxnId reader, TxnId writer) {
  Member* from = find(reader);
  Member* to = find(writer);
  if (!from || !to || from == to || from->doomed || to->doomed || !to->in.insert(reader).second) return;
  // The pivot is aborted if that is still possible: its retry sees what `out` wrote, and so does not fail in the same way.
  if (dangerous(*from, *to, to->first_out)) (to->prepared == kNever ? to : from)->doomed = true;
  if (to->prepared == kNever) return;
  from->first_out = std::min(from->first_out, to->prepared);
  if (has_dangerous_reader(*from, to->prepared)) from->doomed = true;
}

void Ssi::write(TxnId writer, const std::string& key) {
  const Member* member = find(writer);
  if (!member) return;
  const auto conflict_with = [&](const Readers& readers) {
    for (auto at = readers.lower_bound({member->snapshot, 0}); at != readers.end(); ++at) conflict(at->second, writer);
  };
  if (const auto row = rows.find({key, {}}); row != rows.end()) conflict_with(row->second);
  for (std::size_t length = 0; !ranges.empty() && length <= key.size(); ++length) {
    const auto alike = ranges.find(key.substr(0, length));
    if (alike == ranges.end()) continue;
    for (const auto& [span, readers] : alike->second)
      if (span.covers(key)) conflict_with(readers);
  }
}

bool Ssi::prepare(TxnId txn) {
  Member* out = find(txn);
  if (!out) return true;
  if (out->doomed) return false;
  const SeqNo now = ++clock;
  for (const TxnId reader : out->in) {
    const Member* pivot = find(reader);
    if (pivot && pivot->prepared != kNever && has_dangerous_reader(*pivot, now)) return false;
  }
  out->prepared = now;
  for (const TxnId reader : out->in) {
    Member* pivot = find(reader);
    if (!pivot) continue;
    pivot->first_out = std::min(pivot->first_out, now);
    if (has_dangerous_reader(*pivot, now)) pivot->doomed = true;
  }
  return true;
}

void Ssi::commit(TxnId txn, bool wrote) {
  Member* member = find(txn);
  if (!member) return;
  member->committed = ++clock;
  member->read_only = !wrote;
  for (const Span& span : member->read) {
    Readers& readers = lock_table_for(span)[span];
    readers.erase({kNever, txn});
    readers.emplace(clock, txn);
  }
  running.erase(member->snapshot);
  finished[clock] = txn;
  collect();
}

void Ssi::roll_back(TxnId txn) {
  const Member* member = find(txn);
  if (!member || member->committed != kNever) return;
  forget(txn);
  collect();
}

void Ssi::forget(TxnId txn) {
  const Member& member = members.at(txn);
  for (const Span& span : member.read) {
    std::map<Span, Readers>& locks = lock_table_for(span);
    locks[span].erase({member.committed, txn});
    if (locks[span].empty()) locks.erase(span);
    if (locks.empty() && !span.to.empty()) ranges.erase(stem_of(span));
  }
  running.erase(member.snapshot);
  finished.erase(member.committed);
  members.erase(txn);
}

std::size_t Ssi::count_locks() const {
  std::size_t count = rows.size();
  for (const auto& [stem, alike] : ranges) count += alike.size();
  return count;
}

void Ssi::collect() {
  const SeqNo oldest = running.empty() ? kNever : running.begin()->first;
  while (!finished.empty() && finished.begin()->first < oldest) forget(finished.begin()->second);
}

}  // namespace netsplit::sql
