#pragma once
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/contracts/database.h"
#include "core/protocols/spanner/config.h"

namespace netsplit::spanner {

using database::TxnId;

/// A key or a range of keys in one directory, as it is read or locked.
struct Span {
  DirectoryId directory = 0;
  std::string key = {};
  std::string end = {};  ///< of a range; empty if it has no end
  bool range = false;
  bool exclusive = false;

  static Span whole(DirectoryId directory) { return {directory, {}, {}, true, true}; }
  bool covers(const std::string& other) const {
    return range ? key <= other && (end.empty() || other < end) : key == other;
  }
  bool conflicts(const Span& o) const {
    return directory == o.directory && (exclusive || o.exclusive) && (covers(o.key) || o.covers(key));
  }
  std::string text() const { return !range ? key : end.empty() ? "all keys" : key + " to " + end; }
  bool operator==(const Span&) const = default;
};

/// A leader's lock table (section 2.1). It knows who holds what; who has to yield is the leader's business.
struct LockTable {
  std::map<std::pair<std::string, TxnId>, Span> keys;
  std::multimap<TxnId, Span> ranges;

  /// Adds those who hold a lock that conflicts with this one.
  void find_conflicts(const Span& wanted, std::vector<TxnId>& holders) const;
  /// False if the transaction has it already.
  bool grant(TxnId txn, const Span& lock);
  void release(TxnId txn, const std::vector<Span>& held);
  bool operator==(const LockTable&) const = default;
};

}  // namespace netsplit::spanner
