#include "core/protocols/cockroach/mvcc/evaluator.h"

namespace netsplit::cockroach {
namespace {

/// What a read or a refresh has come to, in a range's replicated data.
struct Reading {
  Told told;
  std::optional<Evaluator::Obstacle> obstacle = {};
};

const std::string& end_within(const Span& range, const Ask& ask) {
  return !range.end.empty() && range.end < ask.end ? range.end : ask.end;
}

/// Takes the place of the abort span: a transaction that misses one of its own writes must not go on.
Trouble check_own_writes(const RangeData& data, const Span& range, const Ask& ask) {
  for (const Held& held : ask.held) {
    if (!range.contains(held.key)) continue;
    const Intent* intent = data.intent(held.key);
    // A write that was lost and then repeated may have built on another value than the transaction was told.
    if (intent && intent->txn.id == ask.txn.id && intent->sequence >= held.sequence && intent->at <= ask.write_at &&
        intent->told.as<Told>()->base == held.base)
      continue;
    return held.in_flight ? Trouble::write_lost : Trouble::abort_span;
  }
  return Trouble::none;
}

/// A value above the read timestamp may have been committed before the reader began, by a faster clock. It can't have been
/// if it is beyond the maximum offset, or if this node wrote it after the reader had first come by.
void read_key(const RangeData& data, const std::string& key, const Ask& ask, Timestamp local_limit,
              const std::vector<TxnId>& pushed, Reading& reading) {
  Told& told = reading.told;
  const auto doubt = [&](Timestamp at, const Value& version) {
    if (at <= ask.read_at || ask.limit < at || local_limit < version.as<Version>()->local) return false;
    told.trouble = Trouble::uncertain;
    told.read_at.forward(at);
    return true;
  };
  const Intent* intent = data.intent(key);
  if (intent && intent->version && std::find(pushed.begin(), pushed.end(), intent->txn.id) == pushed.end()) {
    if (intent->txn.id == ask.txn.id)
      return told.rows.push_back({key, intent->version.as<Version>()->content, kLatest});
    if (intent->at <= ask.read_at) reading.obstacle = {key, intent->txn};
    if (reading.obstacle || doubt(intent->at, intent->version)) return;
  }
  if (data.collected(key, ask.read_at)) {
    told.trouble = Trouble::collected;
    return;
  }
  const Tree::Item* item = data.version(key, std::max(ask.limit, ask.read_at));
  while (item && item->key == key && ask.read_at < item->at) {
    if (doubt(item->at, item->value)) return;
    item = data.versions.last_before(key, item->at);
  }
  if (item && item->key == key) told.rows.push_back({key, item->value.as<Version>()->content, item->at});
}

bool has_changed(const RangeData& data, const std::string& key, const Ask& ask) {
  const Intent* intent = data.intent(key);
  if (intent && intent->version && intent->txn.id != ask.txn.id && intent->at <= ask.write_at) return true;
  const Tree::Item* item = data.version(key, ask.write_at);
  return (item && ask.read_at < item->at) || data.collected(key, ask.read_at);
}

Reading read_span(const RangeData& data, const Span& range, const Ask& ask, Timestamp local_limit,
                  const std::vector<TxnId>& pushed) {
  Reading reading{{.trouble = check_own_writes(data, range, ask)}};
  const std::string& end = end_within(range, ask);
  const Tree::Item* valued = data.keys.first_in(ask.key, end);
  const Tree::Item* locked = data.intents.first_in(ask.key, end);
  while ((valued || locked) && !reading.obstacle && reading.told.trouble <= Trouble::uncertain) {
    const std::string& key = !locked || (valued && valued->key < locked->key) ? valued->key : locked->key;
    if (key >= end) break;
    if (ask.method == Method::read)
      read_key(data, key, ask, local_limit, pushed, reading);
    else if (has_changed(data, key, ask))
      reading.told.trouble = Trouble::changed;
    if (valued && valued->key == key) valued = data.keys.after(*valued);
    if (locked && locked->key == key) locked = data.intents.after(*locked);
  }
  if (reading.told.trouble != Trouble::none) reading.told.rows.clear();
  return reading;
}

}  // namespace

Value Evaluator::follower_read(const RangeData& data, const Span& range, const KvRequest& request) {
  const Ask* ask = request.body.as<Ask>();
  if (!ask || (ask->method != Method::read && ask->method != Method::refresh)) return {};
  // A follower's clock says nothing of when the leaseholder wrote.
  Reading reading = read_span(data, range, *ask, kLatest, {});
  // An intent that a follower still has may be resolved by now.
  if (reading.obstacle || reading.told.trouble == Trouble::changed) return {};
  return Value::of(std::move(reading.told));
}

void Evaluator::evaluate(Caller caller, const KvRequest& request, Replica& replica) {
  if (!request.body.as<Ask>()) return replica.answer(caller, {});
  run({{caller, request.body, replica.now(), ++turns}}, replica);
  settle(replica);
}

Evaluator::Blocked Evaluator::attempt(const Job& job, Replica& replica) {
  const Ask& ask = *job.ask.as<Ask>();
  if (ask.method <= Method::write && finished.find(ask.txn.id)) {
    tell(job.caller, {.trouble = Trouble::abort_span}, replica);
    return {};
  }
  if (ask.method >= Method::heartbeat) return on_record(job, ask, replica);
  if (!replica.span().contains(ask.key)) {
    // The range has split under a waiter. Only this mistake keeps an evaluator for so long.
    assert(replica.config().mutation == Mutation::serve_after_transfer);
    if (job.caller.node != kNobody) replica.answer(job.caller, {});
    return {};
  }
  if (ask.method == Method::read || ask.method == Method::refresh) return read(job, ask, replica);
  if (latches.contains(ask.key)) return Obstacle{ask.key};
  if (ask.method == Method::query_intent) return query_intent(job, ask, replica);
  if (ask.method == Method::resolve_intent) return resolve(job, ask, replica);
  return write(job, ask, replica);
}

Evaluator::Blocked Evaluator::read(const Job& job, const Ask& ask, Replica& replica) {
  const Timestamp at = ask.method == Method::read ? ask.read_at : ask.write_at;
  const std::string& end = end_within(replica.span(), ask);
  for (const Held& held : ask.held)
    if (latches.contains(held.key)) return Obstacle{held.key};
  for (auto latch = latches.lower_bound(ask.key); latch != latches.end() && latch->first < end; ++latch)
    if (latch->second <= at) return Obstacle{latch->first};

  Observed observed{replica.out().self(), job.came};
  for (const Observed& earlier : ask.observed)
    if (earlier.node == observed.node) observed = earlier;
  const Timestamp local_limit = std::max(observed.at, replica.lease_start());
  Reading reading = read_span(replica.data(), replica.span(), ask, local_limit, job.pushed);
  if (reading.obstacle) return reading.obstacle;
  // After one step to the local limit, nothing that this node has written is uncertain any more.
  if (reading.told.trouble == Trouble::uncertain) reading.told.read_at.forward(std::min(local_limit, ask.limit));
  if (reading.told.trouble == Trouble::none) reads.add(ask.key, end, {at, ask.txn.id});
  reading.told.observed = observed;
  tell(job.caller, std::move(reading.told), replica);
  return {};
}

Evaluator::Blocked Evaluator::write(const Job& job, const Ask& ask, Replica& replica) {
  const RangeData& data = replica.data();
  const Intent* intent = data.intent(ask.key);
  if (intent && intent->txn.id != ask.txn.id) return Obstacle{ask.key, intent->txn};
  if (intent && intent->sequence >= ask.sequence) {
    replica.answer(job.caller, intent->told);
    return {};
  }
  if (const auto lock = locks.find(ask.key); lock != locks.end() && lock->second.id != ask.txn.id)
    return Obstacle{ask.key, lock->second};

  const Tree::Item* newest = data.version(ask.key, kLatest);
  Told told{.trouble = check_own_writes(data, replica.span(), ask),
            .read_at = ask.read_at,
            .write_at = ask.write_at,
            .base = newest ? newest->at : kEarliest,
            .observed = {replica.out().self(), job.came}};
  const bool too_old = !intent && newest && ask.read_at < newest->at;
  if (too_old && ask.has_read && told.trouble == Trouble::none) told.trouble = Trouble::write_too_old;
  if (told.trouble != Trouble::none) {
    tell(job.caller, std::move(told), replica);
    return {};
  }
  if (newest) told.write_at.forward(newest->at.next());
  if (intent) told.write_at.forward(intent->at);
  if (ask.method == Method::write) {
    told.write_at.forward(replica.closed().next());
    if (replica.config().mutation != Mutation::ignore_reads)
      told.write_at.forward(reads.lowest_write(ask.key, ask.txn.id));
  }
  // It takes the lock all the same, and so keeps its turn. The gateway has to refresh its earlier reads.
  if (too_old) told.read_at = told.write_at;
  if (ask.statement.verb != database::Verb::write) {
    if (!replica.covers(told.read_at)) {
      replica.answer(job.caller, {});
      return {};
    }
    reads.add(ask.key, key_after(ask.key), {told.read_at, ask.txn.id});
    if (intent && intent->version)
      told.rows.push_back({ask.key, intent->version.as<Version>()->content, kLatest});
    else if (newest)
      told.rows.push_back({ask.key, newest->value.as<Version>()->content, newest->at});
  }
  if (ask.method == Method::write) {
    lay_intent(job, ask, std::move(told), replica);
  } else {
    locks[ask.key] = ask.txn;
    tell(job.caller, std::move(told), replica);
  }
  return {};
}

void Evaluator::lay_intent(const Job& job, const Ask& ask, Told told, Replica& replica) {
  const database::Request request{.txn = ask.txn.id, .step = ask.sequence, .statement = ask.statement};
  const Timestamp at = told.write_at;
  const Intent* own = replica.data().intent(ask.key);
  Value version = own ? own->version : Value{};
  if (writes(ask.statement.verb))
    version = Value::of(
        Version{ask.txn.id, database::written(request, told.rows.empty() ? database::Content{} : told.rows[0].content),
                std::min(at, replica.now())});
  if (ask.statement.verb == database::Verb::append) told.rows.clear();
  const Value replicated = Value::of(told);
  Proposal proposal{.latched = {ask.key}};
  if (replica.config().write_pipelining) {
    told.in_flight = true;
    tell(job.caller, std::move(told), replica);
  } else {
    proposal.caller = job.caller;
    proposal.told = replicated;
  }
  propose({.key = ask.key, .intent = Value::of(Intent{ask.txn, at, ask.sequence, std::move(version), replicated})},
          std::move(proposal), replica);
  latches[ask.key] = at;
}

Evaluator::Blocked Evaluator::query_intent(const Job& job, const Ask& ask, Replica& replica) {
  const Trouble trouble = check_own_writes(replica.data(), replica.span(), ask);
  // If the write still comes, it lands too high to count. So the answer stays true.
  if (trouble != Trouble::none) reads.add(ask.key, key_after(ask.key), {ask.write_at});
  tell(job.caller, {.trouble = trouble}, replica);
  return {};
}

Evaluator::Blocked Evaluator::resolve(const Job& job, const Ask& ask, Replica& replica) {
  const Fate fate{ask.status, ask.write_at};
  remember(ask.txn.id, fate);
  Batch batch;
  Proposal proposal{.caller = job.caller, .told = Value::of(Told{})};
  add_resolution(ask.held.empty() ? Held{ask.key} : ask.held[0], ask.txn.id, fate, batch, proposal, replica);
  if (const auto lock = locks.find(ask.key); lock != locks.end() && lock->second.id == ask.txn.id) locks.erase(lock);
  if (batch.resolutions.empty()) {
    for (Deed& deed : proposal.deeds) replica.did(std::move(deed));
    tell(job.caller, {}, replica);
    released.push_back(ask.key);
  } else {
    propose(std::move(batch), std::move(proposal), replica);
  }
  return {};
}

/// REQUIRES: the key is not latched.
void Evaluator::add_resolution(const Held& held, TxnId txn, Fate fate, Batch& batch, Proposal& proposal,
                               Replica& replica) {
  const RangeData& data = replica.data();
  const bool committed = fate.status == TxnStatus::committed;
  const Intent* intent = data.intent(held.key);
  if (!intent || intent->txn.id != txn) {
    if (committed && held.writes && !data.versions.find(held.key, fate.at) && !data.collected(held.key, fate.at))
      proposal.deeds.push_back({Deed::Kind::dropped, txn, held.key, fate.at});
    return;
  }
  // An intent above the commit is the late repetition of a write that was resolved before.
  const bool keeps = committed && intent->version && intent->at <= fate.at;
  batch.resolutions.push_back({held.key, txn, keeps});
  batch.commit_at = fate.at;
  batch.collect_below = replica.now() - ms(1000 * replica.config().gc_ttlseconds);
  proposal.latched.push_back(held.key);
  // A lock holds up to its transaction's commit timestamp.
  if (committed && !intent->version && replica.covers(fate.at))
    reads.add(held.key, key_after(held.key), {fate.at, txn});
  if (intent->version || held.writes)
    proposal.deeds.push_back(
        {keeps ? Deed::Kind::kept : Deed::Kind::dropped, txn, held.key, keeps ? fate.at : intent->at});
}

void Evaluator::propose(Batch&& batch, Proposal&& proposal, Replica& replica) {
  // No read has to wait for these: an intent that is being resolved stops it as long as it matters.
  for (const std::string& key : proposal.latched) latches[key] = kLatest;
  proposal.batch = Value::of(std::move(batch));
  const ProposalId id = replica.propose(proposal.batch);
  proposals[id] = std::move(proposal);
}

void Evaluator::applied(ProposalId id, Replica& replica) {
  auto taken = proposals.extract(id);
  if (taken.empty()) return;
  Proposal& proposal = taken.mapped();
  for (Deed& deed : proposal.deeds) replica.did(std::move(deed));
  if (proposal.caller.node != kNobody) replica.answer(proposal.caller, proposal.told);
  const Batch& batch = *proposal.batch.as<Batch>();
  for (const Batch::Resolution& resolution : batch.resolutions)
    if (const auto lock = locks.find(resolution.key); lock != locks.end() && lock->second.id == resolution.txn)
      locks.erase(lock);
  for (std::string& key : proposal.latched) {
    latches.erase(key);
    released.push_back(std::move(key));
  }
  if (const auto* record = batch.record.as<TxnRecord>(); record && is_final(record->status)) {
    remember(record->txn.id, {record->status, record->at});
    clean_up(*record, replica);
  }
  settle(replica);
}

void Evaluator::tell(Caller caller, Told told, Replica& replica) {
  if (caller.node != kNobody) replica.answer(caller, Value::of(std::move(told)));
}

}  // namespace netsplit::cockroach
