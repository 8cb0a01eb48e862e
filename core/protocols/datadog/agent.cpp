#include "core/protocols/datadog/agent.h"

#include <algorithm>
#include <utility>

#include "core/protocols/datadog/client.h"
#include "core/protocols/datadog/events.h"
#include "core/protocols/datadog/mutations.h"
#include "core/protocols/parts/monitoring/monitoring.h"

namespace netsplit::datadog {
namespace {

constexpr Label kFlush{"flush buckets"};
constexpr Label kRetryPayload{"retry payload"};

/// The mutation `sketch_of_means`.
DDSketch sketch_of_mean(const DDSketch& sketch) {
  DDSketch mean;
  mean.add(Duration{static_cast<std::int64_t>(sketch.sum() * 1e9 / static_cast<double>(sketch.count()))},
           sketch.count());
  return mean;
}

}  // namespace

void AgentConfig::options(Options& o) {
  o.nodes("servers", servers, "The backend that it sends to.");
  o.nodes("clients", clients,
          "The nodes that send it their metrics; all that are monitored when left out. A node sends to the first agent "
          "that has it.");
  o.ratio("sample_rate", sample_rate, "The share of requests for which a client sends a datagram, at least 0.001.");
  o.integer("receive_buffer", receive_buffer, 1, 1'000'000, "How many datagrams may wait to be read. More are lost.");
  o.duration("read_time", read_time, us(1), 1s, "How long it takes to read one datagram.");
  o.integer("dogstatsd_expiry_seconds", expiry_seconds, 0, 86'400,
            "For how many seconds after its last datagram a count is still reported, as 0.");
  o.integer("forwarder_retry_queue_payloads_max_size", retry_queue_bytes, 1, 2'000'000'000,
            "How many bytes of flushes it keeps while the backend does not answer. The oldest one is dropped first.");
  o.integer("retry_queue", retry_queue, 0, 10'000, "A further limit on that queue, in flushes; 0 means none.");
  o.text("env", env, 200, "The tag `env` of all its series.");
  offer_mutations(o, mutation, kAgentMutations);
}

std::optional<ConfigProblem> Agent::problem(std::span<const Role> roles, NodeId node) {
  const AgentConfig& config = roles[index_of(node)].as<Agent>()->config;
  if (config.servers.empty()) return ConfigProblem{"servers", "found nobody, expected a datadog.backend"};
  if (config.servers.size() > 1) return ConfigProblem{"servers", "found several nodes, expected one datadog.backend"};
  if (config.sample_rate.ppb < Ratio::kOne / 1000)
    return ConfigProblem{"sample_rate", "found less than 0.001, expected a share from 0.001 to 1"};
  return std::nullopt;
}

void Agent::install(Installer& installer) const {
  for (std::size_t i = 0; i < installer.hosts.size(); ++i) {
    const HostSpec& host = installer.hosts[i];
    const bool named = std::find(config.clients.begin(), config.clients.end(), node_id(i)) != config.clients.end();
    if (config.clients.empty() ? is_monitoring(host) : !named) continue;
    installer.installed.emplace_back(
        node_id(i), Instrument::of(StatsdClient{installer.self, host.name, config.env, config.sample_rate,
                                                parts::RequestTracker::of(host)}));
  }
}

void Agent::start(Outbox& out) {
  out.emit(AgentStarted{});
  out.arm({kFlush}, ms(1), kFlushInterval);
}

bool Agent::receive(NodeId from, const Value& message, Outbox& out) {
  return match(
      message, [&](const StopSignal&) { flush(out); },
      [&](const Datagram& datagram) {
        if (fits_in_buffer(out)) aggregate(from, datagram, out);
      },
      [&](const PayloadAccepted& accepted) {
        const auto sent = std::find_if(unsent.begin(), unsent.end(),
                                       [&](const Value& each) { return each.as<Payload>()->id == accepted.id; });
        if (sent == unsent.end()) return;
        forget(sent);
        attempts = 0;
        out.cancel({kRetryPayload});
        send_newest(out);
      });
}

void Agent::timeout(Timer timer, Outbox& out) {
  if (timer.is(kRetryPayload)) return send_newest(out);
  flush(out);
  out.arm({kFlush}, kFlushInterval);
}

/// The buffer is a leaky bucket, so that a datagram costs no second event.
bool Agent::fits_in_buffer(Outbox& out) {
  const Duration read_time = out.slowed(config.read_time);
  const Time done = std::max(read_until, out.elapsed()) + read_time;
  if (done - out.elapsed() <= config.receive_buffer * read_time) {
    read_until = done;
    return true;
  }
  ++datagrams_dropped;
  out.emit(Overflow{});
  if (!std::exchange(overflowing, true)) out.note(kBufferFull);
  return false;
}

/// A datagram has no timestamp: it belongs to the bucket in which it arrives.
void Agent::aggregate(NodeId client, const Datagram& datagram, Outbox& out) {
  const Time bucket = align_down(out.now(), kBucketWidth);
  ++datagrams_read;
  datagram.for_each_line(client, [&](const Context& line) {
    datagram.add_to(buckets[bucket][line], line.metric);
    if (!is_distribution(line.metric))
      recent_counts.try_emplace(line, RecentCount{bucket}).first->second.sampled = out.now();
  });
  out.emit(DatagramRead{client, bucket, datagram});
}

void Agent::fill_idle_counts(Time bucket) {
  const Duration expiry = std::chrono::seconds{config.expiry_seconds};
  std::erase_if(recent_counts, [&](const auto& count) { return count.second.sampled + expiry <= bucket; });
  for (auto& [context, recent] : recent_counts) {
    if (bucket < recent.first_bucket) continue;
    const bool repeats = config.mutation == AgentMutation::repeat_idle_count;
    recent.flushed = buckets[bucket].try_emplace(context, Aggregate{repeats ? recent.flushed : 0}).first->second.count;
  }
}

/// The bucket that is still open stays.
void Agent::flush(Outbox& out) {
  const Time open = align_down(out.now(), kBucketWidth);
  overflowing = false;
  // One or two buckets have closed, unless the agent was paused or its clock has jumped.
  for (Time bucket = std::max(std::exchange(flushed_until, open), open - 2 * kBucketWidth); bucket < open;
       bucket += kBucketWidth)
    fill_idle_counts(bucket);
  Payload payload;
  for (auto bucket = buckets.begin(); bucket != buckets.end() && bucket->first < open; bucket = buckets.erase(bucket))
    for (auto& [context, value] : bucket->second) {
      if (config.mutation == AgentMutation::sketch_of_means && is_distribution(context.metric))
        value.sketch = sketch_of_mean(value.sketch);
      payload.points.push_back({context, bucket->first, std::move(value)});
    }
  if (!payload.points.empty()) enqueue(std::move(payload), out);
}

void Agent::enqueue(Payload payload, Outbox& out) {
  payload.id = out.pick(std::uint64_t{1} << 62);
  out.emit(payload);
  unsent_bytes += payload.wire_bytes();
  unsent.push_back(Value::of(std::move(payload)));
  if (unsent.size() == 1) return send_newest(out);
  while (unsent.size() > 1 && (unsent_bytes > config.retry_queue_bytes ||
                               (config.retry_queue > 0 && std::ssize(unsent) > config.retry_queue))) {
    forget(unsent.begin());
    ++payloads_dropped;
    out.emit(Overflow{.of_retry_queue = true});
    out.note(kPayloadDropped);
  }
}

void Agent::forget(std::vector<Value>::iterator payload) {
  unsent_bytes -= payload->as<Payload>()->wire_bytes();
  unsent.erase(payload);
}

/// The wait for an answer doubles from 2 to 4 s up to 32 to 64 s.
void Agent::send_newest(Outbox& out) {
  if (unsent.empty() || config.servers.empty()) return;
  out.send(config.servers.front(), unsent.back());
  const Duration wait = 2s * (1 << std::min(attempts++, 4u));
  out.arm({kRetryPayload}, wait, 2 * wait);
}

void Agent::describe(Describer& d) const {
  const bool retrying = attempts > 1;
  d.standing(retrying ? "retrying" : "forwarding", retrying ? Tone::waiting : Tone::plain);
  d.number("datagrams read", as_number(datagrams_read));
  d.number("datagrams dropped", as_number(datagrams_dropped), {}, datagrams_dropped > 0 ? Tone::bad : Tone::plain);
  d.number("payloads waiting", as_number(unsent.size()));
  d.number("payloads dropped", as_number(payloads_dropped), {}, payloads_dropped > 0 ? Tone::bad : Tone::plain);
}

}  // namespace netsplit::datadog
