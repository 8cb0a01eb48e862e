// Transaction records: heartbeats, commits, pushes, the recovery of a parallel commit's status, and cleaning up.
#include "core/protocols/cockroach/mvcc/evaluator.h"

namespace netsplit::cockroach {
namespace {

/// So long a record stays at least, so that a repeated commit learns how it went.
constexpr Duration kRecordKept = 2 * kTxnLiveness;
constexpr Duration kWaitRemembered = 1s;

/// Stands for the record among latches, and in the timestamp cache.
std::string latch_of(const TxnMeta& txn) { return '\0' + std::to_string(txn.id); }

/// As std::map::find. Most chores are looked for while they are the latest.
auto find_recent(std::map<TxnId, Evaluator::Chore>& chores, TxnId txn) {
  if (chores.empty()) return chores.end();
  const auto last = std::prev(chores.end());
  return last->first < txn ? chores.end() : last->first == txn ? last : chores.find(txn);
}

Told status_of(const TxnRecord& record) { return {.write_at = record.at, .status = record.status}; }

bool has_expired(const TxnRecord& record, Timestamp now) { return record.active + kTxnLiveness < now; }

}  // namespace

Evaluator::Blocked Evaluator::on_record(const Job& job, const Ask& ask, Replica& replica) {
  if (std::string latch = latch_of(ask.txn); latches.contains(latch)) return Obstacle{std::move(latch)};
  const TxnRecord* stored = replica.data().record(ask.txn);
  TxnRecord record = stored ? *stored : TxnRecord{.txn = ask.txn, .active = ask.txn.since};
  if (!stored && ask.txn.since <= replica.data().record_threshold) record.status = TxnStatus::gone;
  const bool coordinator = ask.method == Method::heartbeat || ask.method == Method::end_txn;
  if (coordinator && record.status == TxnStatus::aborted && replica.config().mutation == Mutation::revive_aborted)
    record.status = TxnStatus::pending;

  bool changed = !is_final(record.status);
  if (!changed) {
    // Whoever aborted it may not have known its keys.
    if (ask.method == Method::end_txn && record.status != TxnStatus::committed) {
      record.held = ask.held;
      clean_up(record, replica);
    }
  } else if (ask.method == Method::heartbeat) {
    record.active.forward(replica.now());
  } else if (ask.method == Method::end_txn) {
    changed = record.status != ask.status;
    const Timestamp lowest = reads.lowest_write(latch_of(ask.txn), ask.txn.id);
    if (record.status == TxnStatus::pending && ask.status != TxnStatus::aborted && ask.write_at < lowest &&
        !ask.force) {
      tell(job.caller, {.trouble = Trouble::pushed, .write_at = lowest}, replica);
      return {};
    }
    const Timestamp at = record.status == TxnStatus::staging ? record.at : std::max(ask.write_at, lowest);
    record = {ask.txn, ask.status, at, replica.now(), ask.held};
  } else if (ask.method == Method::recover_txn) {
    record.status = ask.status;
    replica.out().note(ask.status == TxnStatus::committed ? kRecoveredCommit : kRecoveredAbort, ask.txn.id);
  } else {
    changed = ask.method == Method::push_txn && push_aborts(ask, record, replica);
    if (changed) record.status = TxnStatus::aborted;
  }
  if (changed) {
    store(std::move(record), job.caller, replica);
    return {};
  }
  Told told = status_of(record);
  if (const auto known = dependents.find(ask.txn.id); known != dependents.end() && ask.method == Method::query_txn)
    for (const auto& [id, when] : known->second)
      if (replica.out().elapsed() - when < kWaitRemembered) told.waiting.push_back(id);
  tell(job.caller, std::move(told), replica);
  return {};
}

bool Evaluator::push_aborts(const Ask& ask, const TxnRecord& record, Replica& replica) {
  const bool expired = has_expired(record, replica.now());
  if (record.status == TxnStatus::staging && replica.config().mutation != Mutation::abort_staging) {
    // It may be committed already, and its client may know.
    if (expired) recover(record, replica);
    return false;
  }
  if (expired || ask.force) {
    replica.out().note(expired ? kExpiredAborted : kDeadlockBroken, ask.txn.id);
    return true;
  }
  // Its commit will find this mark, or the low-water mark of a later lease.
  if (ask.write_at != kEarliest) reads.add(latch_of(ask.txn), key_after(latch_of(ask.txn)), {ask.write_at});
  for (const TxnId id : ask.waiting)
    if (id != ask.txn.id) dependents[ask.txn.id][id] = replica.out().elapsed();
  return false;
}

void Evaluator::store(TxnRecord record, Caller caller, Replica& replica) {
  Batch batch;
  Proposal proposal{.latched = {latch_of(record.txn)}, .caller = caller, .told = Value::of(status_of(record))};
  if (record.status == TxnStatus::aborted) proposal.deeds.push_back({Deed::Kind::aborted, record.txn.id});
  if (is_final(record.status)) {
    // Its intents in this range are resolved in the same round of consensus.
    std::vector<Held> elsewhere;
    for (Held& held : record.held) {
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
    cleanups.emplace_hint(cleanups.end(), record.txn.id, Chore{record.held.size()});
  }
  for (const Held& held : record.held)
    send({.method = Method::resolve_intent,
          .txn = record.txn,
          .key = held.key,
          .write_at = committed ? record.at : kEarliest,
          .held = {held},
          .status = record.status},
         0, replica);
}

/// It is committed if each write that was in flight is there. Asking for one that is not keeps it from ever counting.
void Evaluator::recover(const TxnRecord& record, Replica& replica) {
  const auto [chore, is_new] = recoveries.try_emplace(record.txn.id);
  if (!is_new) return;
  for (const Held& held : record.held) {
    if (!held.in_flight) continue;
    ++chore->second.left;
    send({.method = Method::query_intent, .txn = record.txn, .key = held.key, .write_at = record.at, .held = {held}}, 0,
         replica);
  }
}

void Evaluator::chore_answered(const Ask& ask, const Told* told, Replica& replica) {
  const bool recovers = ask.method == Method::query_intent;
  if (!recovers && ask.status != TxnStatus::committed) return;
  std::map<TxnId, Chore>& chores = recovers ? recoveries : cleanups;
  const auto found = find_recent(chores, ask.txn.id);
  if (found == chores.end()) return;
  Chore& chore = found->second;
  const bool missing = told && told->trouble != Trouble::none;
  chore.failed = chore.failed || !told || missing;
  const bool last = --chore.left == 0;
  const bool all = last && !chore.failed;
  if (last && (recovers || chore.failed)) chores.erase(found);
  if (recovers && (missing || all))
    run_own({.method = Method::recover_txn, .txn = ask.txn, .status = all ? TxnStatus::committed : TxnStatus::aborted},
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
    const auto chore = cleanups.find(record.txn.id);
    const bool clean = record.status == TxnStatus::aborted || record.held.empty() ||
                       (chore != cleanups.end() && chore->second.left == 0);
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
