#include "core/protocols/spanner/tablet.h"

#include <algorithm>

namespace netsplit::spanner {
namespace {

/// Null if the row was first written later.
const Version* version_at(const AppendLog<Version>& versions, Time at) {
  std::size_t lo = 0;
  for (std::size_t hi = versions.size(); lo < hi;) {
    const std::size_t middle = lo + (hi - lo) / 2;
    if (versions[middle].at <= at)
      lo = middle + 1;
    else
      hi = middle;
  }
  return lo == 0 ? nullptr : &versions[lo - 1];
}

}  // namespace

void Record::describe(Describer& d) const {
  static constexpr std::string_view kKinds[] = {"lease", "abdicate", "prepare", "", "", "load"};
  const std::string_view name = kKinds[static_cast<std::size_t>(kind)];
  d.text("record", !name.empty() ? name : committed ? "commit" : "abort");
  d.duration("timestamp", committed.value_or(at));
  if (name.empty() || kind == Kind::prepare) d.number("transaction", txn);
}

std::uint32_t Record::wire_bytes() const {
  return 48 + request.bytes() + static_cast<std::uint32_t>(16 * locks.size() + 4 * (others.size() + told.size()));
}

void Tablet::Directory::hash_into(Hasher& h) const {
  netsplit::hash_into(h, place);
  netsplit::hash_into(h, *rows);
}

void Tablet::apply(const Record& r, std::uint64_t index, GroupId group, Duration retention) {
  const bool extends = r.lease == lease && r.kind != Record::Kind::abdicate;
  lease_end = extends ? std::max(lease_end, r.lease_end) : r.lease_end;
  lease = r.lease;
  last = std::max(last, r.at);
  for (const TxnId txn : r.told) untold.erase(txn);
  while (!ended.empty() && ended.begin()->second.deadline < last) ended.erase(ended.begin());
  if (r.kind == Record::Kind::prepare) {
    prepared[r.txn] = r;
  } else if (r.kind == Record::Kind::decide) {
    ended[r.txn] = {r.committed, r.deadline, r.at > r.deadline};
    if (!r.committed) return;
    change(r.request.as<Commit>()->changes, *r.committed, index, group, retention);
    if (!r.others.empty()) untold[r.txn] = {*r.committed, r.others};
  } else if (r.kind == Record::Kind::resolve) {
    const auto found = prepared.find(r.txn);
    if (found == prepared.end()) return;
    if (r.committed) change(found->second.request.as<Commit>()->changes, *r.committed, index, group, retention);
    ended[r.txn] = {r.committed, r.deadline};
    prepared.erase(found);
  } else if (const auto* load = r.request.as<Load>()) {
    merge(load->directory, load->rows, index);
  }
}

void Tablet::change(const Changes& changes, Time at, std::uint64_t index, GroupId group, Duration retention) {
  for (const Write& write : changes.writes) {
    Stored& row = directories[write.directory].rows.write()[write.row.key];
    row.versions.push_back({at, write.row.content});
    row.changed = index;
    while (row.versions.size() > 1 && row.versions[1].at <= at - retention) row.versions.drop_front(1);
  }
  if (!changes.move) return;
  const Move& move = *changes.move;
  if (move.to.group != group) directories.erase(move.directory);
  directories[move.directory].place = move.to;
  merge(move.directory, move.rest, index);
}

/// Of two copies of a row the later one has all that is needed, so copies may come twice and in any order.
void Tablet::merge(DirectoryId directory, const std::vector<History>& rows, std::uint64_t index) {
  for (const History& copied : rows) {
    Stored& row = directories[directory].rows.write()[copied.key];
    if (row.versions.empty() || row.versions.back().at < copied.versions.back().at) row = {copied.versions, index};
  }
}

std::optional<Tablet::Ended> Tablet::end_of(TxnId txn) const {
  if (const auto found = ended.find(txn); found != ended.end()) return found->second;
  if (const auto found = untold.find(txn); found != untold.end()) return Ended{found->second.committed};
  return std::nullopt;
}

Place Tablet::place_of(DirectoryId directory, const Layout& layout) const {
  const auto found = directories.find(directory);
  if (found != directories.end() && found->second.place.moves > 0) return found->second.place;
  return {layout.home_of(directory), 0};
}

Time Tablet::safe_time() const {
  Time safe = last;
  for (const auto& [txn, record] : prepared) safe = std::min(safe, record.at - Duration{1});
  return safe;
}

bool Tablet::in_doubt(const Span& span, Time at) const {
  for (const auto& [txn, record] : prepared)
    for (const Span& lock : record.locks)
      if (record.at <= at && lock.conflicts(span)) return true;
  return false;
}

Time Tablet::read(const Span& span, Time at, std::vector<database::Row>& found) const {
  Time newest{};
  const auto directory = directories.find(span.directory);
  if (directory == directories.end()) return newest;
  const Rows& all = *directory->second.rows;
  for (auto row = all.lower_bound(span.key); row != all.end() && span.covers(row->first); ++row) {
    const Version* version = version_at(row->second.versions, at);
    if (!version) continue;
    found.push_back({row->first, version->content});
    newest = std::max(newest, version->at);
  }
  return newest;
}

std::vector<History> Tablet::copy(const Span& span, std::uint64_t since, std::size_t most) const {
  std::vector<History> found;
  const auto directory = directories.find(span.directory);
  if (directory == directories.end()) return found;
  const Rows& all = *directory->second.rows;
  for (auto row = all.lower_bound(span.key); row != all.end() && found.size() < most; ++row)
    if (row->second.changed > since) found.push_back({row->first, row->second.versions});
  return found;
}

std::size_t Tablet::rows() const {
  std::size_t count = 0;
  for (const auto& [id, directory] : directories) count += directory.rows->size();
  return count;
}

void Tablet::describe(Describer& d) const {
  d.number("rows", as_number(rows()));
  d.duration("safe time", safe_time());
}

std::uint32_t Tablet::wire_bytes() const {
  return static_cast<std::uint32_t>(32 + 32 * rows() + 100 * prepared.size() + 20 * ended.size());
}

}  // namespace netsplit::spanner
