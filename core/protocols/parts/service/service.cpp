#include "core/protocols/parts/service/service.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/contracts/standard_names.h"
#include "core/protocols/parts/service/job_changed.h"
#include "core/protocols/parts/service/reply_sent.h"
#include "core/protocols/parts/service/routes.h"
#include "core/sim/command.h"

namespace netsplit::service {
namespace {

constexpr Label kNext{"next request"};
constexpr Label kProbeServed{"health check served"};
constexpr Duration kWorkOfProbe = us(20);
std::uint64_t nanoseconds(Duration d) { return static_cast<std::uint64_t>(d.count()); }

constexpr std::size_t kMostUntied = 256;  ///< Cancellations kept for copies that have not arrived.

void emit_reply(const Workflow::Job& job, Status status, bool is_dropped, Outbox& out) {
  if (!out.instrumented()) return;
  out.emit(ReplySent{{.route = job.head->path,
                      .writes = job.writes,
                      .status = status,
                      .took = out.elapsed() - job.came,
                      .peer = job.from,
                      .key = job.key},
                     is_dropped});
}

/// The kernel kills the process, and its supervisor restarts it as in a crash loop.
void exit_out_of_memory(std::size_t requests, Outbox& out) {
  out.note(kOutOfMemory, requests);
  out.exit(command::CrashLoop{}.backoff, command::CrashLoop{}.backoff_cap);
}

}  // namespace

void ServiceConfig::common_options(Options& o) {
  static constexpr std::array<std::string_view, 2> kOrders{"fifo", "lifo"};
  o.nodes("members", members, "The services that are watched together; all of this role when left out.");
  o.list("steps", steps, 20, "What it does for a request that matches no route, one step after the other.");
  o.list("routes", routes, 50,
         "Operations with steps of their own, chosen by a request's path. With routes but no `steps`, a request for "
         "another path is denied, as with a 404.");
  o.integer("concurrency", concurrency, 0, 100'000,
            "How many requests it works on at once; 0 means no limit. With `cpu.scheduling: per_event`, give the host "
            "one core more than that, to turn away the others.");
  o.integer("queue", queue, 0, 1'000'000,
            "How many requests may wait for their turn. Further ones are turned away at once.");
  o.duration("queue_time", queue_time, 0s, 24h,
             "How long a request may have waited when its turn comes. If it has waited longer, it is turned away; 0 "
             "means no limit.");
  o.one_of("order", order, kOrders, "Whose turn is next: the request that came first, or the one that came last.");
  o.flag("drop_expired", drop_expired,
         "Whether it drops a request whose deadline has passed. Only callers with `deadlines` send one.");
  o.integer("depth", depth, 0, 255,
            "Through how many services a request may have come before it is denied, which ends calls that go round in "
            "a circle; 0 means no limit.");
  o.ratio("errors", errors, "The share of requests that fail after all the work for them was done.");
  o.integer("reply_bytes", reply_bytes, 0, 100'000'000, "The size of an answer on the wire, in bytes.");
  allow.options(o);
}

void Service::start(Outbox& out) {
  handled = out.elapsed();
  if (!flow.callers.empty()) return;  // `receive` has started it already.
  next_serial = static_cast<std::uint32_t>(out.pick(1u << 31));
  // Message numbers must not repeat after a restart; no service publishes more than one message a microsecond.
  last_message =
      static_cast<std::uint64_t>(std::chrono::duration_cast<std::chrono::microseconds>(out.elapsed()).count());
  flow.start(owner(out), out);
  start_up(out);
  flow.settle(out);
}

Workflow::Owner Service::owner(Outbox& out) {
  return {config.steps, last_message, [this, &out](std::uint32_t job, Workflow::End end) { ended(job, end, out); },
          time_percent(out.elapsed())};
}

bool Service::receive(NodeId from, const Value& message, Outbox& out) {
  // With several cores, a message may be handled before `start` is. Calls need the service to be started.
  if (flow.callers.empty() && (config.startup.has_steps() || std::any_of(config.steps.begin(), config.steps.end(),
                                                                         [](const Step& s) { return s.asks(); })))
    start(out);
  handled = out.elapsed();
  if (Value refusal = ready ? Value{} : message.error_reply(ConnectionError::refused)) {
    out.send(from, std::move(refusal));
    return true;
  }
  const bool known = match(
                         message,
                         [&](const Request& request) {
                           on_request(from, request, out);
                           if (is_out_of_memory()) exit_out_of_memory(present(), out);
                         },
                         [&](const Cancel& cancel) { on_cancel(from, cancel); },
                         [&](const Probe& probe) {
                           if (!probe.queues) return answer_probe({from, probe.number}, out);
                           queued_probes.push_back({from, probe.number});
                           out.compute(kWorkOfProbe, {kProbeServed}, out.elapsed());
                         },
                         [&](const Scrape& scrape) {
                           out.send(from, Usage{scrape.number, out.elapsed(), came, left - shed - denied, spent_sum});
                         }) ||
                     flow.receive(owner(out), from, message, out);
  if (known) flow.settle(out);
  return known;
}

void Service::timeout(Timer timer, Outbox& out) {
  handled = out.elapsed();
  if (timer.is(kNext))
    let_in(out);
  else if (timer.is(kProbeServed))
    answer_queued_probe(out);
  else if (!on_startup_timer(timer, out))
    flow.timeout(owner(out), timer, out);
  flow.settle(out);
}

void Service::answer_probe(const QueuedProbe& probe, Outbox& out) const {
  out.send(probe.from, Alive{probe.number, in_work + waiting, static_cast<std::uint32_t>(config.concurrency)});
}

void Service::answer_queued_probe(Outbox& out) {
  if (queued_probes.empty()) return;
  answer_probe(queued_probes.front(), out);
  queued_probes.erase(queued_probes.begin());
}

void Service::reconfigured(const Config& old, Outbox& out) {
  handled = out.elapsed();
  grandfathered = in_work;
  if (is_out_of_memory()) exit_out_of_memory(present(), out);
  if (ready && config.startup.every != old.startup.every) plan_startup_repeat(out);
  flow.reconfigured(owner(out), old.steps, out);
  if (!queue.empty()) out.arm({kNext}, Duration::zero());
  flow.settle(out);
}

bool Service::may_begin() const {
  const std::int64_t limit = config.concurrency + (config.mutation == Config::Mutation::one_too_many);
  return config.concurrency == 0 || in_work < limit;
}

std::uint64_t Service::memory_in_use() const {
  const std::uint64_t each = config.limits.memory_per_request;
  return in_work * each +
         waiting * static_cast<std::uint64_t>(Wide{each} * config.limits.memory_while_waiting.ppb / Ratio::kOne);
}

bool Service::exceeds_rate_limit(Time now) {
  const ProcessLimits& limits = config.limits;
  if (limits.rate == 0) return false;
  if (now < rate_limiter.next(limits.rate, limits.burst > 0 ? limits.burst : limits.rate.rounded_up())) {
    ++rate_limited;
    return true;
  }
  rate_limiter.take(now, limits.rate);
  return false;
}

void Service::on_request(NodeId from, const Request& request, Outbox& out) {
  ++came;
  if (request.twin != kNobody && begun_elsewhere({from, request.id})) {
    ++abandoned;
    ++left;
    return;
  }
  const Route* route = find_route(config.routes, *request.head);
  if (!config.routes.empty()) ++counts_of(route).came;
  // A request without a path, such as a probe, only asks whether the process answers.
  const bool not_found = !route && has_only_routes(config) && !request.head->path.empty();
  if (not_found) last_not_found = request.head;
  const bool not_for_you =
      not_found || (config.depth > 0 && request.hops >= config.depth) || !config.allow.admits(from, out);
  const bool at_once = may_begin() && queue.empty();
  if (not_for_you || exceeds_rate_limit(out.elapsed()) ||
      (!at_once && waiting >= static_cast<std::size_t>(config.queue))) {
    ++(not_for_you ? denied : shed);
    ++left;
    if (!config.routes.empty()) ++counts_of(route).failed;
    Job unseen;
    unseen.from = from;
    unseen.id = request.id;
    unseen.key = request.key;
    unseen.writes = request.writes;
    unseen.head = request.head;
    unseen.came = out.elapsed();
    return answer(unseen, not_for_you ? Status::denied : Status::overloaded, out);
  }
  if (idle.empty()) {
    idle.push_back(static_cast<std::uint32_t>(flow.jobs.size()));
    flow.jobs.emplace_back();
  }
  const std::uint32_t index = idle.back();
  idle.pop_back();
  if (out.instrumented()) out.emit(JobChanged{index});
  Job& job = flow.jobs[index];
  job = Job{};
  job.from = from;
  job.id = request.id;
  job.operation = request.operation;
  job.step_seed = request.step_seed;
  job.key = request.key;
  job.writes = request.writes;
  job.twin = request.twin;
  job.twin_id = request.twin_id;
  job.hops = request.hops;
  job.head = request.head;
  job.step = route ? route->first : std::uint16_t{0};
  job.end = route ? route->end : config.own_steps_end;
  job.serial = next_serial++;
  job.came = out.elapsed();
  if (config.drop_expired && request.patience < kLongest) job.deadline = job.came + request.patience;
  came_sum += nanoseconds(job.came);
  if (at_once) return begin(index, out);
  job.state = Job::State::waiting;
  ++waiting;
  queue.push_back(index);
}

Service::RouteCounts& Service::counts_of(const Route* route) {
  route_counts.resize(config.routes.size() + 1);
  return route ? route_counts[static_cast<std::size_t>(route - config.routes.data())] : route_counts.back();
}

/// A copy of a hedged request that was cancelled has neither succeeded nor failed.
void Service::count_end(const Job& job, bool succeeded, const Outbox& out) {
  if (config.routes.empty() || job.unwanted) return;
  RouteCounts& counts = counts_of(find_route(config.routes, *job.head));
  ++(succeeded ? counts.ok : counts.failed);
  if (succeeded) counts.ok_time += out.elapsed() - job.came;
}

/// Only hedging callers cancel requests, so this is rare enough for a linear search.
void Service::on_cancel(NodeId from, const Cancel& cancel) {
  if (cancel.caller != kNobody) return untie({cancel.caller, cancel.id});
  for (Job& job : flow.jobs)
    if (job.state != Job::State::free && job.from == from && job.id == cancel.id) job.unwanted = true;
}

/// Another server has begun this request. A copy that is in progress here continues, or each would leave it to the other.
void Service::untie(const Untied& copy) {
  const auto same = [&](const Job& job) {
    return job.state != Job::State::free && job.from == copy.caller && job.id == copy.id;
  };
  const auto at = std::find_if(flow.jobs.begin(), flow.jobs.end(), same);
  if (at != flow.jobs.end()) {
    at->unwanted = at->unwanted || at->state == Job::State::waiting;
    return;
  }
  untied.push_front(copy);
  if (untied.size() > kMostUntied) untied.pop_back();
}

bool Service::begun_elsewhere(const Untied& copy) {
  const auto at = std::find(untied.begin(), untied.end(), copy);
  if (at == untied.end()) return false;
  untied.erase(at);
  return true;
}

void Service::begin(std::uint32_t index, Outbox& out) {
  Job& job = flow.jobs[index];
  job.state = Job::State::in_work;
  ++in_work;
  ++begun.value;
  const bool tied = job.twin != kNobody;
  if (tied) out.send(job.twin, Cancel{job.twin_id, job.from});
  flow.begin(owner(out), index, !tied, out);
}

void Service::ended(std::uint32_t index, Workflow::End end, Outbox& out) {
  if (index == kStartupJob && config.startup.has_steps()) return startup_ended(end == Workflow::End::done, out);
  switch (end) {
    case Workflow::End::unwanted:
      ++abandoned;
      count_end(flow.jobs[index], false, out);
      if (!flow.jobs[index].unwanted) emit_reply(flow.jobs[index], Status::late, true, out);
      return forget(index, out);
    case Workflow::End::failed: return leave(index, flow.jobs[index].status, out);
    case Workflow::End::done: return leave(index, out.chance(config.errors) ? Status::failed : Status::ok, out);
  }
}

void Service::leave(std::uint32_t index, Status status, Outbox& out) {
  const Job& job = flow.jobs[index];
  ++(status == Status::ok ? ok : failed);
  if (status == Status::ok) latency.add((out.elapsed() - job.came).count());
  count_end(job, status == Status::ok, out);
  answer(job, status, out);
  forget(index, out);
}

void Service::answer(const Job& job, Status status, Outbox& out) const {
  Reply reply;
  reply.id = job.id;
  reply.status = status;
  reply.degraded = job.degraded;
  reply.body = job.versions_read;
  reply.bytes = status == Status::ok ? static_cast<std::uint32_t>(config.reply_bytes) : 100;
  out.send(job.from, std::move(reply));
  emit_reply(job, status, false, out);
}

/// Removes a finished request. The next one begins in a handling of its own, so that the reply just sent doesn't wait for its work.
void Service::forget(std::uint32_t index, Outbox& out) {
  Job& job = flow.jobs[index];
  ++left;
  came_sum -= nanoseconds(job.came);
  spent_sum += nanoseconds(out.elapsed() - job.came);
  if (!job.unwanted || config.mutation != Config::Mutation::forget_departed)
    --(job.state == Job::State::in_work ? in_work : waiting);
  grandfathered = std::min(grandfathered, in_work);
  job = Job{};
  idle.push_back(index);
  if (out.instrumented()) out.emit(JobChanged{index});
  if (!queue.empty()) out.arm({kNext}, Duration::zero());
}

void Service::let_in(Outbox& out) {
  while (!queue.empty() && may_begin()) {
    const bool first = config.order == Config::Order::fifo;
    const std::uint32_t index = first ? queue[0] : queue.back();
    if (first)
      queue.drop_front(1);
    else
      queue.truncate(queue.size() - 1);
    Job& job = flow.jobs[index];
    if (job.unwanted || out.elapsed() >= job.deadline) {
      ++abandoned;
      count_end(job, false, out);
      if (!job.unwanted) emit_reply(job, Status::late, true, out);
      forget(index, out);
      continue;
    }
    if (config.queue_time > Duration::zero() && out.elapsed() - job.came > config.queue_time) {
      ++shed;
      count_end(job, false, out);
      answer(job, Status::overloaded, out);
      forget(index, out);
      continue;
    }
    --waiting;
    begin(index, out);
    if (is_out_of_memory()) return exit_out_of_memory(present(), out);
    // This request's work must not hold up the others.
    if (!queue.empty() && may_begin()) out.arm({kNext}, Duration::zero());
    return;
  }
}

void Service::describe(Describer& d) const {
  const auto number = [](std::uint64_t n) { return static_cast<std::int64_t>(n); };
  const bool full = waiting > 0 && waiting >= static_cast<std::size_t>(config.queue);
  d.standing(!ready          ? "not ready"
             : full          ? "overloaded"
             : present() > 0 ? "busy"
                             : "idle",
             full || !ready  ? Tone::bad
             : waiting > 0   ? Tone::waiting
             : present() > 0 ? Tone::active
                             : Tone::plain);
  d.number(standard::kRequests, number(came));
  d.number(standard::kOk, number(ok), {}, Tone::good);
  d.number("failed", number(failed), {}, failed > 0 ? Tone::bad : Tone::plain);
  d.number(standard::kTurnedAway, number(shed), {}, shed > 0 ? Tone::bad : Tone::plain);
  d.number("given up by callers", number(abandoned), {}, abandoned > 0 ? Tone::waiting : Tone::plain);
  if (config.startup.has_steps())
    d.number("failed startups", startup_failures, {}, startup_failures > 0 ? Tone::bad : Tone::plain);
  if (config.limits.rate > 0 || rate_limited > 0)
    d.number("over the rate limit", number(rate_limited), {}, rate_limited > 0 ? Tone::bad : Tone::plain);
  if (config.limits.memory > 0)
    d.number("memory in use", number(memory_in_use()), "bytes", is_out_of_memory() ? Tone::bad : Tone::plain);
  d.number("in work", in_work);
  d.number(standard::kWaiting, waiting, {}, waiting > 0 ? Tone::waiting : Tone::plain);
  const std::uint64_t time = std::max<std::uint64_t>(nanoseconds(handled), 1);
  d.duration("time here, mean", Duration{number(spent_sum / std::max<std::uint64_t>(left, 1))});
  d.number("requests here, mean", number((spent_sum + time * present() - came_sum + time / 2) / time));
  d.duration(standard::kMedianLatency, Duration{latency.quantile_ppm(500'000)});
  d.duration("latency, 99 %", Duration{latency.quantile_ppm(990'000)});
  if (!config.routes.empty()) describe_routes(d);
  flow.describe(config.steps, d);
}

void Service::describe_routes(Describer& d) const {
  for (std::size_t i = 0; i <= config.routes.size(); ++i) {
    const RouteCounts counts = route_counts.empty() ? RouteCounts{} : route_counts[i];
    d.begin(i < config.routes.size() ? "route " + route_name(config.routes[i]) : "other paths");
    d.number("received", as_number(counts.came));
    d.number("succeeded", as_number(counts.ok), {}, Tone::good);
    d.number("errors", as_number(counts.failed), {}, counts.failed > 0 ? Tone::bad : Tone::plain);
    d.duration("mean time", counts.ok_time / std::max<std::int64_t>(as_number(counts.ok), 1));
    d.end();
  }
}

}  // namespace netsplit::service
