// A producer's id, and its side of a transaction.
#include "core/protocols/kafka/clients/producer_client.h"

namespace netsplit::kafka {
namespace {

constexpr Label kTransactionCommitted{"transaction committed"};
constexpr Label kTransactionFailed{"transaction not committed"};
constexpr Label kProducerFenced{"producer fenced"};

}  // namespace

void ProducerClient::begin_transaction() {
  stage = Stage::open;
  ++transaction;
  doomed = used = false;
  outcome.reset();
}

void ProducerClient::end_transaction(bool commit, std::optional<OffsetCommit> positions, Turn& turn) {
  stage = Stage::ending;
  commits = commit && !doomed;
  if (commits) offsets = std::move(positions);
  if (!commits) turn.emit({.kind = RecordEvent::Kind::aborted, .transaction = transaction});
}

/// Something of the transaction has failed: it can only abort.
void ProducerClient::doom(Turn& turn) {
  if (!std::exchange(doomed, true)) turn.emit({.kind = RecordEvent::Kind::aborted, .transaction = transaction});
  commits = false;
  offsets.reset();
}

void ProducerClient::advance_transaction(Turn& turn) {
  if (stage == Stage::ready || stage == Stage::fenced || !cluster.metadata || cluster.calls.busy(Lane::transaction) ||
      cluster.calls.busy(Lane::offsets))
    return;
  if (stage == Stage::ending && is_idle() && !used && !offsets) return conclude(commits, doomed, turn);
  if (!turn.passed(ask_after)) return;
  const NodeId coordinator =
      by.id.empty() ? cluster.any_broker(common) : cluster.coordinator(kTransactionsTopic, by.id);
  if (coordinator == kNobody) return;
  const Patience patience{common.request_timeout};
  if (stage == Stage::needs_id)
    return cluster.calls.send(coordinator, Lane::transaction, InitProducerId{{}, by, settings.transaction_timeout},
                              patience, turn);
  const NodeId group = offsets ? cluster.coordinator(kOffsetsTopic, offsets->member.group) : kNobody;
  if (!cluster.image().epoch_per_transaction && !doomed) {
    Partitions fresh;
    for (const auto& [id, queue] : queues)
      if (!queue.batches.empty()) fresh.push_back(id);
    if (group != kNobody) fresh.push_back(*cluster.image().home_of(kOffsetsTopic, offsets->member.group));
    std::erase_if(fresh, [&](PartitionId id) { return has(added, id); });
    used = used || !fresh.empty();
    if (!fresh.empty())
      return cluster.calls.send(coordinator, Lane::transaction, AddPartitionsToTxn{{}, by, fresh}, patience, turn);
  }
  if (stage != Stage::ending || !is_idle()) return;
  if (!offsets) return cluster.calls.send(coordinator, Lane::transaction, EndTxn{{}, by, commits}, patience, turn);
  if (group == kNobody) return;
  used = true;
  offsets->by = by;
  cluster.calls.send(group, Lane::offsets, *offsets, patience, turn);
}

void ProducerClient::on_coordinator(const Ended& ended, Turn& turn) {
  if (coordinator_moved(ended.error) || ended.error == Error::concurrent_transactions) {
    ask_after = turn.now + (coordinator_moved(ended.error) ? common.retry_backoff : ms(20));
    return;
  }
  const bool ok = ended.error == Error::none;
  if (!ok) last_error = ended.error;
  if (const auto* epoch = ended.response.as<ProducerEpoch>()) {
    by.producer = epoch->producer;
    by.epoch = epoch->epoch;
  }
  if (ended.request.as<InitProducerId>()) {
    stage = ok ? Stage::ready : Stage::fenced;
    if (settings.transactional()) queues.clear();
    if (!ok) turn.out.note(kProducerFenced);
  } else if (ended.request.as<EndTxn>()) {
    // A failure may have left a gap in its sequence numbers. A refusal may be for a timeout, which a new epoch may get over.
    conclude(ok && commits, !ok || (doomed && !cluster.image().epoch_per_transaction), turn);
  } else if (!ok) {
    doom(turn);
  } else if (const auto* add = ended.request.as<AddPartitionsToTxn>()) {
    added.insert(added.end(), add->partitions.begin(), add->partitions.end());
  } else {
    offsets.reset();
  }
}

void ProducerClient::conclude(bool committed, bool needs_epoch, Turn& turn) {
  turn.out.note(committed ? kTransactionCommitted : kTransactionFailed);
  if (committed) {
    turn.emit({.kind = RecordEvent::Kind::committed, .transaction = transaction});
    for (RecordEvent& event : written) turn.emit(std::move(event));
  }
  failed_transactions = committed ? 0 : failed_transactions + (needs_epoch || doomed ? 1 : 0);
  written.clear();
  added.clear();
  doomed = false;
  outcome = committed;
  stage = needs_epoch ? Stage::needs_id : Stage::ready;
  turn.wake_at(turn.now + ms(1));  // The application may wait for this.
}

}  // namespace netsplit::kafka
