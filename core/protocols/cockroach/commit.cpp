// How a gateway ends a transaction.
#include "core/protocols/cockroach/gateway.h"

namespace netsplit::cockroach {

TxnRequest Gateway::end_txn(const Txn& txn, TxnStatus status) {
  return {.method = Method::end_txn,
          .txn = txn.meta,
          .write_at = txn.write_at,
          .held = txn.held,
          .status = status,
          .force = txn.seen.empty()};
}

void Gateway::commit(Txn& txn, Sender& sender) {
  if (txn.read_at < txn.write_at) return refresh(txn, txn.write_at, TxnError::none, sender);
  if (txn.held.empty()) return acknowledge(txn, sender);
  for (const LockedKey& held : txn.held)
    if (held.in_flight && sender.config().mutation != Mutation::commit_unproven)
      ask_for(txn, {.method = Method::query_intent, .key = held.key, .write_at = txn.write_at, .held = {held}}, sender);
  if (txn.asked.empty()) {
    txn.phase = Phase::ending;
    ask_for(txn, end_txn(txn, TxnStatus::committed), sender);
  } else if (sender.config().parallel_commits) {
    txn.phase = Phase::staging;
    ask_for(txn, end_txn(txn, TxnStatus::staging), sender);
  } else {
    txn.phase = Phase::proving;
  }
}

void Gateway::commit_answered(Txn& txn, const TxnRequest& args, const TxnResponse& response, Sender& sender) {
  if (args.method == Method::end_txn) txn.write_at.forward(response.write_at);
  if (response.error == TxnError::pushed) {
    // No leaseholder will ever take that attempt.
    cancel_requests(txn, sender);
    txn.phase = Phase::refreshing;
    return ++txn.pushes > kMostRefreshes ? restart(txn, "RETRY_SERIALIZABLE", sender) : commit(txn, sender);
  }
  if (response.error != TxnError::none) {
    // The intent was lost, or somebody has recovered the commit and resolved it. Only the record knows.
    cancel_requests(txn, sender);
    txn.phase = Phase::ending;
    return ask_for(txn, end_txn(txn, TxnStatus::aborted), sender);
  }
  if (response.status == TxnStatus::gone) return give_up(txn, sender);
  if (response.status == TxnStatus::committed) return acknowledge(txn, sender);
  if (response.status == TxnStatus::aborted)
    return restart(
        txn, args.status == TxnStatus::aborted ? "RETRY_ASYNC_WRITE_FAILURE" : "ABORT_REASON_ABORTED_RECORD_FOUND",
        sender);
  if (!txn.asked.empty()) return;
  if (txn.phase == Phase::proving) {
    for (LockedKey& held : txn.held) held.in_flight = false;
    return commit(txn, sender);
  }
  // It is implicitly committed. The record is told, so that nobody else has to find that out.
  ++counts.parallel_commits;
  sender.send(addressed(end_txn(txn, TxnStatus::committed)));
  acknowledge(txn, sender);
}

/// Tells the client, once the clock has passed the commit: whoever begins after that finds it at least uncertain.
void Gateway::acknowledge(Txn& txn, Sender& sender) {
  cancel_requests(txn, sender);
  const bool wrote = std::any_of(txn.held.begin(), txn.held.end(), [](const LockedKey& held) { return held.writes; });
  const Timestamp until =
      wrote && sender.config().linearizable ? txn.write_at + sender.config().max_offset : txn.write_at;
  Timestamp now = sender.now();
  // A push can leave it a few logical ticks ahead, and each reading is one.
  for (int i = 0; i < 16 && now <= until && now.wall == until.wall; ++i) now = sender.now();
  if (now <= until) {
    if (std::exchange(txn.phase, Phase::commit_wait) != Phase::commit_wait) ++counts.commit_waits;
    const Duration left = until.wall - sender.out().now() + us(1);
    return sender.out().arm({kCommitWait, txn.meta.id}, std::clamp<Duration>(left, us(1), 1s));
  }
  ++counts.commits;
  if (wrote) sender.emit({TxnEvent::Kind::acknowledged, txn.meta.id, {}, txn.write_at});
  connections.committed(txn.meta.id, txn.write_at.wall, sender.out());
  forget(txn, sender);
}

void Gateway::restart(Txn& txn, std::string_view reason, Sender& sender) {
  ++counts.restarts;
  connections.fail(txn.meta.id, database::Status::conflict, "40001: restart transaction: " + std::string(reason),
                   sender.out());
  roll_back(txn, sender);
}

void Gateway::roll_back(Txn& txn, Sender& sender) {
  if (txn.meta.anchored() && txn.phase < Phase::staging) sender.send(addressed(end_txn(txn, TxnStatus::aborted)));
  forget(txn, sender);
}

/// A range has not answered, or no longer knows. Without heartbeats, others will settle a commit that was under way.
void Gateway::give_up(Txn& txn, Sender& sender) {
  if (txn.phase >= Phase::staging) {
    ++counts.ambiguous;
    connections.fail(txn.meta.id, database::Status::unknown, "40003: result is ambiguous", sender.out());
  } else {
    connections.fail(txn.meta.id, database::Status::unavailable, "replica unavailable", sender.out());
  }
  roll_back(txn, sender);
}

void Gateway::cancel_requests(Txn& txn, Sender& sender) {
  for (const RequestId id : std::exchange(txn.asked, {})) {
    sender.cancel(id);
    pending.erase(id);
  }
}

void Gateway::forget(Txn& txn, Sender& sender) {
  const TxnId id = txn.meta.id;
  cancel_requests(txn, sender);
  if (txn.meta.anchored()) sender.out().cancel({kHeartbeat, id});
  txns.erase(id);
}

}  // namespace netsplit::cockroach
