#include "core/protocols/kafka/transaction_coordinator.h"

namespace netsplit::kafka {
namespace {

using TxnState = Transaction::State;
constexpr Label kTransactionTimedOut{"transaction timed out"};

void write_down(Transaction& t, Coordination& c) {
  c.write(t);
  t.written = c.end;
}

bool is_busy(const Transaction& t, const Coordination& c) { return t.is_ending() || t.written > c.high_watermark; }

/// `own`: for the producer itself, which may learn the new epoch by asking with the old one.
void bump_epoch(Transaction& t, bool own) {
  t.last_epoch = own ? t.by.epoch : kNone;
  ++t.by.epoch;
}

void decide(Transaction& t, bool commit, bool new_epoch, Coordination& c) {
  t.new_epoch = new_epoch;
  if (t.partitions.empty())
    t.state = commit ? TxnState::complete_commit : TxnState::complete_abort;
  else
    t.state = commit ? TxnState::prepare_commit : TxnState::prepare_abort;
  write_down(t, c);
}

}  // namespace

void TransactionCoordinator::load(const Log& log) {
  for (const Stored& stored : log.batches) {
    const auto* t = stored.batch().state.as<Transaction>();
    if (Transaction* known = t ? find(t->by) : nullptr)
      *known = *t;
    else if (t)
      transactions.emplace(t->by.id, *t);
  }
  for (auto& [id, t] : transactions) {
    t.written = log.end;
    t.mark_after = {};
  }
}

Transaction* TransactionCoordinator::find(const Transactor& by) {
  for (auto at = transactions.lower_bound(by.id); at != transactions.end() && at->second.by.id == by.id; ++at)
    if (at->second.by.producer == by.producer) return &at->second;
  return nullptr;
}

void TransactionCoordinator::on_init(const Caller& caller, const InitProducerId& m, ProducerId unused,
                                     Coordination& c) {
  Transaction* known = find(m.by);
  if (const auto at = transactions.find(m.by.id);
      !known && at != transactions.end() && c.config.mutation != Mutation::no_fencing)
    known = &at->second;
  Transaction& t = known ? *known : transactions.emplace(m.by.id, Transaction{.by = {m.by.id, unused, kNone}})->second;
  const bool own = m.by.producer != kNone && t.by.epoch != kNone;
  const bool repeats = own && m.by.epoch == t.last_epoch;
  if (own && (m.by.producer != t.by.producer || (m.by.epoch != t.by.epoch && !repeats)))
    return c.conclude(caller, Error::producer_fenced);
  if (is_busy(t, c)) return c.conclude(caller, Error::concurrent_transactions);
  if (!repeats) {
    bump_epoch(t, own);
    t.timeout = m.timeout;
    if (t.state == TxnState::ongoing) {
      decide(t, false, true, c);
      return c.conclude(caller, Error::concurrent_transactions);
    }
    t.state = TxnState::empty;
    write_down(t, c);
  }
  c.reply(caller, ProducerEpoch{{}, t.by.producer, t.by.epoch});
}

Error TransactionCoordinator::on_add(const AddPartitionsToTxn& m, Coordination& c) {
  Transaction* t = find(m.by);
  if (!t || t->by.epoch != m.by.epoch) return Error::producer_fenced;
  if (t->is_ending()) return Error::concurrent_transactions;
  const auto known = [&](PartitionId id) { return has(t->partitions, id); };
  if (std::all_of(m.partitions.begin(), m.partitions.end(), known)) return Error::none;
  if (m.verify_only) return Error::invalid_txn_state;
  if (t->state != TxnState::ongoing) t->began = c.turn.out.now();
  t->state = TxnState::ongoing;
  for (const PartitionId id : m.partitions)
    if (!known(id)) t->partitions.push_back(id);
  write_down(*t, c);
  return Error::none;
}

void TransactionCoordinator::on_end(const Caller& caller, const EndTxn& m, Coordination& c) {
  Transaction* t = find(m.by);
  const bool bumps = c.image.epoch_per_transaction;
  if (!t || (t->by.epoch != m.by.epoch && (!bumps || t->last_epoch != m.by.epoch)))
    return c.conclude(caller, Error::producer_fenced);
  const bool current = t->by.epoch == m.by.epoch;
  if (is_busy(*t, c)) return c.conclude(caller, Error::concurrent_transactions);
  if (current && (t->state == TxnState::ongoing || (bumps && !m.commit))) {
    if (bumps) bump_epoch(*t, true);
    decide(*t, m.commit, bumps, c);
  } else if ((bumps && current) || t->state != (m.commit ? TxnState::complete_commit : TxnState::complete_abort)) {
    // Otherwise it is taken for a retry. In version 1 nothing says of which transaction.
    return c.conclude(caller, Error::invalid_txn_state);
  }
  c.reply(caller, ProducerEpoch{{}, t->by.producer, t->by.epoch});
}

void TransactionCoordinator::on_marked(const WriteTxnMarkers& request, const ProduceResponse* response,
                                       Coordination& c) {
  Transaction* t = find(request.by);
  if (!t || t->marking == 0) return;
  if (response)
    for (const ProduceResponse::Part& part : response->parts)
      if (part.error == Error::none || part.error == Error::invalid_producer_epoch)
        std::erase(t->partitions, part.partition);
  if (--t->marking > 0) return;
  if (t->partitions.empty())
    decide(*t, t->state == TxnState::prepare_commit, false, c);
  else
    t->mark_after = c.turn.after(ms(100));
}

void TransactionCoordinator::abort_overdue(Coordination& c) {
  for (auto& [id, t] : transactions) {
    if (t.state != TxnState::ongoing || c.turn.out.now() <= t.began + t.timeout) continue;
    c.turn.out.note(kTransactionTimedOut);
    bump_epoch(t, c.image.epoch_per_transaction);  // In version 1 a timeout fences the producer for good.
    decide(t, false, true, c);
  }
}

}  // namespace netsplit::kafka
