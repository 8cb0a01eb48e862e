#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/base/rng.h"
#include "core/contracts/slow_requests.h"
#include "core/contracts/spec_roles.h"
#include "core/protocols/parts/health/own_time.h"
#include "core/protocols/parts/health/slowdown.h"
#include "core/protocols/parts/service/routes.h"
#include "core/protocols/parts/service/service.h"
#include "core/protocols/service/client.h"
#include "core/protocols/service/health.h"
#include "core/protocols/service/load_balancer.h"
#include "core/protocols/service/probe_parts.h"
#include "core/text/plain_text.h"

namespace netsplit::service {
namespace {

/// What a client's requests need.
struct Needed {
  Duration usual{};    ///< Three in four take at most so long.
  Duration longest{};  ///< But for one in 500.
  /// False if they reach a store or a provider. Of those, only the time that a provider states is counted.
  bool is_whole = true;
  parts::Slowdown slowdown = {};
  std::vector<NodeId> providers = {};  ///< Those that state their time.
};

/// Draws how long a request takes that is alone in a system without faults. In doubt it gives too much: steps side by side add up,
/// and caches miss.
class LoneRequest {
 public:
  explicit LoneRequest(const World& world) : world_(world) {}

  /// Nothing if they reach too many nodes, or links whose time is not known.
  std::optional<Needed> needed_by(NodeId node, const Client& client) {
    constexpr std::size_t kLeastDraws = 64;
    constexpr std::size_t kMostDraws = 1000;
    std::vector<Duration> times;
    while (is_known_ && times.size() < (visits_ < kMostVisits / 10 ? kMostDraws : kLeastDraws))
      times.push_back(call(node, servers_of(client.caller), client.config.bytes, head_of(client), 0));
    if (!is_known_) return std::nullopt;
    std::sort(times.begin(), times.end());
    Needed needed{times[times.size() * 3 / 4], times[times.size() * 499 / 500], is_whole_, total_};
    needed.slowdown.on_the_way /= std::ssize(times);
    needed.slowdown.among_servers /= std::ssize(times);
    for (const auto& [provider, samples] : own_times_)
      if (!samples.empty()) needed.providers.push_back(provider);
    if (has_unexplained_server_) needed.slowdown.factor = Ratio::one();
    return needed;
  }

 private:
  static constexpr int kMostVisits = 50'000;
  static constexpr int kMostHops = 64;
  static constexpr Duration kCap = std::chrono::hours{24};  ///< So that no sum overflows.

  static std::vector<NodeId> servers_of(const Caller& caller) {
    std::vector<NodeId> nodes;
    for (const Balancer::Server& server : caller.balancer.servers) nodes.push_back(server.node);
    return nodes;
  }

  RequestHead head_of(const Client& client) {
    if (client.kinds.empty()) return {};
    const std::uint64_t drawn = rng_.below(client.kinds.back().weight_sum);
    const auto is_it = [&](const Client::Kind& kind) { return drawn < kind.weight_sum; };
    return *std::find_if(client.kinds.begin(), client.kinds.end(), is_it)->head;
  }

  Duration draw(const Distribution& time) { return std::min(time.draw(rng_), kCap); }

