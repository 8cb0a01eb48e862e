// Transaction records: heartbeats, commits, pushes, the recovery of a parallel commit's status, and cleaning up.
#include "core/protocols/cockroach/mvcc/evaluator.h"

namespace netsplit::cockroach {
namespace {

/// A record is kept at least this long, so that a retried commit can learn its outcome.
constexpr Duration kRecordKept = 2 * kTxnLiveness;
constexpr Duration kWaitRemembered = 1s;

/// The key that represents a transaction's record among the latches and in the timestamp cache.
std::string latch_of(const TxnMeta& txn) { return '\0' + std::to_string(txn.id); }

/// Like std::map::find, but faster in the common case: most lookups are for the newest entry.
auto find_recent(std::map<TxnId, Evaluator::Fanout>& fanouts, TxnId txn) {
  if (fanouts.empty()) return fanouts.end();
  const auto last = std::prev(fanouts.end());
  return last->first < txn ? fanouts.end() : last->first == txn ? last : fanouts.find(txn);
}

TxnResponse status_of(const TxnRecord& record) { return {.write_at = record.at, .status = record.status}; }

bool has_expired(const TxnRecord& record, Timestamp now) { return record.active + kTxnLiveness < now; }

}  // namespace

Evaluator::Blocked Evaluator::on_record(const Job& job, const TxnRequest& args, Replica& replica) {
  if (std::string latch = latch_of(args.txn); latches.contains(latch)) return Conflict{std::move(latch)};
  const TxnRecord* stored = replica.data().record(args.txn);
  TxnRecord record = stored ? *stored : TxnRecord{.txn = args.txn, .active = args.txn.since};
  if (!stored && args.txn.since <= replica.data().record_threshold) record.status = TxnStatus::gone;
  const bool coordinator = args.method == Method::heartbeat || args.method == Method::end_txn;
  if (coordinator && record.status == TxnStatus::aborted && replica.config().mutation == Mutation::revive_aborted)
    record.status = TxnStatus::pending;

  bool changed = !is_final(record.status);
  if (!changed) {
    // The pusher that aborted the transaction may not have known its keys.
    if (args.method == Method::end_txn && record.status != TxnStatus::committed) {
      record.held = args.held;
      clean_up(record, replica);
    }
  } else if (args.method == Method::heartbeat) {
    record.active.forward(replica.now());
  } else if (args.method == Method::end_txn) {
    changed = record.status != args.status;
    const Timestamp lowest = reads.lowest_write(latch_of(args.txn), args.txn.id);
    if (record.status == TxnStatus::pending && args.status != TxnStatus::aborted && args.write_at < lowest &&
        !args.force) {
      respond(job.caller, {.error = TxnError::pushed, .write_at = lowest}, replica);
      return {};
    }
    const Timestamp at = record.status == TxnStatus::staging ? record.at : std::max(args.write_at, lowest);
    record = {args.txn, args.status, at, replica.now(), args.held};
  } else if (args.method == Method::recover_txn) {
    record.status = args.status;
    replica.out().note(args.status == TxnStatus::committed ? kRecoveredCommit : kRecoveredAbort, args.txn.id);
  } else {
    changed = args.method == Method::push_txn && push_aborts(args, record, replica);
    if (changed) record.status = TxnStatus::aborted;
  }
  if (changed) {
    store(std::move(record), job.caller, replica);
    return {};
  }
  TxnResponse response = status_of(record);
  if (const auto known = dependents.find(args.txn.id); known != dependents.end() && args.method == Method::query_txn)
    for (const auto& [id, when] : known->second)
      if (replica.out().elapsed() - when < kWaitRemembered) response.waiting.push_back(id);
  respond(job.caller, std::move(response), replica);
  return {};
}

bool Evaluator::push_aborts(const TxnRequest& args, const TxnRecord& record, Replica& replica) {
  const bool expired = has_expired(record, replica.now());
  if (record.status == TxnStatus::staging && replica.config().mutation != Mutation::abort_staging) {
    // It may be committed already, and its client may know.
    if (expired) recover(record, replica);
    return false;
  }
  if (expired || args.force) {
    replica.out().note(expired ? kExpiredAborted : kDeadlockBroken, args.txn.id);
    return true;
  }
  // Its commit will find this mark, or the low-water mark of a later lease.
  if (args.write_at != kEarliest) reads.add(latch_of(args.txn), key_after(latch_of(args.txn)), {args.write_at});
  for (const TxnId id : args.waiting)
    if (id != args.txn.id) dependents[args.txn.id][id] = replica.out().elapsed();
  return false;
}

void Evaluator::store(TxnRecord record, Caller caller, Replica& replica) {
  Batch batch;
  Proposal proposal{.latched = {latch_of(record.txn)}, .caller = caller, .response = Value::of(status_of(record))};
  if (record.status == TxnStatus::aborted) proposal.events.push_back({TxnEvent::Kind::aborted, record.txn.id});
  if (is_final(record.status)) {
    // Its intents in this range are resolved in the same round of consensus.
    std::vector<LockedKey> elsewhere;
    for (LockedKey& held : record.held) {
      const std::size_t before = batch.resolutions.size();
      if (replica.span().contains(held.key) && !latches.contains(held.key))
        add_resolution(held, record.txn.id, {record.status, record.at}, batch, proposal, replica);
      if (batch.resolutions.size() == before) elsewhere.push_back(std::move(held));
    }
    record.held = std::move(elsewhere);
  }
  batch.record = Value::of(std::move(record));
  propose(std::move(batch), std::move(proposal), replica);
}

void Evaluator::clean_up(const TxnRecord& record, Replica& replica) {
  // Only a committed record has to outlive its intents: one that is missing counts as aborted.
  const bool committed = record.status == TxnStatus::committed;
  if (committed && !record.held.empty()) {
    if (find_recent(cleanups, record.txn.id) != cleanups.end()) return;
    cleanups.emplace_hint(cleanups.end(), record.txn.id, Fanout{record.held.size()});
  }
  for (const LockedKey& held : record.held)
    send({.method = Method::resolve_intent,
          .txn = record.txn,
          .key = held.key,
          .write_at = committed ? record.at : kEarliest,
          .held = {held},
          .status = record.status},
         0, replica);
}

/// A STAGING transaction is committed if all its in-flight writes exist. Querying a missing write prevents it from ever succeeding.
void Evaluator::recover(const TxnRecord& record, Replica& replica) {
  const auto [fanout, is_new] = recoveries.try_emplace(record.txn.id);
  if (!is_new) return;
  for (const LockedKey& held : record.held) {
    if (!held.in_flight) continue;
    ++fanout->second.left;
    send({.method = Method::query_intent, .txn = record.txn, .key = held.key, .write_at = record.at, .held = {held}}, 0,
         replica);
  }
}

void Evaluator::fanout_answered(const TxnRequest& args, const TxnResponse* response, Replica& replica) {
  const bool recovers = args.method == Method::query_intent;
  if (!recovers && args.status != TxnStatus::committed) return;
  std::map<TxnId, Fanout>& fanouts = recovers ? recoveries : cleanups;
  const auto found = find_recent(fanouts, args.txn.id);
  if (found == fanouts.end()) return;
  Fanout& fanout = found->second;
  const bool missing = response && response->error != TxnError::none;
  fanout.failed = fanout.failed || !response || missing;
  const bool last = --fanout.left == 0;
  const bool all = last && !fanout.failed;
  if (last && (recovers || fanout.failed)) fanouts.erase(found);
  if (recovers && (missing || all))
    run_own({.method = Method::recover_txn, .txn = args.txn, .status = all ? TxnStatus::committed : TxnStatus::aborted},
            replica);
}

/// Finishes what coordinators and earlier leaseholders have left, and removes old records.
void Evaluator::sweep(Replica& replica) {
  static constexpr int kAtOnce = 1024;
  const Timestamp now = replica.now();
  const Tree& records = replica.data().records;
  Batch batch;
  Proposal proposal;
  const Tree::Item* item = records.first_from(swept.first, swept.second);
  for (int i = 0; item && i < kAtOnce; ++i, item = records.after(*item)) {
    const TxnRecord& record = *item->value.as<TxnRecord>();
    if (!is_final(record.status)) {
      if (has_expired(record, now)) run_own({.method = Method::push_txn, .txn = record.txn}, replica);
      continue;
    }
    const auto fanout = cleanups.find(record.txn.id);
    const bool clean = record.status == TxnStatus::aborted || record.held.empty() ||
                       (fanout != cleanups.end() && fanout->second.left == 0);
    if (!clean) clean_up(record, replica);
    if (!clean || now < record.active + kRecordKept || latches.contains(latch_of(record.txn))) continue;
    cleanups.erase(record.txn.id);
    batch.removed.push_back(record.txn);
    proposal.latched.push_back(latch_of(record.txn));
  }
  if (!batch.removed.empty()) propose(std::move(batch), std::move(proposal), replica);
  const Time elapsed = replica.out().elapsed();
  swept = item ? std::pair{item->key, item->at} : std::pair{std::string{}, kEarliest};
  sweep_at = item ? elapsed + ms(20) : kForever;
  for (auto known = dependents.begin(); known != dependents.end();) {
    std::erase_if(known->second, [&](const auto& entry) { return elapsed - entry.second >= kWaitRemembered; });
    known = known->second.empty() ? dependents.erase(known) : std::next(known);
  }
}

}  // namespace netsplit::cockroach
