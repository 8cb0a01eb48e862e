#pragma once
#include <map>
#include <string>

#include "core/protocols/kafka/coordination.h"
#include "core/protocols/kafka/storage/log.h"
#include "core/protocols/kafka/transaction_messages.h"

// The transactions of one partition of __transaction_state (KIP-98). It is two-phase commit without votes: the decision is written
// to this log, and then a marker to each partition. With KIP-890 the markers have a new epoch, which shuts out all that is late.
// Simplified: epochs never run out, and ids never expire.
namespace netsplit::kafka {

/// Also its record in the log.
struct Transaction {
  static constexpr std::string_view kName = "transaction state";
  enum class State : std::uint8_t { empty, ongoing, prepare_commit, prepare_abort, complete_commit, complete_abort };
  Transactor by;
  Epoch last_epoch = kNone;  ///< of a producer that may not have heard of its new one
  State state = State::empty;
  bool new_epoch = false;  ///< its markers have one
  Partitions partitions;   ///< while it ends: those without a marker
  Duration timeout{};
  Time began{};  ///< by the wall clock
  // In memory only.
  Offset written = 0;         ///< this state counts when the high watermark is here
  std::uint32_t marking = 0;  ///< requests for markers that are in flight
  Time mark_after{};

  bool is_ending() const { return state == State::prepare_commit || state == State::prepare_abort; }
  void describe(Describer& d) const { d.text("transactional id", by.id); }
  bool operator==(const Transaction&) const = default;
};

struct TransactionCoordinator {
  std::multimap<std::string, Transaction> transactions;  ///< one for each id, but for the mutation no_fencing

  void load(const Log& log);
  /// `unused` is a producer id for one that needs it.
  void on_init(const Caller& caller, const InitProducerId& m, ProducerId unused, Coordination& c);
  Error on_add(const AddPartitionsToTxn& m, Coordination& c);
  void on_end(const Caller& caller, const EndTxn& m, Coordination& c);
  /// `response` is null when the request has failed as a whole.
  void on_marked(const WriteTxnMarkers& request, const ProduceResponse* response, Coordination& c);
  void abort_overdue(Coordination& c);
  bool operator==(const TransactionCoordinator&) const = default;

 private:
  /// Null unless the producer is the one that this id has.
  Transaction* find(const Transactor& by);
};

}  // namespace netsplit::kafka
