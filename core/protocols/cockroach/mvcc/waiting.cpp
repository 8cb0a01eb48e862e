// Requests that wait for a latch or a lock, and how they push its holder.
#include "core/protocols/cockroach/mvcc/evaluator.h"

namespace netsplit::cockroach {

void Evaluator::run(Waiter waiter, Replica& replica) {
  const Blocked blocked = attempt(waiter.job, replica);
  if (!blocked) return;
  const std::uint64_t turn = waiter.job.turn;
  if (blocked->holder && *blocked == waiter.obstacle) {
    if (waiter.push_at != kForever) pushes_due.emplace(waiter.push_at, turn);
  } else {
    waiter = {std::move(waiter.job), *blocked};
    if (blocked->holder) plan_push(waiter, replica);
  }
  queues.emplace(blocked->key, turn);
  waiters[turn] = std::move(waiter);
  if (blocked->holder) clear_away(*blocked, replica);
}

void Evaluator::run_own(Ask ask, Replica& replica) { run({{{}, Value::of(std::move(ask)), {}, ++turns}}, replica); }

/// Resolves the lock, if its transaction is known to be over.
void Evaluator::clear_away(Obstacle obstacle, Replica& replica) {
  const Fate* known = finished.find(obstacle.holder->id);
  if (!known || latches.contains(obstacle.key)) return;
  run_own({.method = Method::resolve_intent,
           .txn = std::move(*obstacle.holder),
           .key = std::move(obstacle.key),
           .write_at = known->at,
           .status = known->status},
          replica);
}

void Evaluator::retry(const std::string& key, Replica& replica) {
  std::vector<std::uint64_t> queue;
  for (auto at = queues.lower_bound({key, 0}); at != queues.end() && at->first == key; ++at)
    queue.push_back(at->second);
  for (const std::uint64_t turn : queue) {
    // The others have their turn when that latch is released.
    if (latches.contains(key)) return;
    run(take_waiter(turn), replica);
  }
}

Evaluator::Waiter Evaluator::take_waiter(std::uint64_t turn) {
  Waiter waiter = std::move(waiters.extract(turn).mapped());
  queues.erase({waiter.obstacle.key, turn});
  pushes_due.erase({waiter.push_at, turn});
  return waiter;
}

/// Under READ COMMITTED a read waits for no writer, and a writer holds up no read.
bool Evaluator::pushes_timestamp(const Waiter& waiter) {
  const Ask& ask = *waiter.job.ask.as<Ask>();
  return ask.method == Method::read && (ask.txn.read_committed || waiter.obstacle.holder->read_committed);
}

void Evaluator::plan_push(Waiter& waiter, Replica& replica) {
  const bool at_once = waiter.pushes++ == 0 && pushes_timestamp(waiter);
  const std::uint32_t patience = at_once ? 0 : std::clamp<std::uint32_t>(waiter.pushes / 2, 1, 4);
  waiter.push_at = replica.out().elapsed() + kPushDelay * patience;
  pushes_due.emplace(waiter.push_at, waiter.job.turn);
}

void Evaluator::wake(Replica& replica) {
  const Time now = replica.out().elapsed();
  wake_at = kForever;
  while (!pushes_due.empty() && pushes_due.begin()->first <= now) {
    Waiter& waiter = waiters[pushes_due.begin()->second];
    pushes_due.erase(pushes_due.begin());
    waiter.push_at = kForever;
    // One that holds locks itself first asks its own record who waits for it, and whether it is still alive.
    const TxnMeta& pusher = waiter.job.ask.as<Ask>()->txn;
    if (pusher.anchored() && !pushes_timestamp(waiter))
      waiter.asking = send({.method = Method::query_txn, .txn = pusher}, waiter.job.turn, replica);
    else
      push(waiter, {}, replica);
  }
  if (sweep_at <= now) sweep(replica);
  settle(replica);
}

void Evaluator::push(Waiter& waiter, std::vector<TxnId> waiting, Replica& replica) {
  const TxnMeta& pusher = waiter.job.ask.as<Ask>()->txn;
  const TxnMeta& holder = *waiter.obstacle.holder;
  // Somewhere in every cycle an older transaction waits for a younger one.
  const bool older = pusher.began != holder.began ? pusher.began < holder.began : pusher.id < holder.id;
  const bool force = older && std::find(waiting.begin(), waiting.end(), holder.id) != waiting.end();
  const Timestamp to = pushes_timestamp(waiter) ? waiter.job.ask.as<Ask>()->read_at.next() : kEarliest;
  if (pusher.anchored() && to == kEarliest) waiting.push_back(pusher.id);
  waiter.asking =
      send({.method = Method::push_txn, .txn = holder, .write_at = to, .waiting = std::move(waiting), .force = force},
           waiter.job.turn, replica);
}

void Evaluator::answered(RequestId id, const KvAnswer& answer, Replica& replica) {
  const auto taken = errands.extract(id);
  if (taken.empty()) return;
  const Ask& ask = *taken.mapped().ask.as<Ask>();
  const Told* told = answer.body.as<Told>();
  if (ask.method < Method::heartbeat)
    chore_answered(ask, told, replica);
  else if (const auto waiter = waiters.find(taken.mapped().turn);
           waiter != waiters.end() && waiter->second.asking == id)
    pushed(waiter->second, ask, told, replica);
  settle(replica);
}

void Evaluator::pushed(Waiter& waiter, const Ask& ask, const Told* told, Replica& replica) {
  const bool over = told && is_final(told->status);
  if (told && ask.method == Method::query_txn) {
    if (over) return tell(take_waiter(waiter.job.turn).job.caller, {.trouble = Trouble::pusher_aborted}, replica);
    return push(waiter, told->waiting, replica);
  }
  if (told && told->status == TxnStatus::pending && ask.write_at != kEarliest) {
    waiter.job.pushed.push_back(ask.txn.id);
    return run({take_waiter(waiter.job.turn).job}, replica);
  }
  plan_push(waiter, replica);
  if (!over) return;
  remember(ask.txn.id, {told->status, told->write_at});
  clear_away(waiter.obstacle, replica);
}

void Evaluator::remember(TxnId txn, Fate fate) {
  static constexpr std::size_t kRemembered = 256;
  if (finished.size() >= kRemembered && !finished.find(txn)) finished.drop_first();
  finished.add(txn, fate);
  dependents.erase(txn);
}

RequestId Evaluator::send(Ask&& ask, std::uint64_t turn, Replica& replica) {
  KvRequest request = addressed(std::move(ask));
  Errand errand{request.body, turn};
  const RequestId id = replica.send(std::move(request));
  errands[id] = std::move(errand);
  return id;
}

void Evaluator::settle(Replica& replica) {
  while (!released.empty())
    for (const std::string& key : std::exchange(released, {})) retry(key, replica);
  const Time now = replica.out().elapsed();
  if (sweep_at == kForever && (replica.data().records.size() > 0 || !dependents.empty()))
    sweep_at = now + kSweepInterval;
  const Time due = std::min(sweep_at, pushes_due.empty() ? kForever : pushes_due.begin()->first);
  // An alarm is overdue if it has rung while the lease was not valid.
  if (due == kForever || (wake_at <= due && now <= wake_at)) return;
  wake_at = std::max(due, now);
  replica.wake_after(wake_at - now);
}

}  // namespace netsplit::cockroach
