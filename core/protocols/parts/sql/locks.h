#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/protocols/parts/sql/table.h"

// Shared and exclusive locks on rows, granted in the order of the requests, and InnoDB's shared next-key locks on what was scanned.
// Simplified: any key can be locked, with or without a row, and a scan locks its range and no gap beyond it.
namespace netsplit::sql {

struct Locks {
  /// Numbers the requests for locks, from 1.
  using Ticket = std::uint32_t;
  struct LockRequest {
    TxnId txn = 0;
    bool exclusive = false;
    bool granted = false;
    bool operator==(const LockRequest&) const = default;
  };

  std::map<std::string, std::map<Ticket, LockRequest>> queues;  ///< by key; granted requests come first
  std::map<TxnId, std::vector<std::pair<std::string, Ticket>>>
      requests_of;  ///< only a transaction's last request can be waiting
  std::map<TxnId, std::vector<Span>> ranges;
  Ticket last_ticket = 0;

  /// False if the transaction has to wait. Its ticket is `last_ticket`, and it calls again when `release` wakes it.
  bool lock(TxnId txn, const std::string& key, bool exclusive);
  /// The same for a range. While the transaction waits for a row, it holds the range before that row.
  bool lock(TxnId txn, const Span& span);
  /// Releases all locks that it holds or waits for. Appends the transactions that this unblocks to `woken`.
  void release(TxnId txn, std::vector<TxnId>& woken);
  /// If `txn` is in a deadlock: the transaction in the cycle that waits for it.
  std::optional<TxnId> deadlocked_with(TxnId txn) const;
  /// How many locks it holds or waits for.
  std::size_t count(TxnId txn) const;
  void describe(Describer& d) const;
  bool operator==(const Locks&) const = default;

 private:
  bool holds(TxnId txn, const std::string& key, bool exclusive) const;
  void grant(const std::string& key, std::vector<TxnId>& woken);
  std::vector<TxnId> scanners_of(const std::string& key, TxnId except) const;
  std::vector<TxnId> blockers_of(TxnId txn) const;
};

/// The most rows that `describe` puts in a table.
inline constexpr std::size_t kRowsShown = 40;

}  // namespace netsplit::sql
