#include "core/protocols/kubernetes/controllers/metrics_server.h"

#include <set>

#include "core/base/fixed_math.h"
#include "core/protocols/kubernetes/network/pod_messages.h"
#include "core/protocols/kubernetes/objects/cluster_objects.h"
#include "core/protocols/kubernetes/objects/policies.h"
#include "core/protocols/kubernetes/objects/workloads.h"

namespace netsplit::kubernetes {
namespace {

constexpr Label kScrapeDue{"scrape metrics"};
constexpr Duration kShortestFirstWindow = 10s;  // freshContainerMinMetricsResolution

/// Rounded up, like a Kubernetes quantity.
std::int64_t millicores_over(Duration cpu, Duration window) {
  const auto length = static_cast<Wide>(window.count());
  return static_cast<std::int64_t>((static_cast<Wide>(cpu.count()) * 1000 + length - 1) / length);
}

}  // namespace

Ref target_of(const Object& autoscaler, const Cache& cache) {
  const Key& target = autoscaler.spec.as<AutoscalerSpec>().target;
  return is_scalable(target.kind) ? cache.find({target.kind, autoscaler.key.space, target.name}) : Ref{};
}

std::vector<Ref> pods_of_target(const Object& target, const Cache& cache) {
  std::vector<Ref> pods;
  for (const auto& [key, owned] : cache.owned_by(target.uid)) {
    if (key.kind == Kind::pod) pods.push_back(owned);
    if (key.kind != Kind::replica_set) continue;
    for (const auto& [name, pod] : cache.owned_by(owned->uid))
      if (name.kind == Kind::pod) pods.push_back(pod);
  }
  return pods;
}

void MetricsServer::settle(const ControllerConfig& config, const Cache& cache, Outbox& out) {
  if (scraping || cache.all(Kind::autoscaler).empty()) return;
  // A random phase: the real metrics server is a separate process, whose scrapes are not aligned with the autoscaler.
  out.arm({kScrapeDue}, Duration::zero(), config.metric_resolution);
  scraping = true;
}

bool MetricsServer::timeout(Timer timer, const ControllerConfig& config, const Cache& cache, Outbox& out) {
  if (!timer.is(kScrapeDue)) return false;
  if (!scraping) return true;
  const std::map<Uid, Point> last = std::exchange(points, {});
  std::set<Uid> targets;
  std::set<std::string> nodes;
  for (const auto& [key, autoscaler] : cache.all(Kind::autoscaler)) {
    const Ref target = target_of(*autoscaler, cache);
    if (!target || !targets.insert(target->uid).second) continue;
    for (const Ref& pod : pods_of_target(*target, cache)) {
      if (pod->node.empty() || is_finished(*pod)) continue;
      nodes.insert(pod->node);
      const auto known = last.find(pod->uid);
      points[pod->uid] =
          known != last.end() && known->second.answered ? Point{known->second.at, known->second.cpu} : Point{};
    }
  }
  std::erase_if(metrics, [&](const auto& metric) {
    const auto point = points.find(metric.first);
    return point == points.end() || point->second.at == kForever;
  });
  for (const std::string& name : nodes)
    if (const NodeId address = node_status(*cache.find({Kind::node, {}, name})).address; address != kNobody)
      out.send(address, ScrapePods{});
  scraping = !cache.all(Kind::autoscaler).empty();
  resolution = scraping ? config.metric_resolution : Duration::zero();
  if (scraping) out.arm(timer, resolution);
  return true;
}

bool MetricsServer::receive(const Value& message, Outbox& out) {
  const auto* usage = message.as<PodUsage>();
  if (!usage) return false;
  for (const PodUsage::Sample& sample : usage->pods) {
    const auto at = points.find(sample.pod);
    // A duplicated request gets two answers almost at once, which is too short a window to measure.
    if (at == points.end() || at->second.answered || (at->second.at != kForever && at->second.at >= usage->at))
      continue;
    Point last = std::exchange(at->second, {usage->at, sample.cpu, true});
    const bool fresh =
        usage->at - sample.last_start >= kShortestFirstWindow && usage->at - sample.first_start < resolution;
    if (fresh) last = {sample.first_start, sample.ended_cpu};
    if (last.at == kForever || sample.cpu < last.cpu || (!fresh && sample.last_start >= last.at)) {
      metrics.erase(sample.pod);
      continue;
    }
    const Duration window = usage->at - last.at;
    metrics[sample.pod] = {{millicores_over(sample.cpu - last.cpu, window), sample.memory}, out.now(), window};
  }
  return true;
}

}  // namespace netsplit::kubernetes
