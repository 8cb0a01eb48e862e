#include "core/protocols/kubernetes/network/pod_network.h"

#include "core/protocols/kubernetes/client/incarnation.h"
#include "core/protocols/kubernetes/network/pod_messages.h"

namespace netsplit::kubernetes {
namespace {

constexpr std::size_t kConntrackEntries = 131'072;  // kube-proxy's conntrack-min
constexpr Duration kQuietWatch = 30s;               // A healthy watch may be silent for this long.
constexpr int kSessionGenerationBits = 15;

}  // namespace

void NetworkConfig::options(Options& o) {
  o.duration("iptables-min-sync-period", min_sync_period, 0s, 1h,
             "The least time between two updates of kube-proxy's rules.");
  o.duration("iptables_sync_time", sync_time, 0s, 1h, "How long kube-proxy takes to program its rules.");
  dns.options(o);
}

void PodNetwork::start(const NetworkConfig& c, Outbox& out) {
  config = c;
  incarnation = new_incarnation_id(out);
  resolver.start(config.dns, out);
}

void PodNetwork::need_proxy(const Machine& machine, Outbox& out) {
  if (proxy.is_started() || machine.api.servers.empty()) return;
  proxy.start(machine.api, {std::max(config.min_sync_period, config.sync_time), config.sync_time}, machine.name, out);
}

/// The id is computed from the process and its own id, because a tied request names its twin before that is sent.
std::uint64_t PodNetwork::outer_id(std::uint32_t process, std::uint64_t id) const {
  return hash_of(std::pair(incarnation + process, id));
}

void PodNetwork::call(std::uint32_t process, const Ref& pod, const service::Step& step, NodeId to,
                      service::Request request, Outbox& out) {
  settle(out);
  if (calls.size() + resolver.lookups.size() >= kConntrackEntries) return;  // The kernel drops it.
  const std::uint64_t id = outer_id(process, request.id);
  Call& made = calls[id] = {process, std::exchange(request.id, id), out.elapsed() + step.call.timeout, to, {}};
  expiries.emplace(made.expires, id);
  if (request.twin != kNobody) request.twin_id = outer_id(process, request.twin_id);
  if (!goes_by_name(step)) return out.send(to, std::move(request));
  made.unsent = Value::of(std::move(request));
  resolver.look_up({.ticket = id, .pod = pod, .name = step.balance.name, .external = to != kNobody}, proxy, out);
  settle(out);
}

void PodNetwork::cancel(std::uint32_t process, std::uint64_t id, Outbox& out) {
  const auto at = calls.find(outer_id(process, id));
  if (at == calls.end()) return;
  if (!at->second.unsent && at->second.to != kNobody) out.send(at->second.to, service::Cancel{at->first});
  drop(at->first);
}

void PodNetwork::drop(std::uint64_t id) {
  expiries.erase({calls.at(id).expires, id});
  calls.erase(id);
}

void PodNetwork::settle(Outbox& out) {
  while (!expiries.empty() && expiries.begin()->first < out.elapsed()) drop(expiries.begin()->second);
  for (const Resolver::Result& result : std::exchange(resolver.results, {})) {
    const auto at = calls.find(result.ticket);
    if (at == calls.end()) continue;
    Call& call = at->second;
    const Value request = std::exchange(call.unsent, {});
    if (result.found && call.to != kNobody) {
      out.send(call.to, request);
    } else if (const Endpoint* endpoint = result.found ? proxy.choose(*result.found, out) : nullptr) {
      call.to = endpoint->address;
      out.send(call.to, PodRequest{endpoint->uid, *request.as<service::Request>()});
    } else {
      out.send(out.self(), service::Reply{.id = result.ticket, .status = service::Status::unavailable});
    }
  }
}

void PodNetwork::ask_store(std::uint32_t process, NodeId to, kv::Request request, Outbox& out) {
  const std::uint64_t inner = request.id.session;
  const std::pair user(process, std::uint64_t{kv::life_of(inner)} << 32 | kv::lane_of(inner));
  if (!lane_by_user.contains(user)) {
    if (free_lanes.empty() && lanes.size() >= kv::kMostLanes) return;
    if (free_lanes.empty()) {
      free_lanes.push_back(static_cast<std::uint32_t>(lanes.size()));
      lanes.emplace_back();
    }
    lane_by_user[user] = free_lanes.back();
    free_lanes.pop_back();
  }
  const std::uint32_t index = lane_by_user[user];
  Lane& lane = lanes[index];
  if (lane.process != process || lane.inner != inner) {
    lane.process = process;
    lane.inner = inner;
    // A lane outlives its processes. When its generations run out, it continues under the next incarnation number.
    const auto session_incarnation =
        static_cast<std::uint32_t>(incarnation >> 32) + (lane.outer.generation >> kSessionGenerationBits);
    lane.outer.renew(out.self(), session_incarnation & ((1u << kv::kLifeBits) - 1), index);
  }
  request.id.session = lane.outer.id;
  out.send(to, std::move(request));
}

void PodNetwork::forget(std::uint32_t process) {
  for (auto at = lane_by_user.lower_bound({process, 0}); at != lane_by_user.end() && at->first.first == process;
       at = lane_by_user.erase(at))
    free_lanes.push_back(at->second);
  std::erase_if(calls, [&](const auto& call) {
    return call.second.process == process && expiries.erase({call.second.expires, call.first}) > 0;
  });
}

bool PodNetwork::receive(const Value& message, Delivery& delivery, Outbox& out) {
  const bool had_rules = proxy.has_rules();
  const bool known = match(
                         message,
                         [&](const service::Reply& reply) {
                           const auto at = calls.find(reply.id);
                           if (resolver.on_reply(reply, proxy, out) || at == calls.end()) return;
                           service::Reply inner = reply;
                           inner.id = at->second.id;
                           delivery = {at->second.process, Value::of(std::move(inner))};
                           drop(reply.id);
                         },
                         [&](const kv::Reply& reply) {
                           const std::uint32_t index = kv::lane_of(reply.id.session);
                           if (index >= lanes.size() || lanes[index].outer.id != reply.id.session) return;
                           kv::Reply inner = reply;
                           inner.id.session = lanes[index].inner;
                           delivery = {lanes[index].process, Value::of(std::move(inner))};
                         }) ||
                     proxy.receive(message, out);
  if (!had_rules && proxy.has_rules()) resolver.resume(proxy, out);
  if (known) settle(out);
  return known;
}

bool PodNetwork::timeout(Timer timer, Outbox& out) {
  if (!proxy.timeout(timer, out) && !resolver.timeout(timer, proxy, out)) return false;
  settle(out);
  return true;
}

bool PodNetwork::names_are_stale(const Outbox& out) const {
  return config.dns.outlives_api > Duration::zero() &&
         out.elapsed() - proxy.heard > kQuietWatch + config.dns.outlives_api;
}

void PodNetwork::describe(Describer& d) const {
  d.number("kube-proxy syncs", proxy.synced);
  d.number("DNS lookups", resolver.begun);
  d.number("DNS queries", resolver.queries);
  d.number("DNS timeouts", resolver.timeouts, {}, resolver.timeouts > 0 ? Tone::waiting : Tone::plain);
  d.number("failed DNS lookups", resolver.failures, {}, resolver.failures > 0 ? Tone::bad : Tone::plain);
}

}  // namespace netsplit::kubernetes
