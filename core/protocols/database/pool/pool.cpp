#include "core/protocols/database/pool/pool.h"

#include <algorithm>
#include <array>
#include <cassert>

#include "core/protocols/database/pool/pool_resources.h"

namespace netsplit::database {
namespace {

using Mark = PoolServers::Mark;
using PoolUse = Pool::Session::State;
using service::DriverCall;
using service::Step;

constexpr Label kPoolDue{"connection pool"};
constexpr Label kServerGivenUp{"closed its connections to a database server"};

constexpr Duration kLongestConnect = 1s;
constexpr Duration kReconnectAfter = ms(250);
constexpr Duration kLookUpAgain = 1s;  ///< Without an answer.
constexpr Duration kLeastTtl = ms(10);
constexpr std::size_t kConnectionsShown = 16;

bool serves_step(const RoleEntry& callee, Step::Do action) {
  return callee.contract == kContract && (action == Step::Do::read || action == Step::Do::write ||
                                          action == Step::Do::begin || action == Step::Do::commit);
}

/// HikariCP shortens lifetimes of over 10 s by up to a fortieth, so that connections do not all end at once.
Time end_of_life(Duration lifetime, Outbox& out) {
  if (lifetime == Duration::zero()) return kForever;
  if (lifetime <= 10s) return out.elapsed() + lifetime;
  return out.elapsed() + lifetime - Duration{as_number(out.pick(static_cast<std::uint64_t>(lifetime.count() / 40)))};
}

}  // namespace

const service::DriverKind kPoolDriver{service::kSqlDriver, &serves_step,
                                      &bind_pool_step,     [] { return service::Driver::of<Pool>(); },
                                      &report_pool,        &databases_among};

void Pool::start(const Context& c) {
  const auto is_own = [&](const Step& step) { return step.bound.driver == c.index; };
  first_step = static_cast<std::uint16_t>(std::find_if(c.steps.begin(), c.steps.end(), is_own) - c.steps.begin());
  const Step& first = c.steps[first_step];
  settings = *first.bound.driver_settings.as<PoolSettings>();
  first_lane = static_cast<std::uint32_t>((1u << 31) + c.out.pick(1u << 30));
  // A step has time left for a second server when the first is silent.
  connect_timeout = kLongestConnect;
  for (const Step& step : c.steps)
    if (is_own(step)) connect_timeout = std::min(connect_timeout, std::max(step.call.timeout / 2, ms(10)));
  servers.spreads = !settings.has_primary || settings.policy.spreads();
  servers.spares_first = settings.has_primary && settings.policy.target == service::PoolPolicy::Target::replicas;
  servers.rechecks = servers.spreads || !settings.writes;
  if (servers.spreads) servers.turn = first_lane;
  servers.set_addresses(first.to);
  has_answer = first.balance.resolver == kNobody;
  if (!has_answer) look_up(c);
}

void Pool::wake_at(Time at, const Context& c) { timer.set(at, {kPoolDue, c.index}, c.out); }

void Pool::look_up(const Context& c) {
  const service::BalancePolicy& how = c.steps[first_step].balance;
  c.out.send(how.resolver, discovery::Lookup{first_step, how.name});
  lookup_at = c.out.elapsed() + kLookUpAgain;
  wake_at(lookup_at, c);
}

void Pool::on_addresses(const discovery::Addresses& answer, const Context& c) {
  if (has_answer && lookup_at == kForever) return;
  has_answer = true;
  ttl = answer.ttl;
  servers.set_addresses(answer.nodes);
  // Without an address the name is asked for again, as a program does whose connections fail.
  if (!answer.nodes.empty())
    lookup_at = settings.resolve_once ? kForever : c.out.elapsed() + std::max(answer.ttl, kLeastTtl);
  wake_at(lookup_at, c);
}

void Pool::begin(const DriverCall& call, const Context& c) {
  const Step& step = c.steps[call.step];
  if (step.bound.transaction == service::kNoStep || step.action == Step::Do::begin) {
    ++usage[call.step].asked;
    const Waiter waiter{call, c.out.elapsed()};
    if (waiting.empty() && has_answer && in_use() < settings.policy.size) return lend(waiter, c);
    queue.push_back(waiter);
    waiting.insert(call.id);
    return serve_waiters(c);
  }
  const auto found = transactions.find(call.job);
  // A statement that ran in parallel has failed, and has ended the transaction.
  if (found == transactions.end()) return c.results.push_back({call.id, service::Status::unavailable});
  Session& session = connections[found->second].session;
  session.calls.push_back(call);
  if (session.state != PoolUse::between_statements) return;
  usage[session.borrower.call.step].unused += c.out.elapsed() - session.answered;
  go_on(found->second, c);
}

/// Lends free connections to the callers that have waited longest, and turns away those that have waited for `pool_wait`.
void Pool::serve_waiters(const Context& c) {
  for (; !queue.empty(); queue.drop_front(1)) {
    const Waiter& next = queue[0];
    if (!waiting.contains(next.call.id)) continue;
    if (has_answer && in_use() < settings.policy.size) {
      lend(next, c);
    } else if (c.out.elapsed() - next.since >= settings.policy.wait) {
      ++waits_given_up;
      last_error = "no connection became free within pool_wait";
      c.results.push_back({next.call.id, service::Status::overloaded});
    } else {
      return wake_at(next.since + settings.policy.wait, c);
    }
    waiting.erase(next.call.id);
  }
}

void Pool::lend(const Waiter& waiter, const Context& c) {
  // To spread its reads, it keeps a connection for each server, and takes the one that has been idle for longest.
  const bool in_turn = settings.policy.spreads();
  const std::size_t spared = servers.spares_first ? 1 : 0;
  const std::size_t used = std::max(servers.addresses.size(), spared + 1) - spared;
  if (idle.empty() || (in_turn && connections.size() % used != 0 && std::ssize(connections) < settings.policy.size)) {
    idle.push_back(static_cast<std::uint32_t>(connections.size()));
    connections.emplace_back();
  } else if (in_turn) {
    std::rotate(idle.begin(), idle.begin() + 1, idle.end());
  }
  const std::uint32_t index = idle.back();
  idle.pop_back();
  Connection& connection = connections[index];
  Session& session = connection.session;
  assert(session.state == PoolUse::free && session.calls.empty());
  session.borrower = waiter;
  session.calls.push_back(waiter.call);
  session.refusals = session.restarts = 0;
  session.borrowed = c.out.elapsed();
  if (c.out.elapsed() >= connection.expires && is_open(connection)) {
    // Its successor goes to another server, if there is one.
    if (connection.is_stuck) servers.mark(connection.server, Mark::read_only, c.out.elapsed());
    if (connection.is_stuck && last_writer == connection.server) last_writer = kClosed;
    connection.server = kClosed;
  }
  connect(index, c);
}

/// Begins the borrower's transaction, after opening the connection if it is closed.
void Pool::connect(std::uint32_t index, const Context& c) {
  Connection& connection = connections[index];
  Session& session = connection.session;
  const Step& step = c.steps[session.borrower.call.step];
  const auto first = c.steps.begin() + session.borrower.call.step;
  const auto needs_it = [&](const Step& s) { return s.bound.driver == c.index && needs_primary(s); };
  const bool writes =
      std::any_of(first, first + 1 + (step.action == Step::Do::begin ? step.bound.covers : 0), needs_it);
  session.request.mode = {.isolation = step.sql.isolation, .read_only = !writes};
  if (is_open(connection)) return may_autocommit(connection, c) ? send_single(index, c) : send_begin(index, c);
  if (session.refusals >= servers.addresses.size()) {
    session.state = PoolUse::reconnecting;
    reconnect_at = std::min(reconnect_at, c.out.elapsed() + kReconnectAfter);
    return wake_at(reconnect_at, c);
  }
  const bool wants_primary = writes || settings.policy.target == service::PoolPolicy::Target::primary;
  open(connection, servers.choose(wants_primary, c.out.elapsed()), c.out);
  send_begin(index, c);
}

void Pool::open(Connection& connection, std::uint32_t server, Outbox& out) {
  ++opened;
  connection.server = server;
  connection.generation = servers.known[server].generation;
  connection.expires = end_of_life(settings.policy.lifetime, out);
  connection.had_primary = server == last_writer;
  connection.is_stuck = false;
  connection.autocommit_promise.reset();
}

void Pool::reconnect(const Context& c) {
  reconnect_at = kForever;
  for (std::uint32_t i = 0; i < connections.size(); ++i) {
    Session& session = connections[i].session;
    if (session.state != PoolUse::reconnecting) continue;
    session.refusals = 0;
    if (c.out.elapsed() - session.borrower.since >= settings.policy.wait)
      end_session(i, service::Status::unavailable, c);
    else
      connect(i, c);
  }
}

void Pool::give_back(std::uint32_t index, Time now) {
  Session& session = connections[index].session;
  assert(session.state != PoolUse::free && !session.has_attempt);
  const DriverCall& borrower = session.borrower.call;
  Usage& used = usage[borrower.step];
  ++used.returned;
  used.held += now - session.borrowed;
  if (session.state == PoolUse::between_statements) used.unused += now - session.answered;
  if (const auto found = transactions.find(borrower.job); found != transactions.end() && found->second == index)
    transactions.erase(found);
  session.state = PoolUse::free;
  session.calls.clear();
  idle.push_back(index);
}

/// Closes all connections to a server. HikariCP finds each of them broken when it validates it, before the application uses it.
void Pool::give_up_server(std::uint32_t server, Time now) {
  servers.mark(server, Mark::failed, now);
  ++servers.known[server].generation;
  if (last_writer == server) last_writer = kClosed;
}

void Pool::check_silent_servers(const Context& c) {
  const Time now = c.out.elapsed();
  for (std::uint32_t server = 0; server < servers.known.size(); ++server) {
    Time& silent_since = servers.known[server].silent_since;
    if (silent_since == kForever) continue;
    if (now - silent_since < connect_timeout) {
      wake_at(silent_since + connect_timeout, c);
      continue;
    }
    silent_since = kForever;
    if (servers.known[server].mark != Mark::failed) c.out.note(kServerGivenUp, index_of(servers.known[server].node));
    give_up_server(server, now);
    last_error = last_connect_error = "the server does not answer";
    // With nowhere else to go, a slow answer is better than none.
    if (servers.addresses.size() == 1 && servers.is_address(server)) continue;
    for (std::uint32_t i = 0; i < connections.size(); ++i) {
      const Session& session = connections[i].session;
      if (connections[i].server != server || session.state != PoolUse::asking || session.trace.begun) continue;
      abort(i, last_error, c.out);
      connect(i, c);
    }
  }
}

/// The server has answered `begin` with `unavailable`.
void Pool::on_not_accepted(std::uint32_t index, const Reply& reply, const Context& c) {
  Connection& connection = connections[index];
  end_attempt(connection.session, Outcome::fail, reply.error, c.out);
  last_connect_error = reply.error;
  servers.mark(connection.server, Mark::failed, c.out.elapsed());
  if (last_writer == connection.server) last_writer = kClosed;
  connection.server = kClosed;
  ++connection.session.refusals;
  connect(index, c);
}

/// A pool does not close a connection because of this error. The driver under it does if it was told to find the primary, and it
/// goes through its list of servers until it has found the primary once.
void Pool::on_read_only(std::uint32_t index, const Reply& reply, const Context& c) {
  Connection& connection = connections[index];
  Session& session = connection.session;
  end_attempt(session, Outcome::fail, reply.error, c.out);
  connection.is_stuck = settings.policy.target == service::PoolPolicy::Target::any &&
                        (connection.had_primary || servers.addresses.size() == 1);
  if (!connection.is_stuck) {
    servers.mark(connection.server, Mark::read_only, c.out.elapsed());
    ++servers.known[connection.server].generation;
    // The caller has seen nothing of this transaction yet, so it can start again elsewhere.
    const bool is_unseen = session.calls.front().id == session.borrower.call.id || session.request.step <= 1;
    if (is_unseen && ++session.refusals < servers.addresses.size()) return connect(index, c);
  }
  ++writes_refused;
  end_session(index, service::Status::unavailable, c);
}

void Pool::abandon(std::uint64_t id, const Context& c) {
  if (waiting.erase(id) > 0) {
    ++waits_given_up;
    return serve_waiters(c);
  }
  for (std::uint32_t i = 0; i < connections.size(); ++i) {
    std::vector<DriverCall>& calls = connections[i].session.calls;
    if (std::erase_if(calls, [&](const DriverCall& call) { return call.id == id; }) == 0) continue;
    connections[i].autocommit_promise.reset();
    if (connections[i].session.has_attempt) abort(i, "timeout", c.out);
    end_session(i, service::Status::unavailable, c);
    return serve_waiters(c);
  }
}

void Pool::roll_back(std::uint64_t job, const Context& c) {
  const auto found = transactions.find(job);
  if (found == transactions.end()) return;
  const std::uint32_t index = found->second;
  Session& session = connections[index].session;
  // A call that is still here has timed out, and `abandon` is yet to come.
  const bool timed_out = !session.calls.empty();
  session.calls.clear();
  if (session.has_attempt) {
    session.trace.rolled_back = !timed_out;
    abort(index, timed_out ? "timeout" : "rolled back by the application", c.out);
  }
  end_session(index, service::Status::unavailable, c);
  serve_waiters(c);
}

void Pool::release(std::uint64_t job, const Context& c) {
  roll_back(job, c);
  if (!ages.empty()) ages.erase(ages.lower_bound({job, 0}), ages.upper_bound({job, 0xffffffff}));
}

void Pool::close(const Context& c) {
  for (std::uint32_t i = 0; i < connections.size(); ++i)
    if (connections[i].session.has_attempt) abort(i, "the application has ended", c.out);
}

bool Pool::receive(NodeId from, const Value& message, const Context& c) {
  if (const auto* reply = message.as<Reply>()) {
    const std::uint32_t index = reply->lane - first_lane;
    if (index >= connections.size()) return false;
    const Connection& connection = connections[index];
    const Session& session = connection.session;
    const bool is_current = session.has_attempt && reply->txn == session.request.txn;
    servers.heard_from(is_current ? servers.known[connection.server].node : from);
    if (is_current && session.state == PoolUse::asking && reply->step == session.request.step)
      on_reply(index, *reply, c);
    else if (!is_current && reply->step == 0 && reply->status == Status::ok)
      c.out.send(from, Request{reply->txn, reply->lane, 1, reply->life, {}, {Verb::abort}});  // It was given up.
  } else {
    const auto* answer = message.as<discovery::Addresses>();
    if (!answer || answer->id != first_step || answer->name != c.steps[first_step].balance.name) return false;
    on_addresses(*answer, c);
  }
  serve_waiters(c);
  return true;
}

bool Pool::timeout(Timer fired, const Context& c) {
  if (!fired.is(kPoolDue)) return false;
  timer.fired();
  if (c.out.elapsed() >= lookup_at) look_up(c);
  if (c.out.elapsed() >= reconnect_at) reconnect(c);
  check_silent_servers(c);
  serve_waiters(c);
  wake_at(std::min(lookup_at, reconnect_at), c);
  return true;
}

void Pool::report_pending_requests(PendingRequestReader& reader) const {
  for (const Connection& connection : connections)
    if (connection.session.state == PoolUse::asking && reader.has_ended(servers.known[connection.server].node))
      reader.reset(Value::of(connection.session.request));
}

void Pool::describe(Describer& d) const {
  const auto tone = [](std::int64_t count, Tone if_any) { return count > 0 ? if_any : Tone::plain; };
  Usage all;
  for (const auto& [step, used] : usage) all.returned += used.returned, all.held += used.held;
  d.number("connections in use", in_use(), "of " + std::to_string(settings.policy.size),
           in_use() == settings.policy.size ? Tone::waiting : Tone::plain);
  d.number("waiting for a connection", as_number(waiting.size()), {}, tone(as_number(waiting.size()), Tone::bad));
  d.number("got no connection", waits_given_up, {}, tone(waits_given_up, Tone::bad));
  d.duration("connection held, mean", all.held / std::max<std::int64_t>(all.returned, 1));
  d.number("connections opened", opened);
  d.number("committed", committed, {}, Tone::good);
  d.number("conflicts", conflicts, {}, tone(conflicts, Tone::waiting));
  d.number("refused as read-only", writes_refused, {}, tone(writes_refused, Tone::bad));
  if (fenced_off > 0) d.number("denied by the fence", fenced_off, {}, Tone::waiting);
  d.text("last error", last_error.empty() ? "none" : last_error, last_error.empty() ? Tone::plain : Tone::waiting);
  if (d.fields_only()) return;
  static constexpr std::array<std::string_view, 3> kColumns{"connection", "server", "state"};
  static constexpr std::array<const char*, 4> kStates{"idle", "connecting", "active", "idle in transaction"};
  d.table("connections", kColumns);
  for (std::size_t i = 0; i < std::min(connections.size(), kConnectionsShown); ++i) {
    const Connection& connection = connections[i];
    const PoolUse state = connection.session.state;
    const bool closed = state == PoolUse::free ? !is_open(connection) : connection.server == kClosed;
    const bool stuck = !closed && connection.is_stuck;
    d.row(std::array{std::to_string(i + 1), d.node_name(closed ? kNobody : servers.known[connection.server].node),
                     std::string(kStates[static_cast<std::size_t>(state)]) + (stuck ? ", read-only" : "")},
          stuck ? Tone::bad : tone(state == PoolUse::between_statements ? 1 : 0, Tone::waiting));
  }
}

}  // namespace netsplit::database
