#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/contracts/database.h"
#include "core/protocols/cross_shard/stores.h"

// What a gateway remembers of a transaction. A crash loses all of it.
namespace netsplit::cross_shard {

/// The value of a key in a store, as it was last seen.
struct Seen {
  std::string value;
  bool exists = false;
  bool operator==(const Seen&) const = default;
};

/// A row that a transaction has touched.
struct Touched {
  std::vector<database::Request> writes;  ///< kept back until the commit
  bool pinned = false;                    ///< the transaction may commit only if the row still has this version
  bool locked = false;
  std::uint64_t version = 0;
  database::Content content;  ///< of that version
  std::optional<Seen> seen;
  database::Content after_writes(database::Content before) const;
  bool operator==(const Touched&) const = default;
};

/// A phase is over when it has no tasks left.
enum class Phase : std::uint8_t { idle, listing, reading, preparing, validating, deciding, committed, aborted };

struct Txn {
  Phase phase = Phase::idle;
  bool serializable = true;
  database::Request request;  ///< the latest
  Time deadline{};
  std::map<std::string, Touched> rows;
  std::vector<KeyRange> scanned;  ///< if it is serializable
  std::set<TaskId> tasks;
  std::optional<std::uint32_t> slot;  ///< of its record, once it prepares
  std::uint64_t turn = 0;
  Time since{};  ///< when its commit began, by the wall clock
  bool has_scanned(std::string_view key) const;
  /// A row that an earlier scan has not found must stay unwritten, so it is pinned at version 0.
  Touched& touch(const std::string& key);
  bool operator==(const Txn&) const = default;
};

/// One thing to be done about one key, with one request to a store at a time.
struct Task {
  enum class Goal : std::uint8_t {
    peek,  ///< read what is committed
    read,  ///< the same, when there is no lock, and pin it
    list,  ///< read an index row
    prepare,
    validate,
    decide,
    release,
  };
  enum class Step : std::uint8_t { look, enlist, lock, consult, abort_holder, roll_forward, roll_back, wait };
  database::TxnId txn = 0;
  Goal goal = Goal::peek;
  Step step = Step::look;
  std::string key;
  Seen row;
  IndexRow index;  ///< that it reads, or puts its key into
  std::uint32_t page = 0;
  database::TxnId holder = 0;  ///< of the lock that it met last
  std::uint32_t waits = 0;
  bool is_blocked() const { return step == Step::consult || step == Step::abort_holder || step == Step::wait; }
  bool operator==(const Task&) const = default;
};

/// One of a gateway's transaction records.
struct Slot {
  std::uint64_t turn = 0;
  Seen record;
  bool operator==(const Slot&) const = default;
};

/// Emitted when a gateway learns a transaction's decision, or what has become of one of its rows.
struct TxnEvent {
  static constexpr std::string_view kName = "cross_shard.txn_event";
  enum class Kind : std::uint8_t { committed, aborted, row_kept, row_dropped, row_replaced };
  Kind kind = Kind::committed;
  database::TxnId txn = 0;
  std::string key = {};
  std::uint64_t version = 0;  ///< row_replaced: the one that the commit replaces
  void describe(Describer& d) const { d.number("transaction", txn); }
  bool operator==(const TxnEvent&) const = default;
};

}  // namespace netsplit::cross_shard
