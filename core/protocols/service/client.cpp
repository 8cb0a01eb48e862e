#include "core/protocols/service/client.h"
#include "core/protocols/service/mutations.h"

#include <algorithm>
#include <array>
#include <tuple>
#include <utility>

#include "core/contracts/standard_names.h"
#include "core/protocols/parts/service/freshness.h"
#include "core/protocols/parts/service/routes.h"
#include "core/protocols/parts/zipf.h"

namespace netsplit::service {
namespace {

constexpr Label kClientDue{"due"};
constexpr Label kArrive{"arrive"};

constexpr Duration kUsualPatience = 10s;

bool has_arrivals(const ClientConfig& config) { return config.rate > 0 || !config.gaps.is_zero(); }

}  // namespace

void MixEntry::options(Options& o) {
  o.text("path", path, 200, "The path of these requests, such as `/checkout`.");
  o.integer("weight", weight, 0, 1'000'000, "Their share of all requests, relative to the other weights.");
  o.text("headers", headers, 1000, "Their headers, as `name: value`, one a line.");
  o.flag("writes", writes, "Whether they change something, so that no cache may answer them.");
  o.flag("private", is_private, "Whether each answer is for one user, so that no CDN may keep it.");
  o.duration("max_staleness", max_staleness, 0s, 24h,
             "How long after a write they may still get the old data, for the claim `Fresh Answers`; 0 means that "
             "nothing is claimed.");
}

std::vector<std::string_view> MixEntry::header_lines() const {
  std::vector<std::string_view> lines;
  for (std::string_view rest = headers; !rest.empty();) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(line.size() + 1, rest.size()));
    if (line.find_first_not_of(" \t\r") != std::string_view::npos) lines.push_back(line);
  }
  return lines;
}

RequestHead MixEntry::head() const {
  RequestHead result{path, {}, is_private};
  for (const std::string_view line : header_lines())
    if (auto header = parse_header(line)) result.headers.push_back(std::move(*header));
  return result;
}

