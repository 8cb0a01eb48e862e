#include "core/timeline/slow_throughout.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/contracts/slow_requests.h"
#include "core/protocols/catalog.h"
#include "core/protocols/parts/health/slowdown.h"

namespace netsplit {
namespace {

constexpr std::uint64_t kLeastForMedian = 3;  ///< requests
constexpr std::uint64_t kLeastForQueues = 20;

double latency_seconds(const RequestBucket& bucket) { return static_cast<double>(bucket.latency_us) / 1e6; }

Duration mean_latency_in(const RequestBucket& bucket) {
  return bucket.succeeded == 0 ? Duration{} : resource::duration_of(latency_seconds(bucket) / bucket.succeeded);
}

/// The share of all clients' time that their requests spent in queues. Nothing if much of the waiting cannot have been theirs.
std::optional<double> queued_share(const RequestLog& log, const RunHealth& health) {
  double queued = 0;
  for (const resource::Use& use : health.resources)
    if (use.id.kind != resource::Kind::backlog && use.id.kind != resource::Kind::workers)
      queued += use.account.queue_seconds;
  double total = 0;
  for (const RequestGroup& group : log.groups()) {
    if (group.long_polls) continue;
    for (const RequestBucket& bucket : group.buckets) total += latency_seconds(bucket);
    // Queues have counted the pending requests too, which are about halfway.
    total += latency_seconds(group.newest) +
             static_cast<double>(group.pending) * resource::seconds_in(mean_latency_in(group.newest)) / 2;
  }
  constexpr double kMostShare = 1.2;  // Queues are sampled, so their sum is not exact.
  if (total == 0 || queued > kMostShare * total) return std::nullopt;
  return std::min(queued / total, 1.0);
}

/// For a client that asks a store itself. Those of services have a probe, which knows their whole way.
bool is_slowed_by_fault(const World& world, const ClientHealth& client) {
  const RoleEntry* role = find_role(world.host(client.node).role_name);
  if (!role || role->asks.empty() || role->asks == "service") return false;
  std::vector<NodeId> servers;
  for (std::size_t i = 0; i < world.nodes(); ++i) {
    const RoleEntry* other = find_role(world.host(node_id(i)).role_name);
    if (other && other->contract == role->asks && !is_off(world.state(node_id(i)))) servers.push_back(node_id(i));
  }
  if (servers.empty()) return false;
  parts::Slowdown slowdown = parts::slowdown_of(world, client.node, servers);
  // Other clients may wait by design, as for a batch to fill, and `slow` does not stretch that.
  if (role->asks != "kv") slowdown.factor = Ratio::one();
  Rng rng;
  const auto round_trip = [&](NodeId from, NodeId to) {
    return 2 * (world.network().latency(from, to, rng) - world.network().degradation(from, to).delay);
  };
  const Duration to_server = round_trip(client.node, servers.front());
  return slowdown.explains(client.median, to_server + round_trip(servers.front(), servers.back()));
}

/// Empty if the group is not slow.
std::string slow_symptom(const World& world, const ClientHealth& client, const RequestLog& log,
                         const RunHealth& health) {
  if (is_slowed_by_fault(world, client))
    return fmt::format("requests took {} (median), {}", health_time_text(client.median), parts::kSlowedByFault);
  if (client.succeeded < kLeastForQueues) return {};
  const std::optional<double> queued = queued_share(log, health);
  if (!queued || client.median < slow_from(resource::duration_of((1 - *queued) * resource::seconds_in(client.median))))
    return {};
  return fmt::format("requests took {} (median), and spent most of that in queues", health_time_text(client.median));
}

}  // namespace

void add_slow_throughout(const World& world, const RequestLog& log, std::span<const HealthPeriod> probed,
                         const HealthLimits& limits, RunHealth& health) {
  for (const ClientHealth& client : health.clients) {
    const auto found = std::find_if(probed.begin(), probed.end(), [&](const HealthPeriod& period) {
      return period.ongoing && period.node == client.node;
    });
    const bool has_slow_median = client.median >= kLeastSlow;
    if (client.succeeded < kLeastForMedian || (!has_slow_median && found == probed.end())) continue;
    const RequestGroup& group = *std::find_if(log.groups().begin(), log.groups().end(),
                                              [&](const RequestGroup& g) { return g.first == client.node; });
    // A median lags behind a recovery.
    if (has_slow_median && group.newest.succeeded > 0 && 2 * mean_latency_in(group.newest) < kLeastSlow) continue;
    const RequestBucket& first = group.buckets.empty() ? group.newest : *group.buckets.begin();
    HealthPeriod period{.kind = std::string(HealthPeriod::kSlow), .subject = client.name};
    period.from = std::max(Time{}, first.from - mean_latency_in(first));
    period.to = std::min(group.newest.to, health.at);
    period.ongoing = health.at - period.to <= std::max(limits.interval, client.median);
    if (period.ongoing) period.to = health.at;
    if (period.length() <= limits.tolerated) continue;
    period.brief = found != probed.end() ? found->symptom : slow_symptom(world, client, log, health);
    if (period.brief.empty()) continue;
    period.symptom = client.name + ": " + period.brief;
    period.alarm = true;
    period.node = client.node;
    period.requests = client.succeeded;
    health.add(std::move(period));
  }
}

}  // namespace netsplit
