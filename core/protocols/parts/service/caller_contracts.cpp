// Calls to stores and queues: their requests, and what their replies mean.
#include <algorithm>
#include <utility>

#include "core/protocols/parts/service/caller.h"

namespace netsplit::service {
namespace {

constexpr std::uint8_t kMostRedirects = 5;  ///< For one call: servers may redirect in a circle.

Status status_of(kv::Status status) {
  switch (status) {
    case kv::Status::ok: return Status::ok;
    case kv::Status::not_leader:
    case kv::Status::unavailable: return Status::unavailable;
    case kv::Status::too_old:
    case kv::Status::interrupted: return Status::failed;
    case kv::Status::denied: return Status::denied;
  }
  return Status::failed;
}

}  // namespace

/// Gives the request its id, which all attempts share. A store operation also enters the history, so that it is checked like any
/// client's.
void Caller::prepare_request(Policies p, std::uint32_t index, Outbox& out) {
  Slot& s = slots[index];
  if (p.contract == Contract::store) {
    const kv::Op op = *s.body.as<kv::Op>();
    s.op = out.invoke(op);
    s.body = Value::of(wire.session(index, out.self()).next(op));
  } else if (p.contract == Contract::queue) {
    wire.remember(s.body.as<queue::Publish>()->message.id, index);
  }
}

/// Ends the call in its store's or queue's terms, before a fallback replaces the reply.
void Caller::close(Policies p, std::uint32_t index, const Reply& reply, Outbox& out) {
  Slot& s = slots[index];
  if (p.contract == Contract::queue) wire.forget(s.body.as<queue::Publish>()->message.id);
  if (p.contract != Contract::store) return;
  if (reply.status == Status::ok) return out.complete(s.op, netsplit::Outcome::ok, reply.body);
  out.complete(s.op, s.maybe_done ? netsplit::Outcome::unknown : netsplit::Outcome::fail, {});
  // A copy of the request may still be in flight, so later requests need a new session.
  wire.sessions[index].renew(out.self(), wire.life, index);
}

Caller::Try* Caller::try_at(Slot& slot, NodeId server) {
  const auto at = std::find_if(slot.tries.begin(), slot.tries.end(), [&](const Try& t) { return t.server == server; });
  return at == slot.tries.end() ? nullptr : &*at;
}

/// Ends the call successfully. All attempts share an id, so it doesn't matter which one the reply is for.
void Caller::succeed(Policies p, std::uint32_t index, NodeId from, Reply reply, DeadlineQueue& deadlines, Outbox& out) {
  if (Try* t = try_at(slots[index], from)) return ended(p, index, *t, reply, deadlines, out);
  finish(p, index, std::move(reply), from, deadlines, out);
}

void Caller::on_stored(Policies p, NodeId from, const kv::Reply& reply, DeadlineQueue& deadlines, Outbox& out) {
  const std::uint32_t index = kv::lane_of(reply.id.session);
  const bool waits = index < wire.sessions.size() && wire.sessions[index].is(reply.id) &&
                     (slots[index].state == Slot::State::trying || slots[index].state == Slot::State::pausing);
  Slot* s = waits ? &slots[index] : nullptr;
  if (s && reply.status == kv::Status::ok) {
    wire.leader.answered(from);
    wire.sessions[index].done(s->body.as<kv::Request>()->op);
    return succeed(p, index, from, {.status = Status::ok, .body = Value::of(reply.result)}, deadlines, out);
  }
  Try* t = s ? try_at(*s, from) : nullptr;
  if (!t) {  // a refusal of an earlier attempt
    ++too_late;
    return;
  }
  const bool hint = wire.leader.refused(from, reply);
  if (hint && reply.status == kv::Status::not_leader && s->redirects < kMostRedirects) {
    // A redirect is no failure: the same attempt continues at the leader.
    ++s->redirects;
    ++wire.redirected;
    balancer.ended(p.balance, from, false, out.elapsed());
    balancer.called(reply.leader);
    t->server = reply.leader;
    out.send(t->server, s->body);
    return;
  }
  // The store has forgotten the session, so a retry would learn nothing.
  if (reply.status == kv::Status::too_old) s->attempts = static_cast<std::uint8_t>(p.call.attempts);
  ended(p, index, *t, {.status = status_of(reply.status)}, deadlines, out);
}

bool Caller::on_published(Policies p, NodeId from, const queue::Published& kept, DeadlineQueue& deadlines,
                          Outbox& out) {
  const std::uint32_t index = wire.slot_of(kept.id);
  if (index == Wire::kUnknown) return false;
  succeed(p, index, from, {.status = Status::ok}, deadlines, out);
  return true;
}

}  // namespace netsplit::service
