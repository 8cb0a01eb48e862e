#include <algorithm>

#include "core/protocols/chain/server.h"

// How updates go down the chain, and acknowledgements up.
namespace netsplit::chain {
namespace {

constexpr Label kCopied{"copied everything"};

std::optional<std::string> value_in(const Store& store, const std::string& key) {
  const std::string* value = store.map.find(key);
  return value ? std::optional(*value) : std::nullopt;
}

}  // namespace

/// The next one in the order. The head has decided that it is.
void Server::take(const Update& update, Outbox& out) {
  ++last;
  Pending pending{update, {}, value_in(store, update.request.op.key)};
  pending.reply = store.apply(update.request, last, static_cast<std::size_t>(config.max_sessions));
  out.emit(UpdateApplied{update.request.id});
  if (const NodeId next = chain.behind(self); next != kNobody) out.send(next, Forward{chain, last, update});
  if (config.mutation == Mutation::answer_at_head && chain.head() == self) tell(last, pending, out);
  sent.push_back(std::move(pending));
}

void Server::on_forward(const Forward& m, Outbox& out) {
  if (ready() && m.position <= last) return acknowledge(out);  // The answer to it was lost.
  if (ready() && config.mutation == Mutation::order_of_arrival)
    take(m.update, out);
  else
    early.emplace(m.position, m.update);
  if (!ready()) return;
  take_early(out);
  if (is_tail()) settle(last, out);
}

void Server::take_early(Outbox& out) {
  early.erase(early.begin(), early.upper_bound(last));
  while (!early.empty() && early.begin()->first == last + 1) {
    const Update update = std::move(early.begin()->second);
    early.erase(early.begin());
    take(update, out);
  }
}

/// The tail has everything up to here: these updates are done, and what they replaced is forgotten.
void Server::settle(Position until, Outbox& out) {
  until = std::min(until, last);
  if (until <= clean) return;
  const std::size_t settled = until - clean;
  for (std::size_t i = 0; i < settled; ++i) {
    // In a chain of CRAQ whoever was asked answers, so that its next reader finds a clean version there.
    const NodeId asked = sent[i].update.asked;
    const bool by_asked = config.reads != Reads::tail && chain.find(asked);
    if (self == (by_asked ? asked : chain.tail()) && config.mutation != Mutation::answer_at_head)
      tell(clean + i + 1, sent[i], out);
  }
  sent.drop_front(settled);
  clean = until;
  acknowledge(out);
}

void Server::tell(Position position, const Pending& pending, Outbox& out) {
  out.emit(UpdateAcknowledged{position, pending.update.request.op.key});
  out.send(pending.update.client, pending.reply);
}

void Server::acknowledge(Outbox& out) const {
  const NodeId before = chain.before(self);
  if (before != kNobody && ready()) out.send(before, Acknowledge{chain, clean});
}

void Server::send_again(Position until, Outbox& out) const {
  const NodeId next = chain.behind(self);
  for (Position i = clean + 1; next != kNobody && i <= std::min(until, last); ++i)
    out.send(next, Forward{chain, i, sent[i - clean - 1].update});
}

void Server::fetch(Outbox& out) const {
  if (chain.before(self) != kNobody) out.send(chain.before(self), Fetch{chain});
}

void Server::on_fetch(NodeId from, Outbox& out) const {
  if (ready() && chain.behind(self) == from) out.send(from, Copy{chain, last, store});
}

/// Only a new tail has nothing, so all that it gets has come to the tail.
void Server::on_copy(const Copy& m, Outbox& out) {
  if (ready()) return;
  store = m.store;
  last = clean = m.position;
  sent.clear();
  holds = chain.find(self)->since;
  out.emit(StateCopied{last});
  out.note(kCopied, last);
  take_early(out);
  settle(last, out);
  acknowledge(out);
}

}  // namespace netsplit::chain
