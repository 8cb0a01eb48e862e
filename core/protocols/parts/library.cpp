#include "core/protocols/parts/library.h"

#include <algorithm>
#include <utility>

namespace netsplit::parts {

std::optional<kv::Reply> known_reply(const Store& store, const kv::RequestId& id) {
  const Session* session = store.find(id.session);
  if (session ? session->number < id.number : !store.ended->contains(id.session)) return std::nullopt;
  if (session && session->number == id.number) return kv::Reply{id, kv::Status::ok, kNobody, session->result};
  return kv::Reply{id, kv::Status::too_old, kNobody, {}};
}

void send_reply(NodeId to, bool signs, kv::Reply reply, std::span<const NodeId> members, Liar& liar, Outbox& out) {
  if (reply.status == kv::Status::ok && liar.deceives(to, members, out.self())) reply.result = {true, "a lie"};
  liar.send(to, signs ? Value::of(sign(out, Answer{reply})) : Value::of(reply), out);
}

void LibraryConfig::options(Options& o) {
  o.nodes("replicas", replicas, "All servers of the store.");
  o.integer("tolerates", tolerates, 0, 1000,
            "How many of them may lie, as they have it: f. With 0, the most that 3f + 1 servers allow.");
}

bool Tally::receive(const LibraryConfig& config, NodeId from, const Value& message, Outbox& out) {
  return match(
      message, [&](const kv::Request& request) { ask(config, from, request, out); },
      [&](const Signed<Answer>& answer) { count(config, answer, out); });
}

void Tally::ask(const LibraryConfig& config, NodeId client, const kv::Request& request, Outbox& out) {
  if (open.size() >= kMostOpen)
    std::erase_if(open, [&](const auto& entry) { return entry.second.serial + kMostOpen / 2 < taken; });
  Open& asked = open[request.id.session];
  if (asked.request && request.id.number < asked.request->id.number) return;
  if (asked.request && request.id.number == asked.request->id.number)
    asked.again = true;
  else
    asked = {client, sign(out, request), {}, ++taken, false};
  const Value message = Value::of(asked.request);
  for (const NodeId replica : config.replicas) out.send(replica, message);
}

void Tally::count(const LibraryConfig& config, const Signed<Answer>& answer, Outbox& out) {
  const auto found = open.find(answer->reply.id.session);
  if (found == open.end() || found->second.request->id != answer->reply.id) return;
  if (std::find(config.replicas.begin(), config.replicas.end(), answer.signer()) == config.replicas.end()) return;
  std::vector<Signed<Answer>>& answers = found->second.answers;
  std::erase_if(answers, [&](const Signed<Answer>& a) { return a.signer() == answer.signer(); });
  answers.push_back(answer);
  const auto equal = static_cast<std::size_t>(
      std::count_if(answers.begin(), answers.end(), [&](const Signed<Answer>& a) { return *a == *answer; }));
  if (equal <= config.f()) return;
  out.send(found->second.client, answer->reply);
  ++answered;
  outvoted += answers.size() - equal;
  open.erase(found);
}

void Tally::describe(const LibraryConfig& config, Describer& d) const {
  d.standing(open.empty() ? "idle" : "waiting", open.empty() ? Tone::plain : Tone::active);
  d.number("equal replies needed", as_number(config.f() + 1));
  d.number("in flight", as_number(open.size()));
  d.number("answered", as_number(answered), {}, Tone::good);
  d.number("replies outvoted", as_number(outvoted), {}, outvoted > 0 ? Tone::bad : Tone::plain);
}

void Tally::tell(PendingRequestReader& reader) const {
  for (const auto& [session, asked] : open) {
    const std::uint64_t id = pending_request_id(asked.request->id);
    reader.holds({.asker = asked.client, .id = id});
    reader.awaits(kNobody, id, asked.again);
  }
}

}  // namespace netsplit::parts
