#include "core/protocols/chain/server.h"

// Reads: by the tail alone, or by any server, which has several versions of what is being written (CRAQ, section 2.3).
namespace netsplit::chain {

/// Nobody has been told to go on without it.
bool Server::may_show(const Outbox& out) const {
  return ready() && (out.elapsed() < lease_end || config.mutation == Mutation::ignore_lease);
}

void Server::read(NodeId client, const kv::Request& request, Outbox& out) {
  const std::string& key = request.op.key;
  const bool has_any = config.reads == Reads::eventual && holds > 0;
  if (!has_any && !may_show(out)) return refuse(client, request.id, out);
  ++reads;
  const bool asks = config.reads == Reads::any && config.mutation != Mutation::read_dirty;
  if (asks && pending_on(key) > 0) {
    ++asked_tail;
    return out.send(chain.tail(), VersionQuery{client, request.id, key});
  }
  if (config.reads != Reads::eventual) out.emit(ReadServed{key, last, pending_on(key)});
  show(client, request.id, version(key, last), out);
}

void Server::show(NodeId client, kv::RequestId id, const std::optional<std::string>& value, Outbox& out) {
  out.send(client, kv::Reply{id, kv::Status::ok, kNobody, {value.has_value(), value.value_or("")}});
}

/// The newest update of this key that the tail may not have; 0: its newest version is clean.
Position Server::pending_on(const std::string& key) const {
  for (std::size_t i = sent.size(); i-- > 0;)
    if (sent[i].update.request.op.key == key) return clean + i + 1;
  return 0;
}

/// REQUIRES: as_of <= last, and it is clean or pending.
std::optional<std::string> Server::version(const std::string& key, Position as_of) const {
  for (std::size_t i = as_of > clean ? as_of - clean : 0; i < sent.size(); ++i)
    if (sent[i].update.request.op.key == key) return sent[i].before;
  const std::string* newest = store.map.find(key);
  return newest ? std::optional(*newest) : std::nullopt;
}

void Server::on_query(NodeId from, const VersionQuery& m, Outbox& out) {
  if (!is_tail() || !may_show(out)) return refuse(m.client, m.id, out);
  out.emit(ReadServed{m.key, clean, 0});
  out.send(from, Version{m, clean});
}

/// The tail may have more by now; what it had then is right for a reader who has waited since. But if the chain may have gone on
/// without this server, others may have done something else as that position.
void Server::on_version(const Version& m, Outbox& out) {
  if (!may_show(out) || m.position > last) return refuse(m.asked.client, m.asked.id, out);
  show(m.asked.client, m.asked.id, version(m.asked.key, m.position), out);
}

}  // namespace netsplit::chain
