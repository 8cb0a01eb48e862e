#include "core/protocols/spanner/locks.h"

namespace netsplit::spanner {

void LockTable::find_conflicts(const Span& wanted, std::vector<TxnId>& holders) const {
  for (auto at = keys.lower_bound({wanted.key, 0}); at != keys.end() && wanted.covers(at->first.first); ++at)
    if (at->second.conflicts(wanted)) holders.push_back(at->first.second);
  for (const auto& [txn, lock] : ranges)
    if (lock.conflicts(wanted)) holders.push_back(txn);
}

bool LockTable::grant(TxnId txn, const Span& lock) {
  if (lock.range) {
    for (auto at = ranges.lower_bound(txn); at != ranges.end() && at->first == txn; ++at)
      if (at->second == lock) return false;
    ranges.emplace(txn, lock);
    return true;
  }
  const auto [at, is_new] = keys.try_emplace({lock.key, txn}, lock);
  if (is_new) return true;
  return lock.exclusive && !std::exchange(at->second.exclusive, true);
}

void LockTable::release(TxnId txn, const std::vector<Span>& held) {
  for (const Span& lock : held) keys.erase({lock.key, txn});
  ranges.erase(txn);
}

}  // namespace netsplit::spanner
