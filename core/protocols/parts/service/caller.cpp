#include "core/protocols/parts/service/caller.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "core/contracts/call_counters.h"
#include "core/contracts/metrics.h"
#include "core/contracts/standard_names.h"
#include "core/protocols/parts/names.h"
#include "core/protocols/parts/service/attempt_id.h"
#include "core/protocols/parts/service/connection_header.h"

namespace netsplit::service {
namespace {

inline constexpr Label kBreakerOpened{"opened the circuit breaker"};
inline constexpr Label kLearned{"learned who the servers are"};
constexpr std::uint32_t kNoSlot = 0xffffffff;
constexpr Duration kLeastTtl = ms(10);           ///< So that not every call needs a lookup.
constexpr std::uint32_t kPingSlot = 0xfffffffe;  ///< In the deadline of a keepalive ping, whose serial is the server.
constexpr Duration kPingTimeout = 3s;

/// A call that times out leaves its connection open, because the server may only be slow. A keepalive ping tells which it is.
void ping_if_connected(Caller& caller, NodeId node, DeadlineQueue& deadlines, Outbox& out) {
  Balancer::Server* server = caller.balancer.connections.empty() ? nullptr : caller.balancer.find(node);
  if (!server || server->ping_expires != kForever || caller.balancer.connections_to(node) == 0) return;
  out.send(node, Probe{});
  server->ping_expires = out.elapsed() + kPingTimeout;
  caller.add(Caller::Due::resolve, server->ping_expires, kPingSlot, static_cast<std::uint32_t>(index_of(node)),
             deadlines);
}

/// The head to send to this server. It names the caller's own lasting connection, and never that of an earlier hop.
Shared<RequestHead> head_to_send(const Caller& caller, const BalancePolicy& policy, Shared<RequestHead> head,
                                 NodeId server) {
  if (!connection_of(*head).empty()) head.write().headers.pop_back();
  const std::vector<Balancer::Connection>& connections = caller.balancer.connections;
  for (std::size_t i = 0; policy.has_lasting_connections() && i < connections.size(); ++i) {
    const std::size_t index = (caller.balancer.last_connection + i) % connections.size();
    if (connections[index].server != server) continue;
    head.write().headers.push_back(connection_header(caller.link, index, connections[index].opened));
    break;
  }
  return head;
}

bool may_send_twice(const CallPolicy& policy) {
  return policy.attempts > 1 || policy.hedge_after > Duration::zero() || policy.tied;
}

/// Stores and drivers tell only by the status what has become of a connection.
bool is_retried(Caller::Policies p, const Reply& reply) {
  using RetryOn = CallPolicy::RetryOn;
  if (reply.error == ConnectionError::timed_out) return p.call.retry_on <= RetryOn::timeout;
  if (reply.error == ConnectionError::none && p.contract == Contract::service) return p.call.retry_on == RetryOn::any;
  return reply.status == Status::unavailable || p.call.retry_on <= RetryOn::reset;
}

}  // namespace

Duration draw_backoff(const CallPolicy& policy, std::uint32_t retry, Duration last, Outbox& out) {
  const BackoffRange range = backoff(policy, retry, last);
  const Duration width = range.hi + range.beyond - range.lo;
  Duration pause = range.lo;
  if (width > Duration::zero())
    pause += Duration{static_cast<std::int64_t>(out.pick(static_cast<std::uint64_t>(width.count()) + 1))};
  return std::min(pause, range.hi);
}

void Caller::start(std::uint32_t as, Policies p, std::span<const NodeId> servers, DeadlineQueue& deadlines,
                   Outbox& out) {
  start_unmet(as, p, servers.size(), deadlines, out);
  balancer.meet(p.balance, servers);
}

void Caller::start_unmet(std::uint32_t as, Policies p, std::size_t servers, DeadlineQueue& deadlines, Outbox& out) {
  assert(as < 256);
  link = as;
  // A random start, so that replies from before a restart match nothing.
  next_serial = static_cast<std::uint32_t>(out.pick(1u << 31));
  balancer.start(servers, out);
  if (p.balance.resolver != kNobody) resolve(p, deadlines, out);
}

void Caller::reconfigured(Policies old, Policies p, std::span<const NodeId> servers, DeadlineQueue& deadlines,
                          Outbox& out) {
  std::vector<NodeId> known;
  for (const Balancer::Server& s : balancer.servers) known.push_back(s.node);
  if (p.balance.resolver != kNobody || p.contract == Contract::driver) servers = known;
  if (old.balance != p.balance || !std::equal(known.begin(), known.end(), servers.begin(), servers.end())) {
    balancer.replace(p.balance, servers, out);
    out.charge(static_cast<std::uint32_t>(balancer.ring.size() + balancer.maglev.size()));
    if (!balancer.find(wire.leader.believed)) wire.leader = {};
  }
  if (old.balance.connections != p.balance.connections) balancer.connections.clear();
  if (p.balance.eject_after == 0)
    for (Balancer::Server& s : balancer.servers) s.ejected_until = {};
  if (old.call.breaker_calls != p.call.breaker_calls || old.call.breaker_errors != p.call.breaker_errors ||
      old.call.breaker_probes != p.call.breaker_probes) {
    const auto opened = breaker.opened;
    breaker = {};
    breaker.opened = opened;
  }
  launch_waiting(p, deadlines, out);
}

void Caller::resolve(Policies p, DeadlineQueue& deadlines, Outbox& out) {
  out.send(p.balance.resolver, discovery::Lookup{link, p.balance.name});
  resolving = next_serial++;
  add(Due::resolve, out.elapsed() + kResolveAgain, kNoSlot, resolving, deadlines);
}

void Caller::on_addresses(Policies p, const discovery::Addresses& answer, DeadlineQueue& deadlines, Outbox& out) {
  if (answer.name != p.balance.name) return;
  std::vector<NodeId> known;
  for (const Balancer::Server& s : balancer.servers) known.push_back(s.node);
  if (known != answer.nodes) {
    balancer.replace(p.balance, answer.nodes, out);
    out.note(kLearned, answer.nodes.size());
  }
  resolving = next_serial++;
  if (!p.balance.resolve_once)
    add(Due::resolve, out.elapsed() + std::max(answer.ttl, kLeastTtl), kNoSlot, resolving, deadlines);
}

std::uint32_t Caller::free_slot() {
  if (idle.empty()) {
    slots.emplace_back();
    return static_cast<std::uint32_t>(slots.size() - 1);
  }
  const std::uint32_t slot = idle.back();
  idle.pop_back();
  return slot;
}

/// Ends a call that was never made.
void Caller::refuse(Policies p, std::uint64_t ticket, Status status) {
  Done d;
  d.ticket = ticket;
  d.reply.status = p.call.fallback ? Status::ok : status;
  d.reply.degraded = p.call.fallback;
  ++refused_locally;
  ++(p.call.fallback ? fallbacks : failed);
  done.push_back(std::move(d));
}

void Caller::begin(Policies p, Ask ask, DeadlineQueue& deadlines, Outbox& out) {
  ++calls;
  if (balancer.servers.empty()) return refuse(p, ask.ticket, Status::unavailable);
  const bool full = p.call.concurrent != 0 && busy >= p.call.concurrent;
  if (p.contract == Contract::store && idle.empty() && slots.size() >= kv::kMostLanes)
    return refuse(p, ask.ticket, Status::overloaded);  // no session id is left
  if (full && queue.size() >= static_cast<std::size_t>(p.call.waiting)) {
    ++bulkhead_rejections.value;
    return refuse(p, ask.ticket, Status::overloaded);
  }
  const std::uint32_t index = free_slot();
  Slot& s = slots[index];
  s = Slot{};
  s.writes = ask.writes;
  s.key = ask.key;
  s.bytes = ask.bytes;
  s.only = ask.only;
  s.hops = ask.hops;
  s.ticket = ask.ticket;
  s.operation = ask.operation;
  s.step_seed = ask.step_seed;
  if (s.step_seed == 0 && may_send_twice(p.call)) s.step_seed = seed_of_part(ask.operation, next_serial + calls);
  s.deadline = ask.deadline;
  s.body = std::move(ask.body);
  s.head = std::move(ask.head);
  s.part = ask.part;
  s.state = Slot::State::waiting;
  if (full)
    queue.push_back(index);
  else
    launch(p, index, deadlines, out);
}

void Caller::launch(Policies p, std::uint32_t index, DeadlineQueue& deadlines, Outbox& out) {
  ++busy;
  budget.call(p.call);
  slots[index].state = Slot::State::trying;
  prepare_request(p, index, out);
  attempt(p, index, deadlines, out);
  Slot& s = slots[index];
  if (s.state != Slot::State::trying || p.call.hedge_after == Duration::zero()) return;
  s.serial = next_serial++;
  add(Due::hedge, out.elapsed() + p.call.hedge_after, index, s.serial, deadlines);
}

/// Makes the first attempt or a retry, or ends the call if that is not possible.
void Caller::attempt(Policies p, std::uint32_t index, DeadlineQueue& deadlines, Outbox& out) {
  const Time now = out.elapsed();
  if (now >= slots[index].deadline) return finish(p, index, {.status = Status::late}, kNobody, deadlines, out);
  if (!has_server(p, slots[index], now))
    return finish(p, index, {.status = Status::unavailable}, kNobody, deadlines, out);
  if (!breaker.admit(p.call, now)) {
    ++refused_locally;
    return finish(p, index, {.status = Status::unavailable}, kNobody, deadlines, out);
  }
  send_attempt(p, index, deadlines, out);
}

/// A hedged request (Dean and Barroso, "The tail at scale", CACM 2013): ask a second server, and take the first answer. If the
/// circuit breaker or the budget allows no second attempt, the first continues alone, as in gRPC (proposal A6, "Throttling Retry
/// Attempts and Hedged RPCs").
void Caller::hedge(Policies p, std::uint32_t index, DeadlineQueue& deadlines, Outbox& out) {
  const Slot& s = slots[index];
  const Time now = out.elapsed();
  if (s.state != Slot::State::trying || s.tries[1].server != kNobody || balancer.servers.size() < 2) return;
  if (now >= s.deadline || !has_server(p, s, now)) return;
  if (!budget.allows(p.call) || !breaker.admit(p.call, now)) {
    ++refused_locally;
    return;
  }
  budget.spend(p.call);
  ++hedges;
  send_attempt(p, index, deadlines, out);
}

/// REQUIRES: the circuit breaker has admitted the attempt.
void Caller::send_attempt(Policies p, std::uint32_t index, DeadlineQueue& deadlines, Outbox& out) {
  Slot& s = slots[index];
  const Time now = out.elapsed();
  const bool second = pending(s);
  Try& t = s.tries[0].server == kNobody ? s.tries[0] : s.tries[1];
  Try& other = &t == &s.tries[0] ? s.tries[1] : s.tries[0];
  t = second && s.twin.server != kNobody ? s.twin : choose(p, s, other.server, out);
  t.probe = breaker.probe();
  balancer.called(t.server);
  if (p.balance.eject_by == BalancePolicy::EjectBy::window) balancer.begin_trial(p.balance, t.server, now);
  if (s.attempts == 0 && tied(p, s)) s.twin = choose(p, s, t.server, out);
  ++attempts;
  ++s.attempts;
  const Duration wait = std::min(p.call.timeout, s.deadline - now);
  ask(p, index, t, second ? other : s.twin, wait, out);
  add(Due::timeout, now + wait, index, t.serial, deadlines);
}

bool Caller::has_server(Policies p, const Slot& s, Time now) const {
  return s.only != kNobody ? !balancer.servers.empty() : balancer.can_pick(p.balance, now);
}

bool Caller::tied(Policies p, const Slot& s) const {
  return p.call.tied && p.call.hedge_after > Duration::zero() && p.contract == Contract::service && s.only == kNobody &&
         balancer.servers.size() > 1;
}

/// Chooses the server for the next attempt. A store's servers are tried in turn until one is known to lead.
Caller::Try Caller::choose(Policies p, const Slot& s, NodeId other, Outbox& out) {
  const NodeId leader = wire.leader.believed == other ? kNobody : wire.leader.believed;
  const NodeId wanted = s.only != kNobody ? s.only : leader;
  if (wanted == kNobody && other == kNobody && !s.failed_at.empty())
    return {balancer.servers[balancer.pick_elsewhere(p.balance, s.key, out, s.failed_at)].node, next_serial++, {}};
  const NodeId server = wanted != kNobody ? wanted : balancer.servers[balancer.pick(p.balance, s.key, out, other)].node;
  return {server, next_serial++, {}};
}

void Caller::ask(Policies p, std::uint32_t index, const Try& t, const Try& twin, Duration wait, Outbox& out) {
  const Slot& s = slots[index];
  if (p.contract == Contract::driver) return handovers.push_back({attempt_id(link, index, t.serial)});
  if (p.contract != Contract::service) return out.send(t.server, s.body);
  Request request;
  request.id = attempt_id(link, index, t.serial);
  request.operation = s.operation;
  request.step_seed = s.step_seed;
  request.key = s.key;
  request.bytes = s.bytes;
  request.patience = p.call.deadlines ? wait : kLongest;
  request.timeout = wait;
  request.attempt = s.attempts;
  request.hops = s.hops;
  request.writes = s.writes;
  request.body = s.body;
  request.head = head_to_send(*this, p.balance, s.head, t.server);
  if (s.twin.server != kNobody) {
    request.twin = twin.server;
    request.twin_id = attempt_id(link, index, twin.serial);
  }
  out.send(t.server, std::move(request));
}

/// Attempts are matched by serial, not by sender, because the address may have moved to another node.
void Caller::on_reply(Policies p, const Reply& reply, DeadlineQueue& deadlines, Outbox& out) {
  const std::uint32_t index = slot_of_attempt(reply.id);
  const auto serial = static_cast<std::uint32_t>(reply.id);
  if (index < slots.size())
    for (Try& t : slots[index].tries)
      if (t.server != kNobody && t.serial == serial) return ended(p, index, t, reply, deadlines, out);
  ++too_late;
}

const Caller::Slot* Caller::call_of(std::uint64_t attempt) const {
  const std::uint32_t index = slot_of_attempt(attempt);
  if (index >= slots.size()) return nullptr;
  const auto is_it = [&](const Try& t) {
    return t.server != kNobody && t.serial == static_cast<std::uint32_t>(attempt);
  };
  return std::any_of(slots[index].tries.begin(), slots[index].tries.end(), is_it) ? &slots[index] : nullptr;
}

bool Caller::is_live(const DeadlineQueue::Entry& entry) const {
  if (entry.slot == kPingSlot) return true;
  if (entry.slot == kNoSlot) return entry.serial == resolving;
  const Slot& s = slots[entry.slot];
  if (static_cast<Due>(entry.tag % kKinds) != Due::timeout)
    return s.state != Slot::State::idle && s.serial == entry.serial;
  return std::any_of(s.tries.begin(), s.tries.end(),
                     [&](const Try& t) { return t.server != kNobody && t.serial == entry.serial; });
}

void Caller::on_due(Policies p, const DeadlineQueue::Entry& entry, DeadlineQueue& deadlines, Outbox& out) {
  if (!is_live(entry)) return;
  if (entry.slot == kNoSlot) return resolve(p, deadlines, out);
  if (entry.slot == kPingSlot) {
    const Balancer::Server* server = balancer.find(node_id(entry.serial));
    if (server && server->ping_expires <= out.elapsed()) balancer.disconnect(server->node);
    return;
  }
  Slot& s = slots[entry.slot];
  switch (static_cast<Due>(entry.tag % kKinds)) {
    case Due::retry: s.state = Slot::State::trying; return attempt(p, entry.slot, deadlines, out);
    case Due::hedge: return hedge(p, entry.slot, deadlines, out);
    case Due::timeout:
    case Due::resolve: break;
  }
  ++timeouts;
  for (Try& t : s.tries)
    if (t.server != kNobody && t.serial == entry.serial) {
      wire.leader.silent(t.server);
      ping_if_connected(*this, t.server, deadlines, out);
      if (p.contract == Contract::driver) handovers.push_back({attempt_id(link, entry.slot, t.serial), true});
      if (out.instrumented()) out.emit(metrics::AttemptTimedOut{attempt_id(link, entry.slot, t.serial)});
      return ended(p, entry.slot, t, {.status = Status::late, .error = ConnectionError::timed_out}, deadlines, out);
    }
}

/// Handles the end of one attempt.
void Caller::ended(Policies p, std::uint32_t index, Try& attempt, const Reply& reply, DeadlineQueue& deadlines,
                   Outbox& out) {
  const NodeId from = std::exchange(attempt.server, kNobody);
  const bool bad = may_retry(reply.status);
  const bool may_eject = p.balance.eject_by == BalancePolicy::EjectBy::streak || reply.error != ConnectionError::none ||
                         is_retried(p, reply);
  balancer.ended(p.balance, from, bad, out.elapsed(), may_eject);
  if (!balancer.connections.empty() && reply.status != Status::late) {
    balancer.heard(from);
    if (reply.status == Status::unavailable || reply.error == ConnectionError::reset) balancer.disconnect(from);
  }
  if (breaker.report(p.call, bad, out.elapsed())) out.note(kBreakerOpened, breaker.opened);
  Slot& s = slots[index];
  s.maybe_done = s.maybe_done || !surely_not_done(reply.status);
  if (!bad) {
    cancel_others(p, s, out);
    return finish(p, index, reply, from, deadlines, out);
  }
  if (p.call.retry_elsewhere) s.failed_at.push_back(from);
  if (pending(s)) {
    // The other attempt may still be answered, unless it is a tied copy that was dropped when this one began.
    if (s.twin.server == kNobody || reply.status != Status::failed) return;
    cancel_others(p, s, out);
  }
  try_again(p, index, reply, deadlines, out);
}

void Caller::try_again(Policies p, std::uint32_t index, const Reply& reply, DeadlineQueue& deadlines, Outbox& out) {
  Slot& s = slots[index];
  const bool may_repeat = is_retried(p, reply) && (p.call.retry_writes || !s.writes || !s.maybe_done);
  const bool tried_all = !p.call.retry_same && s.failed_at.size() >= balancer.servers.size();
  if (s.attempts >= p.call.attempts || out.elapsed() >= s.deadline || !may_repeat || tried_all)
    return finish(p, index, reply, kNobody, deadlines, out);
  if (!budget.allows(p.call)) {
    ++refused_locally;
    return finish(p, index, reply, kNobody, deadlines, out);
  }
  budget.spend(p.call);
  ++retries;
  s.twin = {};
  s.pause = draw_backoff(p.call, s.attempts, s.pause, out);
  if (s.pause == Duration::zero()) return attempt(p, index, deadlines, out);
  s.state = Slot::State::pausing;
  s.serial = next_serial++;
  add(Due::retry, out.elapsed() + s.pause, index, s.serial, deadlines);
}

void Caller::cancel_others(Policies p, Slot& slot, Outbox& out) {
  const auto index = static_cast<std::uint32_t>(&slot - slots.data());
  for (Try& t : slot.tries) {
    if (t.server == kNobody) continue;
    if (p.contract == Contract::service) out.send(t.server, Cancel{attempt_id(link, index, t.serial)});
    balancer.cancelled(t.server);
    breaker.cancelled(t.probe);
    t.server = kNobody;
  }
}

void Caller::finish(Policies p, std::uint32_t index, Reply reply, NodeId from, DeadlineQueue& deadlines, Outbox& out) {
  Slot& s = slots[index];
  cancel_others(p, s, out);
  close(p, index, reply, out);
  Done d;
  d.ticket = s.ticket;
  d.attempts = s.attempts;
  d.maybe_done = s.maybe_done;
  d.from = from;
  d.reply = std::move(reply);
  if (d.reply.status == Status::ok) {
    ++ok;
  } else if (p.call.fallback) {
    ++fallbacks;
    d.reply = {.status = Status::ok, .degraded = true};
  } else {
    ++failed;
  }
  done.push_back(std::move(d));
  s = Slot{};
  idle.push_back(index);
  --busy;
  launch_waiting(p, deadlines, out);
}

void Caller::launch_waiting(Policies p, DeadlineQueue& deadlines, Outbox& out) {
  while (!queue.empty() && (p.call.concurrent == 0 || busy < p.call.concurrent)) {
    const std::uint32_t next = queue[0];
    queue.drop_front(1);
    launch(p, next, deadlines, out);
  }
}

void Caller::describe(Policies p, Describer& d) const {
  const CallPolicy& policy = p.call;
  const auto number = [](std::uint64_t n) { return static_cast<std::int64_t>(n); };
  if (d.fields_only() && p.contract == Contract::service)
    for (const Balancer::Server& server : balancer.servers) d.node(call_counters::kCallee, server.node);
  d.number(call_counters::kBegun, number(calls));
  d.number(call_counters::kOk, number(ok), {}, Tone::good);
  d.number(call_counters::kFailed, number(failed), {}, failed > 0 ? Tone::bad : Tone::plain);
  d.number("under way", number(busy));
  d.number(standard::kAttempts, number(attempts));
  d.number(standard::kRetries, number(retries), {}, retries > 0 ? Tone::waiting : Tone::plain);
  d.number("timeouts", number(timeouts), {}, timeouts > 0 ? Tone::waiting : Tone::plain);
  if (too_late > 0) d.number(standard::kLateAnswers, number(too_late), {}, Tone::waiting);
  if (policy.hedge_after > Duration::zero()) d.number("hedges", number(hedges));
  if (p.contract == Contract::store) {
    d.node("believed leader", wire.leader.believed);
    d.number("sent on to the leader", number(wire.redirected));
  }
  if (policy.breaker_errors.ppb > 0) {
    using State = Breaker::State;
    d.text("circuit breaker", name_of(breaker.state),
           breaker.state == State::closed ? Tone::good
           : breaker.state == State::open ? Tone::bad
                                          : Tone::waiting);
    d.number("opened", number(breaker.opened));
  }
  if (policy.concurrent > 0) d.number("waiting for a place", number(queue.size()));
  if (refused_locally > 0) d.number("not let through", number(refused_locally), {}, Tone::bad);
  if (policy.fallback) d.number("substitutes", number(fallbacks), {}, Tone::waiting);
  if (p.contract == Contract::driver) return;
  balancer.describe(d);
  balancer.describe_levels(p.balance, d);
}

}  // namespace netsplit::service
