#include "core/protocols/kubernetes/client/reflector.h"

#include <algorithm>
#include <cassert>

#include "core/protocols/kubernetes/client/backoff.h"
#include "core/protocols/kubernetes/client/incarnation.h"

namespace netsplit::kubernetes {
namespace {

constexpr Label kWatchTimer{"watch"};
constexpr Duration kReadIdleTimeout = 30s;  // HTTP/2's health check, as client-go sets it
constexpr Duration kPingTimeout = 15s;
constexpr Duration kTcpGivesUp = 15min;  // tcp_retries2 of Linux
constexpr Duration kReordering = 200ms;

}  // namespace

void ConnectionConfig::options(Options& o) {
  o.nodes("servers", servers,
          "Whom it asks; all that can answer when left out. It stays with one until that fails it.");
  o.duration("timeout", timeout, 100ms, 1h, "How long it waits for an answer.");
  o.flag("health_check", health_check,
         "Whether it leaves a server that has gone silent. Otherwise it stays until TCP gives up, after 15 minutes.");
  o.flag("consistent_first_list", consistent_first_list,
         "Whether its first list has all that was committed. Otherwise it is whatever the server has in its cache.");
}

void Connection::open(const ConnectionConfig& c, Outbox& out) {
  assert(!c.servers.empty());
  *this = {c, c.servers[static_cast<std::size_t>(out.pick(c.servers.size()))], out.elapsed()};
}

void Connection::failed(NodeId which, bool silent, const Outbox& out) {
  if (which != server || (silent && !config.health_check && out.elapsed() - heard < kTcpGivesUp)) return;
  const auto next = std::find(config.servers.begin(), config.servers.end(), server) + 1;
  server = next == config.servers.end() ? config.servers.front() : *next;
  heard = out.elapsed();
}

void Reflector::start(Connection& connection, Outbox& out) {
  id = new_incarnation_id(out);
  ask(connection, out);
}

void Reflector::ask(const Connection& connection, Outbox& out) {
  server = connection.server;
  next = 0;
  early.clear();
  if (must_list) {
    out.send(server, List{++id, filter, revision, lists == 0 && connection.config.consistent_first_list, user});
  } else {
    out.send(server, Watch{++id, lane, filter, revision});
    watch_ends = out.elapsed() + 5min + ms(static_cast<std::int64_t>(out.pick(300'000)));
  }
  enter(must_list ? Phase::listing : Phase::opening, connection.config.timeout, out);
}

void Reflector::enter(Phase next_phase, Duration lasts, Outbox& out) {
  phase = next_phase;
  deadline = out.elapsed() + lasts;
  if (phase == Phase::watching) deadline = std::min(deadline, watch_ends);
  deadline_timer.set(deadline, {kWatchTimer, lane}, out);
}

void Reflector::back_off(Outbox& out) {
  if (out.elapsed() - failed_at > 2min) failures = 0;
  failed_at = out.elapsed();
  const Duration wait = exponential_backoff(800ms, failures++, 30s);
  enter(Phase::backing_off, wait + Duration{out.pick(static_cast<std::uint64_t>(wait.count()))}, out);
}

bool Reflector::receive(const Value& message, Connection& connection, Outbox& out) {
  const auto* listed = message.as<Listed>();
  const auto* events = message.as<WatchEvents>();
  if (!listed && !events) return false;
  const std::uint64_t about = listed ? listed->id : events->id;
  if (about != id || phase <= Phase::backing_off) return about >> 32 == id >> 32;
  if (server == connection.server) connection.heard = out.elapsed();
  if (events) {
    on_events(message, connection, out);
  } else if (listed->status != Status::ok) {
    connection.failed(server, false, out);
    back_off(out);
  } else {
    updates.push_back(message);
    revision = listed->revision;
    must_list = false;
    ++lists;
    ask(connection, out);
  }
  return true;
}

void Reflector::on_events(const Value& message, const Connection& connection, Outbox& out) {
  const WatchEvents& events = *message.as<WatchEvents>();
  if (events.end != WatchEvents::End::none) {
    must_list = events.end == WatchEvents::End::gone;
    return phase == Phase::opening ? back_off(out) : ask(connection, out);
  }
  if (events.number < next) return;
  early.emplace(events.number, message);
  for (; !early.empty() && early.begin()->first == next; early.erase(early.begin()), ++next) {
    const WatchEvents& first = *early.begin()->second.as<WatchEvents>();
    // A late duplicate of the watch may have reached the restarted server, which counts from 0 again.
    if (next > 0 && first.incarnation != server_incarnation) return ask(connection, out);
    server_incarnation = first.incarnation;
    revision = first.revision;
    updates.push_back(early.begin()->second);
  }
  if (early.empty())
    enter(Phase::watching, kReadIdleTimeout, out);
  else if (phase != Phase::gap)
    enter(Phase::gap, kReordering, out);
}

bool Reflector::timeout(Timer timer, Connection& connection, Outbox& out) {
  if (!timer.is(kWatchTimer) || timer.key != lane) return false;
  deadline_timer.fired();
  if (phase == Phase::off) return true;
  if (out.elapsed() < deadline) {
    deadline_timer.set(deadline, timer, out);
  } else if (phase == Phase::watching && out.elapsed() < watch_ends) {
    out.send(server, Ping{id, lane});
    enter(Phase::pinging, kPingTimeout, out);
  } else if (phase == Phase::listing || phase == Phase::opening || phase == Phase::pinging) {
    connection.failed(server, true, out);
    back_off(out);
  } else {
    ask(connection, out);
  }
  return true;
}

void Reflector::follow(Connection& connection, std::uint64_t incarnation, Outbox& out) {
  const bool restarted = incarnation != 0 && phase >= Phase::watching && incarnation != server_incarnation;
  if (phase > Phase::backing_off && (server != connection.server || restarted)) ask(connection, out);
}

void absorb(Cache& cache, const Value& update, std::vector<Change>& changes) {
  if (const auto* listed = update.as<Listed>()) return cache.replace(listed->objects, listed->revision, changes);
  const WatchEvents& events = *update.as<WatchEvents>();
  for (const Change& change : events.changes)
    if (Ref before = cache.put(change.object().key, change.after); before || change.after)
      changes.push_back({std::move(before), change.after, change.revision});
  cache.revision = events.revision;
}

}  // namespace netsplit::kubernetes
