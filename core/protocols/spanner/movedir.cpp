#include <algorithm>

#include "core/protocols/spanner/driver.h"

// Movedir (section 2.2). It copies the rows in chunks while they are in use. Then one transaction locks the directory, carries over
// what has changed meanwhile, and tells both groups where the directory is.
namespace netsplit::spanner {
namespace {

constexpr std::uint32_t kMostAttempts = 20;
constexpr std::size_t kMostMoves = 1000;
/// Clients' transactions are numbered from 0 up.
constexpr TxnId kFirstOwnTxn = TxnId{1} << 31;

}  // namespace

void Driver::move(const MoveDirectory& request, Site& s) {
  const DirectoryId directory = s.layout.directory_of(request.key);
  const Layout::Area* area = s.layout.find(request.to);
  if (!area || moves.size() >= kMostMoves) return s.out.note(kMoveFailed, directory);
  moves.push_back({directory, area->first + directory % area->groups, s.now.latest});
  try_move(s);
}

void Driver::try_move(Site& s) {
  if (moves.empty() || moves.front().txn) return;
  Moving& m = moves.front();
  if (m.attempts == kMostAttempts) return end_move(false, s);
  if (m.attempts == 0) s.out.note(kMoveBegan, m.directory);
  const TxnId txn = kFirstOwnTxn + static_cast<TxnId>(s.out.pick(kFirstOwnTxn));
  m = {m.directory, m.to, m.age, m.attempts + 1, txn};
  transactions[txn].at = m.age;
  copy_on(txn, Read::Kind::copy, s);
}

void Driver::copy_on(TxnId txn, Read::Kind kind, Site& s) {
  const Moving& m = moves.front();
  Transaction& t = transactions.at(txn);
  t.sent.clear();
  ++t.request.step;
  Read read{.kind = kind, .span = Span::whole(m.directory)};
  if (kind == Read::Kind::copy)
    read.span.key = m.next;
  else
    read.since = m.since;
  ask(txn, t, std::move(read), s);
}

void Driver::on_copied(Transaction& t, Read::Kind kind, const Answer& a, Site& s) {
  Moving& m = moves.front();
  if (s.layout.area_of(a.group).first == s.layout.area_of(m.to).first) {
    drop(a.txn, s);
    return end_move(true, s);
  }
  if (m.from && m.from != a.place) return fail(a.txn, database::Status::conflict, {}, s);
  if (kind == Read::Kind::rest) {
    const Place to{m.to, a.place.moves + 1};
    std::map<GroupId, Changes> changes;
    changes[a.group].move = Move{m.directory, to};
    changes[m.to].move = Move{m.directory, to, a.histories};
    return send_commits(a.txn, t, std::move(changes), a.group, s);
  }
  m.since = m.from ? std::min(m.since, a.index) : a.index;
  m.from = a.place;
  if (a.histories.empty()) return copy_on(a.txn, Read::Kind::rest, s);
  m.next = a.histories.back().key + '\0';
  t.tries = 0;
  s.send(t.sent.emplace_back(Value::of(Load{s.route(m.to, a.txn), t.request.step, m.directory, a.histories})));
}

void Driver::end_move(bool done, Site& s) {
  s.out.note(done ? kMoveDone : kMoveFailed, moves.front().directory);
  if (done) ++s.known.directories_moved;
  moves.erase(moves.begin());
}

}  // namespace netsplit::spanner
