#include "core/protocols/epaxos/server.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace netsplit::epaxos {
namespace {

constexpr Label kOnDisk{"on disk"};
constexpr std::size_t kExecutionsShown = 12;
constexpr std::size_t kLeastBetweenCheckpoints = 256;

bool is_write(const kv::Request& request) { return request.op.kind != kv::OpKind::get; }

kv::Reply apply_write(parts::Store& store, Id id, const kv::Request& request) {
  return store.apply(request, id.number, std::numeric_limits<std::size_t>::max());
}

/// One event of a server. All that it sends waits, in order, until what was to be written by the end of the event is durable.
class Handling final : public Effects {
 public:
  Handling(Server& server, Outbox& out) : s_(server), out_(out), first_(server.held.size()) {}

  Time elapsed() const override { return out_.elapsed(); }
  void persist() override { s_.unwritten = true; }
  void send(NodeId to, Value message) override { s_.held.push_back({.to = to, .message = std::move(message)}); }
  void arm(Timer timer, Duration lo, Duration hi) override { out_.arm(timer, lo, hi); }
  void cancel(Timer timer) override { out_.cancel(timer); }
  void note(const Label& what, std::uint64_t value) override { out_.note(what, value); }
  void committed(Id id, const Shared<Instance>& instance) override { s_.held.push_back({.event = {id, instance}}); }

  void execute(Id id, const Value& command, Id after) override {
    if (s_.latest.size() == kExecutionsShown) s_.latest.erase(s_.latest.begin());
    s_.latest.push_back({id, command});
    s_.disk.since.push_back({id, command});
    ++s_.executions;
    const auto* request = command.as<kv::Request>();
    if (request) s_.held.push_back({.event = {.id = id, .after = after}});
    const bool own = id.replica == out_.self();
    kv::Reply reply;
    if (request && is_write(*request))
      reply = apply_write(s_.store, id, *request);
    else if (request && own)
      reply = {request->id, kv::Status::ok, kNobody, s_.store.map.apply(request->op)};
    if (own) answer(id.number, std::move(reply));
  }

  void on_request(NodeId from, const kv::Request& request, const Value& message) {
    const parts::Session* session = s_.store.find(request.id.session);
    if (session && session->number == request.id.number)
      return send(from, Value::of(kv::Reply{request.id, kv::Status::ok, kNobody, session->result}));
    const auto same = [&](const Server::Client& c) { return c.id == request.id && c.node == from; };
    if (std::any_of(s_.clients.begin(), s_.clients.end(), same)) return;
    const auto id = s_.core.next_instance();
    const bool no_room =
        !session && is_write(request) && s_.store.sessions.size() >= static_cast<std::size_t>(s_.config.max_sessions);
    if (!id || no_room) return send(from, Value::of(kv::Reply{request.id, kv::Status::unavailable, kNobody, {}}));
    s_.clients.push_back({id->number, from, request.id});
    s_.core.submit(message, *this);
  }

  void finish() {
    write();
    const std::uint32_t needed = s_.writes_begun + (s_.unwritten ? 1 : 0);
    for (std::size_t i = first_; i < s_.held.size(); ++i) s_.held[i].write = needed;
    const bool hasty = s_.config.mutation == Mutation::ack_before_sync;
    auto at = s_.held.begin();
    for (; at != s_.held.end() && (hasty || at->write <= s_.writes_done); ++at) {
      if (at->message)
        out_.send(at->to, std::move(at->message));
      else
        out_.emit(std::move(at->event));
    }
    s_.held.erase(s_.held.begin(), at);
  }

 private:
  /// Group commit: all events during a write share the next one, so that an image is made for each write, not for each event.
  void write() {
    Server::Disk& disk = s_.disk;
    const Log& log = s_.core.log;
    if (disk.since.size() >= kLeastBetweenCheckpoints + log.executed.size()) {
      disk = {};
      disk.checkpoint.write() = {log.executed, s_.store};
    }
    if (!s_.unwritten || s_.writes_done < s_.writes_begun) return;
    s_.unwritten = false;
    out_.sync(Server::Disk{log.rows, log.voided, disk.checkpoint, disk.since}, {kOnDisk, ++s_.writes_begun});
  }

  void answer(Number number, kv::Reply reply) {
    const auto client = std::lower_bound(s_.clients.begin(), s_.clients.end(), number,
                                         [](const Server::Client& c, Number n) { return c.number < n; });
    if (client == s_.clients.end() || client->number != number) return;
    // The instance has become Nop. Another server may have taken the same request.
    if (reply.id != client->id) reply = {client->id, kv::Status::interrupted, kNobody, {}};
    send(client->node, Value::of(std::move(reply)));
    s_.clients.erase(client);
  }

  Server& s_;
  Outbox& out_;
  std::size_t first_;  ///< of what this event holds back
};

}  // namespace

void Server::start(Outbox& out) {
  if (std::find(config.members.begin(), config.members.end(), out.self()) == config.members.end()) return;
  Handling fx(*this, out);
  Log log{.rows = std::exchange(disk.rows, {}),
          .executed = disk.checkpoint->executed,
          .voided = std::exchange(disk.voided, {})};
  store = disk.checkpoint->store;
  for (const Executed& e : disk.since) {
    log.executed.add(e.id, e.command);
    if (const auto* request = e.command.as<kv::Request>(); request && is_write(*request))
      apply_write(store, e.id, *request);
  }
  core.start(config, out.self(), std::move(log), fx);
  fx.finish();
}

bool Server::receive(NodeId from, const Value& message, Outbox& out) {
  if (!core.started()) return false;
  Handling fx(*this, out);
  const auto* request = message.as<kv::Request>();
  if (request) fx.on_request(from, *request, message);
  const bool understood = request || core.receive(from, message, fx);
  fx.finish();
  return understood;
}

void Server::timeout(Timer timer, Outbox& out) {
  Handling fx(*this, out);
  if (timer.is(kOnDisk))
    writes_done = timer.key;
  else
    core.timeout(timer, fx);
  fx.finish();
}

}  // namespace netsplit::epaxos