void ClientConfig::options(Options& o) {
  static constexpr std::array<std::string_view, 2> kLoops{"open", "closed"};
  static constexpr std::array<std::string_view, 3> kKeys{"uniform", "zipf", "hot"};
  o.nodes("servers", servers, "The services that it calls; all of them when left out.");
  o.one_of("loop", loop, kLoops,
           "`open`: requests arrive whatever the answers do; `closed`: each client waits for its answer before it asks "
           "again.");
  o.rate("rate", rate, 0, 1'000'000, "`open`: requests a second on average, at random moments.");
  o.distribution(
      "gaps", gaps,
      "`open`: the times between requests, instead of `rate`. A table is a recording, and is played in its order.");
  o.integer("clients", clients, 0, 100'000, "`closed`: the number of clients.");
  o.distribution("think_time", think_time, "`closed`: the time between an answer and the next request.");
  o.integer("keys", keys, 1, 1'000'000, "How many different things the requests are about.");
  o.one_of("key_choice", key_choice, kKeys,
           "How the key of a request is chosen: all alike, by Zipf's law, or mostly one.");
  o.ratio("zipf_exponent", zipf_exponent,
          "`zipf`: how unequal the demand for keys is; 0 means that all are alike, 1 is Zipf's law.");
  o.ratio("hot_share", hot_share, "`hot`: the share of requests about the one hot key.");
  o.ratio("writes", writes, "The share of requests that change something.");
  o.list("mix", mix, 100, "The kinds of requests that it makes, each with a path. Without it, requests have no path.");
  o.flag("check_reads", check_reads,
         "With `mix`: whether answers with stale data are counted, for the figures of a drawing.");
  o.integer("bytes", bytes, 0, 100'000'000, "The size of a request on the wire, in bytes.");
  o.duration("patience", patience, 0s, 24h,
             "How long a client waits in all before it gives up, whatever is still under way; 0 means 10 s, or the "
             "timeouts of all attempts if that is longer.");
  o.duration("objective", objective.within, 0s, 24h,
             "How long an answer may take to count as service, for the claim `Service Restored`; 0 means as long as it "
             "likes.");
  o.integer("most", most, 0, 1'000'000'000, "How many requests there are in all; 0 means no limit.");
  o.duration("start", start, 0s, kLongest, "When it begins.");
  o.duration("stop", stop, 0s, kLongest, "When it stops beginning new requests.");
  call.options(o);
  if (o.reading() && patience == Duration::zero()) patience = std::max(kUsualPatience, call.attempts * call.timeout);
  balance.options(o);
  offer_mutations(o, mutation, kServiceClientMutations);
}

void Client::start(Outbox& out) {
  config.call.ignore_budget = config.mutation == Config::Mutation::ignore_budget;
  const bool named = config.balance.resolver != kNobody;
  caller.start(0, policies(), named ? std::vector<NodeId>{} : config.servers, deadlines, out);
  first_operation = std::uint64_t{index_of(out.self())} << 48 | out.pick(1u << 16) << 32;
  read_workload(out);
  begin_arrivals(out);
  settle(out);
}

/// An entry of the mix keeps its counts as long as it asks for the same.
void Client::read_workload(Outbox& out) {
  if (config.key_choice == Config::Keys::zipf)
    zipf_table = kv::zipf_table(static_cast<std::size_t>(config.keys), config.zipf_exponent);
  kinds.resize(config.mix.size());
  std::uint64_t weight_sum = 0;
  for (std::size_t i = 0; i < kinds.size(); ++i) {
    RequestHead head = config.mix[i].head();
    head.wants_versions = config.check_reads || config.mix[i].max_staleness > Duration::zero();
    if (head.wants_versions) out.emit(ChecksReads{});
    if (head != *kinds[i].head) {
      kinds[i] = {};
      kinds[i].head.write() = std::move(head);
    }
    weight_sum += static_cast<std::uint64_t>(config.mix[i].weight);
    kinds[i].weight_sum = weight_sum;
  }
}

void Client::begin_arrivals(Outbox& out) {
  const Duration wait = config.start > out.elapsed() ? config.start - out.elapsed() : Duration{};
  if (config.loop == Config::Loop::open) {
    if (has_arrivals(config)) out.arm({kArrive}, wait + gap(begun, out));
    return;
  }
  for (; std::cmp_less(open.size(), config.clients); open.emplace_back())
    idle.push_back(static_cast<std::uint32_t>(open.size()));
  for (const std::uint32_t index : std::exchange(idle, {}))
    deadlines.add({out.elapsed() + wait + out.draw(config.think_time), Caller::kKinds, index, 0});
}

std::optional<ConfigProblem> Client::problem_of_change(const Config& next) const {
  const bool is_open = config.loop == Config::Loop::open;
  if (!is_open && (next.rate != config.rate || next.gaps != config.gaps))
    return ConfigProblem{next.rate != config.rate ? "rate" : "gaps",
                         R"(found it for a closed loop, expected "clients" or "think_time")"};
  if (is_open && (next.clients != config.clients || next.think_time != config.think_time))
    return ConfigProblem{next.clients != config.clients ? "clients" : "think_time",
                         R"(found it for an open loop, expected "rate")"};
  if (next.rate != config.rate && !next.gaps.is_zero() && !config.gaps.is_zero())
    return ConfigProblem{"rate", R"(found it for a client with "gaps", expected "gaps": null beside it)"};
  return std::nullopt;
}

bool Client::needs_restart(const Config& next) const {
  return !same_lookup(config.balance, next.balance) ||
         (config.loop == Config::Loop::closed && next.start != config.start);
}

void Client::reconfigured(const Config& old, Outbox& out) {
  if (old.call.retry_budget != config.call.retry_budget) {
    calls_before_budget = caller.calls - caller.queue.size();
    retries_before_budget = caller.retries + caller.hedges;
  }
  read_workload(out);
  out.charge(static_cast<std::uint32_t>(zipf_table.size()));
  caller.reconfigured({old.call, old.balance}, policies(), config.servers, deadlines, out);
  const auto arrivals = [](const Config& c) { return std::tie(c.rate, c.gaps, c.clients, c.start, c.stop, c.most); };
  if (arrivals(old) != arrivals(config)) begin_arrivals(out);
  take_done(out);
  settle(out);
}

bool Client::receive(NodeId from, const Value& message, Outbox& out) {
  const bool known = match(
      message, [&](const Reply& reply) { caller.on_reply(policies(), reply, deadlines, out); },
      [&](const ProbeRefused&) { caller.balancer.disconnect(from); },
      [&](const Alive&) { caller.balancer.heard(from); },
      [&](const discovery::Addresses& answer) { caller.on_addresses(policies(), answer, deadlines, out); });
  if (!known) return false;
  take_done(out);
  settle(out);
  return true;
}

void Client::timeout(Timer timer, Outbox& out) {
  if (timer.is(kArrive)) {
    arrive(out);
  } else {
    deadlines.fired();
    for (DeadlineQueue::Entry entry; deadlines.take(out.elapsed(), entry);) {
      if (entry.tag == Caller::kKinds)
        begin(entry.slot, out);
      else
        caller.on_due(policies(), entry, deadlines, out);
    }
  }
  take_done(out);
  settle(out);
}

void Client::settle(Outbox& out) {
  deadlines.settle({kClientDue}, out,
                   [&](const DeadlineQueue::Entry& e) { return e.tag == Caller::kKinds || caller.is_live(e); });
}

bool Client::may_begin(const Outbox& out) const {
  return out.elapsed() < config.stop && (config.most == 0 || begun < static_cast<std::uint64_t>(config.most));
}

/// From so many arrivals to the next one. A recording is played as it was, and then from its start again: crowds and quiet times come in an
/// order that drawing from it would lose.
Duration Client::gap(std::uint64_t arrivals, Outbox& out) const {
  if (config.gaps.is_zero()) return out.draw(Distribution::exponential(config.rate.interval()));
  if (config.gaps.kind != Distribution::Kind::table) return out.draw(config.gaps);
  return config.gaps.samples[arrivals % config.gaps.samples.size()];
}

void Client::arrive(Outbox& out) {
  if (!may_begin(out) || !has_arrivals(config)) return;
  out.arm({kArrive}, gap(begun + 1, out));
  if (idle.empty()) {
    idle.push_back(static_cast<std::uint32_t>(open.size()));
    open.emplace_back();
  }
  const std::uint32_t index = idle.back();
  idle.pop_back();
  begin(index, out);
}

void Client::begin(std::uint32_t index, Outbox& out) {
  if (!may_begin(out) || (config.loop == Config::Loop::closed && index >= config.clients)) return idle.push_back(index);
  Open& o = open[index];
  Caller::Ask ask;
  ask.key = pick_key(out);
  if (kinds.empty()) {
    ask.writes = out.chance(config.writes);
  } else {
    o.kind = pick_kind(out);
    ask.head = kinds[o.kind].head;
    ask.writes = config.mix[o.kind].writes;
  }
  ask.bytes = static_cast<std::uint32_t>(config.bytes);
  ask.operation = first_operation + ++begun;
  ask.deadline = out.elapsed() + config.patience;
  o.busy = true;
  o.began = out.elapsed();
  o.op = out.invoke(Call{ask.key, ask.writes, ask.head});
  o.serial = next_serial++;
  ask.ticket = std::uint64_t{o.serial} << 32 | index;
  caller.begin(policies(), std::move(ask), deadlines, out);
}

std::uint32_t Client::pick_key(Outbox& out) const {
  const auto n = static_cast<std::uint64_t>(config.keys);
  switch (config.key_choice) {
    case Config::Keys::uniform: break;
    case Config::Keys::zipf:
      return static_cast<std::uint32_t>(kv::zipf_key(zipf_table, out.pick(std::uint64_t{1} << 32)));
    case Config::Keys::hot:
      if (out.chance(config.hot_share)) return 0;
      break;
  }
  return static_cast<std::uint32_t>(out.pick(n));
}

std::uint32_t Client::pick_kind(Outbox& out) const {
  const std::uint64_t drawn = out.pick(kinds.back().weight_sum);
  const auto kind =
      std::partition_point(kinds.begin(), kinds.end(), [&](const Kind& k) { return k.weight_sum <= drawn; });
  return static_cast<std::uint32_t>(kind - kinds.begin());
}

void Client::take_done(Outbox& out) {
  while (!caller.done.empty()) {
    const std::vector<Caller::Done> done = std::exchange(caller.done, {});
    for (const Caller::Done& d : done) {
      const auto index = static_cast<std::uint32_t>(d.ticket);
      Open& o = open[index];
      const Status status = d.reply.status;
      last = status;
      if (o.kind < kinds.size()) ++(status == Status::ok ? kinds[o.kind].ok : kinds[o.kind].failed);
      const bool well = status == Status::ok && !d.reply.degraded && config.objective.is_met(out.elapsed() - o.began);
      in_a_row = well ? in_a_row + 1 : 0;
      netsplit::Outcome outcome = netsplit::Outcome::ok;
      if (status == Status::ok) {
        ++ok;
        degraded += d.reply.degraded;
        if (o.kind < kinds.size() && d.reply.body.as<VersionsRead>())
          out.emit(DataReceived{d.reply.body, kinds[o.kind].head, out.elapsed() - o.began,
                                config.mix[o.kind].max_staleness});
        latency_sum += out.elapsed() - o.began;
        latency.add((out.elapsed() - o.began).count());
      } else {
        outcome = d.maybe_done ? netsplit::Outcome::unknown : netsplit::Outcome::fail;
        ++(outcome == netsplit::Outcome::fail ? failed : unknown);
        error_answers += d.maybe_done && status != Status::late;
      }
      out.complete(o.op, outcome,
                   Value::of(Outcome{status, d.reply.degraded, d.reply.version, d.reply.age, d.attempts}));
      o.busy = false;
      if (config.loop == Config::Loop::open)
        idle.push_back(index);
      else
        deadlines.add({out.elapsed() + out.draw(config.think_time), Caller::kKinds, index, 0});
    }
  }
}

void Client::describe(Describer& d) const {
  const auto number = [](std::uint64_t n) { return static_cast<std::int64_t>(n); };
  const std::uint64_t under_way = begun - ok - failed - unknown;
  const bool to_come = begun == 0 && config.start > Duration::zero();
  d.standing(under_way > 0 ? "waiting"
             : to_come     ? "yet to come"
                           : "thinking",
             under_way > 0 ? Tone::active
             : to_come     ? Tone::waiting
                           : Tone::plain);
  if (to_come) d.duration("comes at", config.start);
  d.number(standard::kRequests, number(begun));
  d.number(standard::kOk, number(ok), {}, Tone::good);
  if (degraded > 0) d.number("with a substitute", number(degraded), {}, Tone::waiting);
  d.number("failed", number(failed), {}, failed > 0 ? Tone::bad : Tone::plain);
  d.number("unknown", number(unknown), {}, unknown > 0 ? Tone::waiting : Tone::plain);
  if (error_answers > 0 && !d.fields_only()) d.number("error answers", number(error_answers), {}, Tone::bad);
  d.number("waits for", number(under_way));
  d.duration("latency, mean", ok > 0 ? latency_sum / number(ok) : Duration{});
  d.duration(standard::kMedianLatency, Duration{latency.quantile_ppm(500'000)});
  d.duration("latency, 99 %", Duration{latency.quantile_ppm(990'000)});
  d.text("last answer", begun == 0 ? "none" : name_of(last), last == Status::ok ? Tone::plain : Tone::waiting);
  if (!kinds.empty() && !d.fields_only()) {
    static constexpr std::array<std::string_view, 4> kColumns{"path", "headers", "ok", "failed"};
    d.table("mix", kColumns);
    for (const Kind& kind : kinds) {
      std::string headers;
      for (const Header& header : kind.head->headers)
        headers += (headers.empty() ? "" : ", ") + header.name + ": " + header.value;
      d.row(std::array{kind.head->path, headers, std::to_string(kind.ok), std::to_string(kind.failed)},
            kind.failed > 0 ? Tone::bad : Tone::plain);
    }
  }
  d.begin("its calls");
  caller.describe(policies(), d);
  d.end();
}

}  // namespace netsplit::service