  /// One message, with the CPU time that its receiver spends on it.
  Duration message(NodeId from, NodeId to, std::int64_t bytes) {
    const LinkProfile& link = world_.network().profile(from, to);
    Duration time = draw(link.latency) + draw(world_.host(to).service_time);
    for (const Distribution& hop : link.further) time += draw(hop);
    if (rng_.chance(link.reorder)) time += draw(link.reorder_by);
    if (link.bits_per_second > 0)
      time += Duration{bytes * 8'000'000'000 / static_cast<std::int64_t>(link.bits_per_second)};
    const Duration per_kilobyte = std::min<Duration>(world_.host(from).per_kilobyte + world_.host(to).per_kilobyte, 1h);
    return std::min(time + per_kilobyte * (bytes / 1000), kCap);
  }

  static void add_to(Duration& total, Duration delay) { total = std::min(total + delay, 10'000 * kCap); }

  /// A call to servers whose steps are not known here. Only its messages count.
  Duration exchange(NodeId from, std::span<const NodeId> servers, std::int64_t bytes) {
    is_whole_ = false;
    if (servers.empty()) return {};
    const NodeId to = servers.front();
    const auto [entry, is_new] = slowdowns_.try_emplace({from, to});
    if (is_new) entry->second = parts::slowdown_of(world_, from, servers);
    add_to(total_.on_the_way, entry->second.on_the_way);
    add_to(total_.among_servers, entry->second.among_servers);
    total_.factor = std::max(total_.factor, entry->second.factor);
    const Duration replication = servers.size() > 1 ? 2 * message(to, servers.back(), bytes) : Duration{};
    return message(from, to, bytes) + replication + message(to, from, 0);
  }

  Duration call_provider(NodeId from, NodeId to, std::int64_t bytes) {
    total_.most_round_trips = 1;
    const auto [entry, is_new] = own_times_.try_emplace(to);
    if (is_new) entry->second = parts::own_times_of(world_.role(to));
    const std::vector<Duration>& times = entry->second;
    // One that does not state its time may be slow by design, and then a fault elsewhere explains nothing.
    if (times.empty() && world_.slowness(to) <= Ratio::one()) has_unexplained_server_ = true;
    const Duration own = times.empty() ? Duration{} : times[static_cast<std::size_t>(rng_.below(times.size()))];
    return exchange(from, {&to, 1}, bytes) + std::min(own, kCap);
  }

  Duration call(NodeId from, std::span<const NodeId> servers, std::int64_t bytes, const RequestHead& head, int hops) {
    is_known_ = is_known_ && !servers.empty() && hops < kMostHops && ++visits_ < kMostVisits;
    if (!is_known_) return {};
    const NodeId to = servers[static_cast<std::size_t>(rng_.below(servers.size()))];
    if (!world_.role(to).as<Service>() && !world_.role(to).as<LoadBalancer>()) return call_provider(from, to, bytes);
    add_to(total_.on_the_way, parts::added_round_trip(world_, from, to));
    Duration time = message(from, to, bytes);
    if (const auto* service = world_.role(to).as<Service>()) {
      time += steps(to, *service, head, hops) + message(to, from, service->config.reply_bytes);
    } else if (const auto* balancer = world_.role(to).as<LoadBalancer>()) {
      const BackendRoute* route = balancer->config.route_for(head.path);
      // The answer may be large, and this link is not known to be quicker than the one behind it.
      is_known_ = world_.network().profile(to, from).bits_per_second == 0;
      time += call(to, route ? route->backends : servers_of(balancer->caller), bytes, head, hops + 1) +
              message(to, from, 0);
    }
    return std::min(time, kCap);
  }

  Duration steps(NodeId node, const Service& service, const RequestHead& head, int hops) {
    const ServiceConfig& config = service.config;
    if (config.depth > 0 && hops >= config.depth) return {};
    const StepRange range = steps_of(config, find_route(config.routes, head));
    Duration time{};
    for (std::size_t i = range.first; i < range.end; ++i) {
      const Step& step = config.steps[i];
      if (!rng_.chance(step.chance)) {
        i += step.bound.covers;
      } else if (step.action == Step::Do::work || step.action == Step::Do::wait) {
        time += draw(step.time);
      } else if (step.action == Step::Do::call && !step.uses_driver()) {
        const bool is_looked_up = step.balance.resolver != kNobody && i < service.flow.callers.size();
        time += calls(node, step, is_looked_up ? servers_of(service.flow.callers[i]) : step.to, head, hops);
      } else {
        const bool is_statement = step.to.empty() && step.bound.transaction != kNoStep;
        time += exchange(node, is_statement ? config.steps[step.bound.transaction].to : step.to, step.bytes);
      }
    }
    return std::min(time, kCap);
  }

  /// Calls that are made at once may have to share their servers.
  Duration calls(NodeId node, const Step& step, const std::vector<NodeId>& servers, RequestHead head, int hops) {
    if (!step.path.empty()) head.path = step.path;
    const bool to_all = step.fan_out == Step::FanOut::all && !servers.empty();
    const std::size_t count = to_all ? servers.size() : static_cast<std::size_t>(step.times);
    Duration longest{};
    Duration sum{};
    for (std::size_t i = 0; i < count; ++i) {
      const std::span<const NodeId> all(servers);
      const Duration time = call(node, to_all ? all.subspan(i, 1) : all, step.bytes, head, hops + 1);
      longest = std::max(longest, time);
      sum += time;
    }
    return std::max(longest, sum / std::max<std::int64_t>(std::ssize(servers), 1));
  }

  const World& world_;
  Rng rng_;
  int visits_ = 0;
  bool is_known_ = true;
  bool is_whole_ = true;
  bool has_unexplained_server_ = false;
  std::map<NodeId, std::vector<Duration>> own_times_;
  parts::Slowdown total_;  ///< Of all draws.
  std::map<std::pair<NodeId, NodeId>, parts::Slowdown> slowdowns_;
};

class NeededTimeProbe {
 public:
  explicit NeededTimeProbe(const WorldSpec& spec) {
    for_each_of<Client>(spec, [&](NodeId id, const Client&) { clients_.push_back({id}); });
  }
  bool empty() const { return clients_.empty(); }

  void operator()(const World& world, ProbeReport& report) {
    for (Watched& watched : clients_) {
      const auto* client = running<Client>(world, watched.node);
      if (!client || client->ok == 0 || Duration{client->latency.max()} < kLeastSlow) continue;
      const Duration p99{client->latency.quantile_ppm(990'000)};
      if (p99 < kLeastSlow) continue;
      refresh(watched, world, *client);
      if (!watched.needed) continue;
      if (p99 <= watched.needed->longest / 2 * 3)
        report.raise(cause(parts::kSlowByDesignKind, world, watched.node), [] { return Diagnosis{}; });
      if (!check_median(world, watched.node, *client, *watched.needed, report))
        check_tail(world, watched.node, *client, *watched.needed, report);
    }
  }

 private:
  static constexpr std::uint64_t kLeastForUsual = 20;  ///< Of fewer requests, most may be of a slow kind by chance.

  struct Watched {
    NodeId node = kNobody;
    std::uint32_t config_changes = 0;  ///< These two say when `needed` was found.
    std::uint64_t ok = 0;
    std::optional<Needed> needed = {};
  };

  /// Faults come and go, so it looks again whenever the requests have doubled.
  static void refresh(Watched& watched, const World& world, const Client& client) {
    if (watched.config_changes == world.config_changes() && client.ok < 2 * watched.ok) return;
    std::optional<Needed> needed = LoneRequest(world).needed_by(watched.node, client);
    // The latencies cover the requests of all configs so far.
    if (needed && watched.needed) {
      needed->usual = std::max(needed->usual, watched.needed->usual);
      needed->longest = std::max(needed->longest, watched.needed->longest);
    }
    watched = {watched.node, world.config_changes(), client.ok, needed};
  }

  /// Returns whether the median is too high.
  static bool check_median(const World& world, NodeId node, const Client& client, const Needed& needed,
                           ProbeReport& report) {
    const Duration median{client.latency.quantile_ppm(500'000)};
    const Duration time = client.ok < kLeastForUsual ? needed.longest : needed.usual;
    if (needed.is_whole ? median < slow_from(time) : !needed.slowdown.explains(median, time)) return false;
    report.raise(cause(kSlowerThanNeededKind, world, node), [&] {
      return Diagnosis{fmt::format("requests took {} (median), {}", rough_text(median),
                                   needed.is_whole ? "although their steps and links need about " + rough_text(time)
                                                   : std::string(parts::kSlowedByFault))};
    });
    return true;
  }

  /// A slowed provider that only some requests reach leaves the median as it is.
  static void check_tail(const World& world, NodeId node, const Client& client, const Needed& needed,
                         ProbeReport& report) {
    parts::Slowdown slowdown;
    for (const NodeId provider : needed.providers)
      slowdown.factor = std::max(slowdown.factor, world.slowness(provider));
    const Duration tail{client.latency.quantile_ppm(950'000)};
    if (client.ok < 5 * kLeastForUsual || !slowdown.explains(tail, needed.longest)) return;
    report.raise(cause(kSlowerThanNeededKind, world, node), [&] {
      return Diagnosis{
          fmt::format("one request in twenty took {} or more, {}", rough_text(tail), parts::kSlowedByFault)};
    });
  }

  /// To two digits.
  static std::string rough_text(Duration time) {
    Duration unit{1};
    while (time / unit >= 100) unit *= 10;
    return duration_text((time + unit / 2) / unit * unit);
  }

  std::vector<Watched> clients_;
};

}  // namespace

HealthProbe needed_time_probe(const WorldSpec& spec) {
  NeededTimeProbe probe(spec);
  return probe.empty() ? HealthProbe{} : HealthProbe(std::move(probe));
}

}  // namespace netsplit::service
