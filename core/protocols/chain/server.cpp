#include "core/protocols/chain/server.h"
#include "core/protocols/chain/mutations.h"

#include <algorithm>

namespace netsplit::chain {
namespace {

constexpr Label kResend{"send again"};
constexpr Label kSentAgain{"closed a gap"};
constexpr std::array<std::string_view, 3> kReads{"tail", "any", "eventual"};

}  // namespace

void ServerConfig::options(Options& o) {
  o.nodes("members", members, "All servers of the store, whether they are in the chain at the moment or not.");
  o.one_of("reads", reads, kReads,
           "Who answers reads: only the tail; any server, which asks the tail if its newest version may not have "
           "arrived there yet; or any server, with its newest version.");
  o.duration("resend", resend, ms(1), 1h, "How long it waits for an acknowledgement before it sends an update again.");
  o.integer("max_sessions", max_sessions, 1, 10'000'000,
            "How many client sessions it remembers; beyond that, the least recently used one ends.");
  offer_mutations(o, mutation, kChainMutations);
}

bool Server::ready() const {
  const Member* me = chain.find(self);
  return me && me->life == life && holds == me->since;
}

void Server::end_event(Outbox& out) {
  const Member* me = chain.find(self);
  const bool waits = me && me->life == life && (holds != me->since || !sent.empty());
  if (resending || !waits) return;
  resending = true;
  out.arm({kResend}, config.resend);
}

void Server::start(Outbox& out) {
  self = out.self();
  life = out.elapsed();
}

bool Server::receive(NodeId from, const Value& message, Outbox& out) {
  // Whoever knows a later chain tells it. Only who is in the same one is listened to.
  const auto together = [&](const Chain& theirs) {
    adopt(theirs, out);
    const Member* me = chain.find(self);
    return theirs.epoch == chain.epoch && me && me->life == life;
  };
  const bool understood = match(
      message, [&](const kv::Request& m) { on_request(from, m, out); },
      [&](const Passed& m) { on_passed(from, m, out); },
      [&](const Check& m) {
        if (m.stamp > Time{}) lease_end = std::max(lease_end, m.stamp + m.lease);
        adopt(m.chain, out);
        out.send(from, Health{chain, life, ready(), out.elapsed()});
      },
      [&](const Forward& m) {
        if (together(m.chain)) on_forward(m, out);
      },
      [&](const Acknowledge& m) {
        if (together(m.chain)) settle(m.position, out);
      },
      [&](const Fetch& m) {
        if (together(m.chain)) on_fetch(from, out);
      },
      [&](const Copy& m) {
        if (together(m.chain)) on_copy(m, out);
      },
      [&](const VersionQuery& m) { on_query(from, m, out); },  //
      [&](const Version& m) { on_version(m, out); });
  end_event(out);
  return understood;
}

void Server::timeout(Timer, Outbox& out) {
  resending = false;
  ready() ? send_again(due, out) : fetch(out);
  due = last;
  end_event(out);
}

/// Section 3.3: when a server is gone, the one before it has to tell the one behind it what that one may lack.
void Server::adopt(const Chain& next, Outbox& out) {
  if (next.epoch <= chain.epoch) return;
  const NodeId before = chain.before(self);
  const NodeId behind = chain.behind(self);
  chain = next;
  if (chain.before(self) != before) early.clear();
  const Member* me = chain.find(self);
  if (!me || me->life != life) return;
  if (me->since == 1 && holds == 0) holds = 1;  // One of the first: there was nothing to be copied.
  if (!ready()) {
    early.clear();
    return fetch(out);
  }
  if (chain.behind(self) != behind && chain.behind(self) != kNobody && !sent.empty()) {
    sent_again += sent.size();
    out.note(kSentAgain, sent.size());
    send_again(last, out);
  }
  if (is_tail()) settle(last, out);
  acknowledge(out);
}

void Server::refuse(NodeId client, kv::RequestId id, Outbox& out) const {
  out.send(client, kv::Reply{id, kv::Status::unavailable, kNobody, {}});
}

void Server::on_request(NodeId client, const kv::Request& request, Outbox& out) {
  const bool reads_here = request.op.kind == kv::OpKind::get && config.reads != Reads::tail;
  if (reads_here) return read(client, request, out);
  const NodeId whom = request.op.kind == kv::OpKind::get ? chain.tail() : chain.head();
  if (whom == kNobody) return refuse(client, request.id, out);
  if (whom != self) return out.send(whom, Passed{client, request});
  on_passed(self, {client, request}, out);
}

/// Whoever passes it on may be wrong about the chain.
void Server::on_passed(NodeId asked, const Passed& m, Outbox& out) {
  const bool reads_it = m.request.op.kind == kv::OpKind::get;
  if (self != (reads_it ? chain.tail() : chain.head())) return refuse(m.client, m.request.id, out);
  if (reads_it) return read(m.client, m.request, out);
  if (!ready()) return refuse(m.client, m.request.id, out);
  take({m.client, asked, m.request}, out);
  if (is_tail()) settle(last, out);
}

}  // namespace netsplit::chain
