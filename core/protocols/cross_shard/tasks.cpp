// Each step goes by the value that the store shows, never by whether a compare-and-set "worked": its answer may be that of a
// second try, after a first one that did work.
#include <algorithm>
#include <utility>

#include "core/protocols/cross_shard/gateway.h"

namespace netsplit::cross_shard {
namespace {

using Goal = Task::Goal;
using Step = Task::Step;

constexpr Label kLookAgain{"look at the lock again"};
constexpr Duration kFirstWait = ms(2);
constexpr std::uint32_t kMostDoublings = 6;
constexpr std::size_t kMostRows = 10'000;

}  // namespace

TaskId Gateway::add_task(TxnId txn, Goal goal, const std::string& key) {
  tasks[++last_task] = {.txn = txn, .goal = goal, .key = key};
  txns.at(txn).tasks.insert(last_task);
  return last_task;
}

void Gateway::end_task(TaskId id, Outbox& out) {
  const Task& task = tasks.at(id);
  if (task.step == Step::wait) out.cancel({kLookAgain, id});
  stores.forget(config, id, out);
  txns.at(task.txn).tasks.erase(id);
  tasks.erase(id);
}

void Gateway::ask_row(TaskId id, Step step, kv::OpKind kind, std::string value, Outbox& out) {
  Task& task = tasks.at(id);
  task.step = step;
  kv::Op op{kind, "row/" + task.key, std::move(value), kind == kv::OpKind::compare_and_set ? task.row.value : ""};
  stores.ask(config, id, config.shard_of(task.key), std::move(op), out);
}

void Gateway::look(TaskId id, Outbox& out) { ask_row(id, Step::look, kv::OpKind::get, {}, out); }

bool Gateway::on_wait_over(Timer timer, Outbox& out) {
  if (!timer.is(kLookAgain)) return false;
  const auto task = tasks.find(timer.key);
  if (task != tasks.end() && task->second.step == Step::wait) look(timer.key, out);
  return true;
}

void Gateway::on_answer(Stores::Answer got, Outbox& out) {
  const TaskId id = got.task;
  Task& task = tasks.at(id);
  Seen seen{std::move(got.value), got.exists};
  if (task.goal == Goal::list) return on_index(id, seen.value, out);
  if (task.goal == Goal::decide) return on_own_record(id, std::move(seen), out);
  if (task.step == Step::enlist) return on_enlisted(id, seen.value, out);
  if (task.step == Step::abort_holder && got.matched && !seen.value.empty()) out.note(kAbortsHolder, task.holder);
  if (task.step == Step::consult || task.step == Step::abort_holder) return on_record(id, seen, out);
  if (got.matched && (task.step == Step::roll_forward || task.step == Step::roll_back)) {
    const bool forward = task.step == Step::roll_forward;
    out.emit(TxnEvent{forward ? TxnEvent::Kind::row_kept : TxnEvent::Kind::row_dropped, task.holder, task.key});
    if (task.holder != task.txn) ++(forward ? counts.rolled_forward : counts.rolled_back);
  }
  task.step = Step::look;
  task.row = std::move(seen);
  if (task.goal == Goal::release) return unlock(id, out);
  on_row(id, out);
}

void Gateway::refuse_foreign(TaskId id, Outbox& out) {
  const Task& task = tasks.at(id);
  abort(task.txn, database::Status::refused, "the store has a value for " + task.key + " that no gateway wrote", out);
}

void Gateway::ask_index(TaskId id, Outbox& out) {
  const Task& task = tasks.at(id);
  kv::Op op{kv::OpKind::get, task.index.key(task.page), {}, {}};
  if (task.goal != Goal::list) op = {kv::OpKind::append, op.key, index_entry(task.key), {}};
  stores.ask(config, id, task.index.shard, std::move(op), out);
}

/// An index lists each key before its row exists, and so before anybody can lock it. A scan that finds no new key at its
/// validation has missed no row.
void Gateway::on_index(TaskId id, const std::string& value, Outbox& out) {
  const auto keys = keys_in(value);
  if (!keys) return refuse_foreign(id, out);
  const TxnId txn_id = tasks.at(id).txn;
  Txn& txn = txns.at(txn_id);
  if (is_full_page(value)) {
    ++tasks.at(id).page;
    ask_index(id, out);
  } else {
    end_task(id, out);
  }
  const bool validating = txn.phase == Phase::validating;
  const KeyRange range{txn.request.statement.key, txn.request.statement.end};
  for (const std::string_view listed : *keys) {
    if (!(validating ? txn.has_scanned(listed) : range.has(listed))) continue;
    const std::string key(listed);
    if (txn.rows.contains(key)) continue;
    if (txn.rows.size() >= kMostRows)
      return abort(txn_id, database::Status::refused, "a transaction may scan at most 10,000 rows", out);
    txn.touch(key);
    if (validating) look(add_task(txn_id, Goal::validate, key), out);
  }
}

void Gateway::on_enlisted(TaskId id, const std::string& value, Outbox& out) {
  Task& task = tasks.at(id);
  const auto keys = keys_in(value);
  if (!keys) return refuse_foreign(id, out);
  if (is_full_page(value)) full_pages[task.index] = std::max(full_pages[task.index], ++task.page);
  if (std::find(keys->begin(), keys->end(), task.key) == keys->end()) return ask_index(id, out);
  // A compare-and-set can't make a key. Appending nothing can, and does no harm if it comes late.
  ask_row(id, Step::look, kv::OpKind::append, {}, out);
}

void Gateway::on_row(TaskId id, Outbox& out) {
  Task& task = tasks.at(id);
  std::optional<StoredRow> row = row_in(task.row.value);
  if (!row) return refuse_foreign(id, out);
  Touched& touched = txns.at(task.txn).rows.at(task.key);
  if (touched.pinned && row->version != touched.version)
    return abort(task.txn, database::Status::conflict, "conflict: " + task.key + " has changed since it was read", out);
  if (row->lock && (row->lock->txn != task.txn || task.goal != Goal::prepare)) {
    const StoreId store = config.records_of(row->lock->record.gateway);
    if (config.servers_of(store).empty()) return refuse_foreign(id, out);
    task.step = Step::consult;
    task.holder = row->lock->txn;
    return stores.ask(config, id, store, {kv::OpKind::get, row->lock->record.key(), {}, {}}, out);
  }
  if (task.goal == Goal::validate) return end_task(id, out);
  if (task.goal == Goal::prepare && !row->lock) return lock(id, std::move(*row), out);
  take(id, std::move(*row), out);
}

/// The row is read, or locked.
void Gateway::take(TaskId id, StoredRow row, Outbox& out) {
  Task& task = tasks.at(id);
  Touched& touched = txns.at(task.txn).rows.at(task.key);
  touched.pinned = task.goal != Goal::peek;
  touched.locked = task.goal == Goal::prepare;
  touched.version = row.version;
  touched.content = std::move(row.content);
  touched.seen = std::move(task.row);
  end_task(id, out);
}

void Gateway::lock(TaskId id, StoredRow row, Outbox& out) {
  Task& task = tasks.at(id);
  const Txn& txn = txns.at(task.txn);
  if (!task.row.exists) {
    if (index_entry(task.key).size() > kLongestEntry)
      return abort(task.txn, database::Status::refused, "a key may have at most 251 characters", out);
    task.step = Step::enlist;
    task.index = config.index_row_of(task.key);
    task.page = full_pages[task.index];
    return ask_index(id, out);
  }
  const RecordName record{out.self(), connections.life, txn.slot.value_or(0)};
  row.lock = Lock{task.txn, record, txn.turn, txn.since, txn.rows.at(task.key).after_writes(row.content)};
  std::string value = encoded(row);
  if (value.size() > kv::kLongestValue)
    return abort(task.txn, database::Status::refused, task.key + " would be longer than a store's 16 KiB", out);
  const bool blindly = config.mutation == Mutation::prepare_by_put;
  ask_row(id, Step::lock, blindly ? kv::OpKind::put : kv::OpKind::compare_and_set, std::move(value), out);
}

void Gateway::unlock(TaskId id, Outbox& out) {
  const Task& task = tasks.at(id);
  const Txn& txn = txns.at(task.txn);
  const bool committed = txn.phase == Phase::committed;
  const std::optional<StoredRow> row = row_in(task.row.value);
  if (row && row->lock && row->lock->txn == task.txn) return settle(id, *row, committed, out);
  if (committed && row && row->version <= txn.rows.at(task.key).version)
    out.emit(TxnEvent{TxnEvent::Kind::row_dropped, task.txn, task.key});
  end_task(id, out);
}

void Gateway::settle(TaskId id, const StoredRow& row, bool committed, Outbox& out) {
  if (row.lock) tasks.at(id).holder = row.lock->txn;
  ask_row(id, committed ? Step::roll_forward : Step::roll_back, kv::OpKind::compare_and_set,
          encoded(row.settled(committed)), out);
}

/// The record of the transaction whose lock is in the way.
void Gateway::on_record(TaskId id, const Seen& record, Outbox& out) {
  Task& task = tasks.at(id);
  const std::optional<Decision> decision = decision_in(record.value);
  std::optional<StoredRow> row = row_in(task.row.value);
  if (!decision || !row || !row->lock) return refuse_foreign(id, out);
  const Lock& held = *row->lock;
  // A lock from the future is old, too: a clock that is far ahead must not block a row for long.
  const bool old = std::chrono::abs(out.now() - held.since) >= config.lock_timeout;
  if (decision->turn == held.turn) {
    out.emit(TxnEvent{decision->committed ? TxnEvent::Kind::committed : TxnEvent::Kind::aborted, held.txn});
    if (old && decision->committed) out.note(kFinishesCommit, held.txn);
    return settle(id, *row, decision->committed, out);
  }
  // Had it committed, its lock would be gone by now, and then this compare-and-set does nothing.
  if (decision->turn > held.turn) return settle(id, *row, false, out);
  if (old && config.mutation == Mutation::unlock_without_record) return settle(id, *row, false, out);
  if (old) {
    task.step = Step::abort_holder;
    return propose(id, held.record, record, {held.turn, false}, out);
  }
  if (task.goal == Goal::peek) return take(id, std::move(*row), out);
  // Wait-die: of two that hold locks only the older one waits, so there is no deadlock.
  const Txn& txn = txns.at(task.txn);
  if (txn.slot && std::pair(txn.since, task.txn) > std::pair(held.since, held.txn))
    return abort(task.txn, database::Status::conflict, "conflict: " + task.key + " is locked by an older transaction",
                 out);
  task.step = Step::wait;
  out.arm({kLookAgain, id}, kFirstWait * (1 << std::min(task.waits++, kMostDoublings)));
}

/// REQUIRES: the record was last seen at an earlier turn. Turns only grow, so of all proposals for one turn the first one stays.
void Gateway::propose(TaskId id, const RecordName& name, const Seen& record, Decision decision, Outbox& out) {
  kv::Op op{kv::OpKind::compare_and_set, name.key(), encoded(decision), record.value};
  if (!record.exists) op = {kv::OpKind::append, name.key(), {}, {}};
  if (decision.committed && config.mutation == Mutation::decide_by_put)
    op = {kv::OpKind::put, name.key(), encoded(decision), {}};
  stores.ask(config, id, config.records_of(name.gateway), std::move(op), out);
}

void Gateway::on_own_record(TaskId id, Seen record, Outbox& out) {
  const TxnId txn_id = tasks.at(id).txn;
  Txn& txn = txns.at(txn_id);
  const std::uint32_t slot = txn.slot.value_or(0);
  const std::optional<Decision> decision = decision_in(record.value);
  if (!decision || decision->turn > txn.turn) {
    connections.fail(txn_id, database::Status::unknown, "the transaction record has a value that no gateway wrote",
                     out);
    txn.slot.reset();  // It is not used again.
    return drop(txn_id, out);
  }
  slots[slot].record = std::move(record);
  if (decision->turn < txn.turn)
    return propose(id, {out.self(), connections.life, slot}, slots[slot].record, {txn.turn, true}, out);
  if (decision->committed) return end_task(id, out);
  abort(txn_id, database::Status::conflict, "conflict: another transaction found its locks too old and aborted it",
        out);
}

}  // namespace netsplit::cross_shard
