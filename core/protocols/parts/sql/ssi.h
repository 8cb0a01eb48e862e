#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/parts/sql/table.h"

// Serializable snapshot isolation (Ports and Grittner, VLDB 2012), by the rules of PostgreSQL's predicate.c. There is an rw-conflict
// from a reader to a concurrent writer whose write it did not see. Every anomaly has a dangerous structure in -rw-> pivot -rw-> out,
// in which `out` commits first, and, if `in` only reads, before the snapshot of `in`.
// Simplified: SIREAD locks are on keys and exact ranges, never on pages or the table. No safe snapshots, no DEFERRABLE.
namespace netsplit::sql {

struct Ssi {
  /// Orders snapshots, prepares and commits.
  using SeqNo = std::uint64_t;
  static constexpr SeqNo kNever = ~SeqNo{0};
  struct Member {
    SeqNo snapshot = 0;
    SeqNo prepared = kNever;  ///< from here on it can't be rolled back
    SeqNo committed = kNever;
    SeqNo first_out = kNever;  ///< the earliest `prepared` of the writers that it has a conflict to
    bool read_only = false;
    bool doomed = false;
    std::set<TxnId> in = {};      ///< readers with a conflict to it
    std::vector<Span> read = {};  ///< a single row has no `to`
    bool operator==(const Member&) const = default;
  };
  /// By Member::committed, so that a writer can skip those that are not concurrent.
  using Readers = std::set<std::pair<SeqNo, TxnId>>;

  SeqNo clock = 0;
  std::map<TxnId, Member> members;
  std::map<Span, Readers> rows;  ///< SIREAD locks
  /// SIREAD locks on ranges, by the common prefix of both ends, which every key between them has too.
  std::map<std::string, std::map<Span, Readers>> ranges;
  std::map<SeqNo, TxnId> running;
  std::map<SeqNo, TxnId> finished;  ///< kept while a concurrent transaction is running

  /// Called when a transaction takes its snapshot. The other functions ignore transactions that have not joined.
  void join(TxnId txn, bool read_only);
  void lock(TxnId reader, const Span& span);
  void conflict(TxnId reader, TxnId writer);
  void write(TxnId writer, const std::string& key);
  /// Whether the transaction must be rolled back, at its next statement at the latest.
  bool doomed(TxnId txn) const;
  /// False if it may not commit.
  bool prepare(TxnId txn);
  void commit(TxnId txn, bool wrote);
  /// Ignored after its commit.
  void roll_back(TxnId txn);
  /// How many rows and ranges have a SIREAD lock.
  std::size_t count_locks() const;
  bool operator==(const Ssi&) const = default;

 private:
  Member* find(TxnId txn);
  std::map<Span, Readers>& lock_table_for(const Span& span);
  bool has_dangerous_reader(const Member& pivot, SeqNo out);
  void forget(TxnId txn);
  void collect();
};

}  // namespace netsplit::sql
