#include "core/protocols/cross_shard/gateway.h"

#include <algorithm>
#include <utility>

#include "core/contracts/kv_entry.h"

namespace netsplit::cross_shard {
namespace {

using database::Status;
using database::Verb;

constexpr Label kDeadline{"statement timeout"};
constexpr Label kRecordSynced{"record on disk"};
constexpr Duration kIdleLimit = ms(60'000);
/// Those that may have committed are never given up, so they pile up while a store is down.
constexpr std::size_t kMostTransactions = 10'000;

/// The rows that a statement is about.
KeyRange range_of(const database::Statement& statement) {
  return {statement.key, statement.verb == Verb::scan ? statement.end : statement.key + '\0'};
}

}  // namespace

database::Content Touched::after_writes(database::Content before) const {
  for (const database::Request& write : writes) before = database::written(write, before);
  return before;
}

bool Txn::has_scanned(std::string_view key) const {
  return std::any_of(scanned.begin(), scanned.end(), [&](const KeyRange& range) { return range.has(key); });
}

Touched& Txn::touch(const std::string& key) {
  const auto [at, is_new] = rows.try_emplace(key);
  if (is_new) at->second.pinned = has_scanned(key);
  return at->second;
}

void Gateway::start(Outbox& out) {
  connections.start(kIdleLimit, out);
  stores.life = connections.life;
}

bool Gateway::receive(NodeId from, const Value& message, Outbox& out) {
  return match(
      message, [&](const database::Request& request) { on_request(from, request, out); },
      [&](const kv::Request& request) { serve_record(from, request, out); },
      [&](const kv::Reply& reply) {
        auto got = stores.receive(config, from, reply, out);
        if (!got) return;
        const TxnId id = tasks.at(got->task).txn;
        on_answer(std::move(*got), out);
        advance(id, out);
      });
}

void Gateway::timeout(Timer timer, Outbox& out) {
  if (timer.is(kDeadline)) return on_deadline(timer.key, out);
  if (timer.is(kRecordSynced)) return on_synced(timer.key, out);
  if (stores.timeout(config, timer, out) || on_wait_over(timer, out)) return;
  connections.timeout(timer, out);
  for (const TxnId id : connections.take_abandoned()) drop(id, out);
}

void Gateway::on_request(NodeId from, const database::Request& request, Outbox& out) {
  const bool admitted = connections.admit(from, request, out);
  for (const TxnId id : connections.take_abandoned()) drop(id, out);
  if (!admitted) return;
  const Verb verb = request.statement.verb;
  if (verb == Verb::begin) return begin(request, out);
  const TxnId id = request.txn;
  Txn& txn = txns.at(id);
  txn.request = request;
  if (database::writes(verb) && request.mode.read_only) {
    abort(id, Status::refused, "cannot write in a read-only transaction", out);
    return advance(id, out);
  }
  if (verb == Verb::write || verb == Verb::append) {
    txn.touch(request.statement.key).writes.push_back(request);
    return connections.answer(id, {}, out);
  }
  txn.deadline = out.elapsed() + config.statement_timeout;
  out.arm({kDeadline, id}, config.statement_timeout);
  if (verb == Verb::commit) {
    prepare(id, out);
  } else if (verb == Verb::scan) {
    txn.phase = Phase::listing;
    const KeyRange range = range_of(request.statement);
    list(id, {&range, 1}, out);
  } else {
    txn.touch(request.statement.key);
    read(id, out);
  }
  advance(id, out);
}

void Gateway::begin(const database::Request& request, Outbox& out) {
  if (txns.size() >= kMostTransactions)
    return connections.fail(request.txn, Status::unavailable, "too many transactions are under way", out);
  const database::Level level = request.mode.isolation;
  const bool serializable = level != database::Level::read_committed && level != database::Level::read_uncommitted;
  txns[request.txn].serializable = serializable;
  connections.begun(request.txn,
                    serializable ? database::Promise::strict_serializable : database::Promise::read_committed, {}, out);
}

void Gateway::advance(TxnId id, Outbox& out) {
  for (auto at = txns.find(id); at != txns.end() && at->second.tasks.empty(); at = txns.find(id)) {
    switch (at->second.phase) {
      case Phase::idle: return;
      case Phase::listing: read(id, out); break;
      case Phase::reading: answer(id, out); break;
      case Phase::preparing: validate(id, out); break;
      case Phase::validating: decide(id, out); break;
      case Phase::deciding: commit(id, out); break;
      case Phase::committed:
      case Phase::aborted: return drop(id, out);
    }
  }
}

void Gateway::list(TxnId id, std::span<const KeyRange> ranges, Outbox& out) {
  std::set<IndexRow> all;
  for (const KeyRange& range : ranges)
    for (const IndexRow& row : config.index_rows_of(range)) all.insert(row);
  for (const IndexRow& row : all) {
    const TaskId task = add_task(id, Task::Goal::list, "an index row");
    tasks.at(task).index = row;
    ask_index(task, out);
  }
}

void Gateway::read(TxnId id, Outbox& out) {
  Txn& txn = txns.at(id);
  txn.phase = Phase::reading;
  const Verb verb = txn.request.statement.verb;
  const bool pins = txn.serializable || verb == Verb::read_for_update || verb == Verb::add;
  const KeyRange range = range_of(txn.request.statement);
  for (auto row = txn.rows.lower_bound(range.from); row != txn.rows.end() && range.has(row->first); ++row) {
    if (row->second.pinned) continue;
    // A list that was shown with the transaction's own items must not be committed with others before them.
    look(add_task(id, pins || !row->second.writes.empty() ? Task::Goal::read : Task::Goal::peek, row->first), out);
  }
}

void Gateway::answer(TxnId id, Outbox& out) {
  Txn& txn = txns.at(id);
  txn.phase = Phase::idle;
  out.cancel({kDeadline, id});
  const Verb verb = txn.request.statement.verb;
  const KeyRange range = range_of(txn.request.statement);
  std::vector<database::Row> rows;
  for (auto row = txn.rows.lower_bound(range.from); row != txn.rows.end() && range.has(row->first); ++row) {
    database::Content content = row->second.after_writes(row->second.content);
    if (verb != Verb::scan || !content.empty()) rows.push_back({row->first, std::move(content)});
  }
  if (verb == Verb::add) txn.touch(range.from).writes.push_back(txn.request);
  if (verb == Verb::scan && txn.serializable && std::count(txn.scanned.begin(), txn.scanned.end(), range) == 0)
    txn.scanned.push_back(range);
  connections.answer(id, std::move(rows), out);
}

void Gateway::prepare(TxnId id, Outbox& out) {
  Txn& txn = txns.at(id);
  txn.phase = Phase::preparing;
  txn.since = out.now();
  if (std::all_of(txn.rows.begin(), txn.rows.end(), [](const auto& row) { return row.second.writes.empty(); })) return;
  if (free_slots.empty()) {
    free_slots.push_back(static_cast<std::uint32_t>(slots.size()));
    slots.emplace_back();
  }
  txn.slot = free_slots.back();
  txn.turn = ++slots[free_slots.back()].turn;
  free_slots.pop_back();
  for (const auto& [key, row] : txn.rows) {
    if (row.writes.empty()) continue;
    const TaskId task = add_task(id, Task::Goal::prepare, key);
    if (!row.seen) {
      look(task, out);
      continue;
    }
    tasks.at(task).row = *row.seen;
    on_row(task, out);
    if (txn.phase == Phase::aborted) return;
  }
}

/// All its locks are held now. If all that it has read is still there and unlocked, it takes effect as if at this moment.
void Gateway::validate(TxnId id, Outbox& out) {
  Txn& txn = txns.at(id);
  txn.phase = Phase::validating;
  const bool one_read = !txn.slot && txn.rows.size() == 1 && txn.scanned.empty();  // That took effect when it was read.
  if (one_read || config.mutation == Mutation::skip_validation) return;
  for (const auto& [key, row] : txn.rows)
    if (row.pinned && row.writes.empty()) look(add_task(id, Task::Goal::validate, key), out);
  if (config.mutation != Mutation::skip_index_validation) list(id, txn.scanned, out);
}

void Gateway::decide(TxnId id, Outbox& out) {
  Txn& txn = txns.at(id);
  txn.phase = Phase::deciding;
  if (!txn.slot) return;
  const RecordName name{out.self(), connections.life, *txn.slot};
  propose(add_task(id, Task::Goal::decide, name.key()), name, slots[*txn.slot].record, {txn.turn, true}, out);
}

void Gateway::commit(TxnId id, Outbox& out) {
  Txn& txn = txns.at(id);
  txn.phase = Phase::committed;
  ++counts.commits;
  out.cancel({kDeadline, id});
  connections.committed(id, {}, out);
  if (!txn.slot) return;
  out.emit(TxnEvent{TxnEvent::Kind::committed, id});
  for (const auto& [key, row] : txn.rows)
    if (row.locked) out.emit(TxnEvent{TxnEvent::Kind::row_replaced, id, key, row.version});
  if (config.mutation == Mutation::reuse_record_early) {
    free_slots.push_back(*txn.slot);
    txn.slot.reset();
  }
  release(id, out);
}

/// Only its gateway can commit a transaction, so that needs no record to abort it. REQUIRES: it has not proposed to commit, or
/// the record says that it has aborted.
void Gateway::abort(TxnId id, Status status, std::string error, Outbox& out) {
  Txn& txn = txns.at(id);
  txn.phase = Phase::aborted;
  if (status == Status::conflict) ++counts.conflicts;
  connections.fail(id, status, std::move(error), out);
  for (const TaskId task : std::vector<TaskId>(txn.tasks.rbegin(), txn.tasks.rend())) {
    // A lock that is on its way is waited for: taken back at once, it might arrive afterwards.
    if (tasks.at(task).step == Task::Step::lock)
      tasks.at(task).goal = Task::Goal::release;
    else
      end_task(task, out);
  }
  if (!txn.slot) return;
  out.emit(TxnEvent{TxnEvent::Kind::aborted, id});
  txn.deadline = out.elapsed() + config.statement_timeout;
  out.arm({kDeadline, id}, config.statement_timeout);
  release(id, out);
}

void Gateway::release(TxnId id, Outbox& out) {
  for (const auto& [key, row] : txns.at(id).rows) {
    if (!row.locked || !row.seen) continue;
    const TaskId task = add_task(id, Task::Goal::release, key);
    tasks.at(task).row = *row.seen;
    unlock(task, out);
  }
}

/// Its record gets the next turn, from which others will take it to have aborted. REQUIRES: it has, or it has no lock left.
void Gateway::drop(TxnId id, Outbox& out) {
  const auto at = txns.find(id);
  if (at == txns.end()) return;
  const Txn& txn = at->second;
  // The last one first, so that no lane goes to a task that is about to end.
  while (!txn.tasks.empty()) end_task(*txn.tasks.rbegin(), out);
  if (txn.slot) free_slots.push_back(*txn.slot);
  out.cancel({kDeadline, id});
  txns.erase(at);
}

void Gateway::on_deadline(TxnId id, Outbox& out) {
  const auto at = txns.find(id);
  if (at == txns.end() || at->second.phase == Phase::idle || at->second.phase == Phase::committed) return;
  const Txn& txn = at->second;
  if (out.elapsed() < txn.deadline) return out.arm({kDeadline, id}, txn.deadline - out.elapsed());
  if (txn.phase == Phase::aborted) return drop(id, out);  // Its locks are left to whoever meets them.
  ++counts.timeouts;
  if (txn.phase == Phase::deciding)
    return connections.fail(id, Status::unknown, "timeout: the coordinator has not confirmed the decision", out);
  std::string error = "timeout: a shard does not answer";
  for (const TaskId task_id : txn.tasks) {
    const Task& task = tasks.at(task_id);
    if (!task.is_blocked()) continue;
    error = "timeout: " + task.key + " is locked by transaction " + std::to_string(task.holder);
    out.note(kBlockedByLock, task.holder);
    break;
  }
  abort(id, Status::unavailable, std::move(error), out);
  advance(id, out);
}

/// Nobody hears of a record that a crash would undo.
void Gateway::serve_record(NodeId from, const kv::Request& request, Outbox& out) {
  if (config.decision != Config::DecisionPlace::gateway_disk) return;
  kv::Reply reply{request.id, kv::Status::ok, kNobody, disk.records.apply(request.op)};
  if (kv::has_changed(request.op, reply.result)) out.sync(disk, {kRecordSynced, ++disk_writes});
  if (disk_synced == disk_writes) return out.send(from, std::move(reply));
  held_replies.push_back({disk_writes, from, std::move(reply)});
}

void Gateway::on_synced(std::uint32_t write, Outbox& out) {
  disk_synced = std::max(disk_synced, write);
  auto held = held_replies.begin();
  for (; held != held_replies.end() && held->write <= disk_synced; ++held) out.send(held->to, std::move(held->reply));
  held_replies.erase(held_replies.begin(), held);
}

}  // namespace netsplit::cross_shard
