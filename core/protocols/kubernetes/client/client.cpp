#include "core/protocols/kubernetes/client/client.h"

#include <cassert>

#include "core/protocols/kubernetes/client/incarnation.h"

namespace netsplit::kubernetes {
namespace {

constexpr Label kRequestTimeout{"request timeout"};

}  // namespace

void Client::start(const ConnectionConfig& config, User user, std::uint8_t lane, Outbox& out) {
  connection.open(config, out);
  reflector.user = user;
  reflector.lane = lane;
  last_id = new_incarnation_id(out);
}

void Client::watch(Filter filter, Outbox& out) {
  assert(is_started() && reflector.phase == Reflector::Phase::off);
  reflector.filter = std::move(filter);
  reflector.start(connection, out);
}

std::uint64_t Client::send(Request request, Outbox& out) {
  assert(is_started());
  request.id = ++last_id;
  if (request.user != User::leader_election) request.user = reflector.user;
  const Pending& sent =
      pending[last_id] = {Value::of(std::move(request)), connection.server, out.elapsed() + connection.config.timeout};
  out.send(sent.server, sent.request);
  deadline_timer.set(sent.deadline, {kRequestTimeout, reflector.lane}, out);
  return last_id;
}

bool Client::receive(const Value& message, Outbox& out) {
  if (reflector.receive(message, connection, out)) {
    for (const Value& update : std::exchange(reflector.updates, {})) absorb(cache, update, changes);
    return true;
  }
  const auto* response = message.as<Response>();
  const auto at = response ? pending.find(response->id) : pending.end();
  if (at == pending.end()) return false;
  const NodeId server = at->second.server;
  answers.push_back({*at->second.request.as<Request>(), *response});
  pending.erase(at);
  if (server != connection.server) return true;
  connection.heard = out.elapsed();
  // A load balancer would take out a server that cannot reach etcd.
  if (response->status >= Status::unavailable) connection.failed(server, false, out);
  reflector.follow(connection, response->incarnation, out);
  return true;
}

bool Client::timeout(Timer timer, Outbox& out) {
  if (!timer.is(kRequestTimeout) || timer.key != reflector.lane) return reflector.timeout(timer, connection, out);
  deadline_timer.fired();
  for (auto at = pending.begin(); at != pending.end() && at->second.deadline <= out.elapsed(); at = pending.erase(at)) {
    answers.push_back({*at->second.request.as<Request>(),
                       {.id = at->first, .status = Status::timeout, .message = "context deadline exceeded"}});
    connection.failed(at->second.server, true, out);
  }
  if (!pending.empty()) deadline_timer.set(pending.begin()->second.deadline, timer, out);
  reflector.follow(connection, 0, out);
  return true;
}

void Client::describe(Describer& d) const {
  d.node("API server", connection.server);
  if (reflector.filter.kinds == 0) return;
  d.number("cached revision", cache.revision);
  d.number("lists", reflector.lists);
}

bool is_api_answer(const Value& message) {
  return message.as<Response>() || message.as<Listed>() || message.as<WatchEvents>();
}

}  // namespace netsplit::kubernetes
