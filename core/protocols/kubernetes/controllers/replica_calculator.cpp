#include "core/protocols/kubernetes/controllers/replica_calculator.h"

#include <algorithm>

#include "core/base/fixed_math.h"

namespace netsplit::kubernetes {
namespace {

struct PodGroup {
  Wide pods = 0;
  Wide requests = 0;
  Wide use = 0;
};

struct PodGroups {
  PodGroup ready;
  PodGroup unready;
  PodGroup missing;  ///< Pods without a metric, with the usage that a scale-down assumes.
  bool any_metric = false;
  std::string without_request;  ///< The first container that has no request.
};

/// The CPU that a process uses while it starts says nothing about its load.
bool is_warming_up(const PodStatus& status, const PodMetric& metric, const ControllerConfig& config, Time now) {
  if (status.started == kForever) return true;
  if (status.started + config.cpu_initialization > now)
    return !status.ready || metric.at < status.ready_changed + metric.window;
  return !status.ready && status.started + config.initial_readiness_delay > status.ready_changed;
}

PodGroups group_pods(const AutoscalerSpec::Metric& target, const std::vector<Ref>& pods, const PodMetrics& metrics,
                     const ControllerConfig& config, Time now) {
  const auto resource = target.memory ? &Resources::memory : &Resources::cpu;
  PodGroups groups;
  for (const Ref& pod : pods) {
    const PodSpec& spec = pod_spec(*pod);
    const PodStatus& status = pod_status(*pod);
    Wide requests = 0;
    for (const auto* containers : {&spec.containers, &spec.init_containers})
      for (const Container& container : *containers) {
        if (containers == &spec.init_containers && !container.sidecar) continue;
        requests += container.requests.*resource;
        if (container.requests.*resource == 0 && groups.without_request.empty())
          groups.without_request = container.name + " of Pod " + pod->key.name;
      }
    const auto metric = metrics.find(pod->uid);
    const bool measured = metric != metrics.end();
    groups.any_metric = groups.any_metric || measured;
    if (pod->is_terminating() || status.phase == PodStatus::Phase::failed) continue;
    const bool unready = status.phase == PodStatus::Phase::pending ||
                         (measured && !target.memory && is_warming_up(status, metric->second, config, now));
    PodGroup& group = unready ? groups.unready : measured ? groups.ready : groups.missing;
    ++group.pods;
    group.requests += requests;
    if (measured)
      group.use += metric->second.use.*resource;
    else if (target.utilization > 0)
      group.use += requests * std::max<std::int64_t>(100, target.utilization) / 100;
    else
      group.use += target.average;
  }
  return groups;
}

std::int64_t at_most_huge(Wide value) { return static_cast<std::int64_t>(std::min(value, Wide{1} << 60)); }

}  // namespace

ReplicaProposal propose_replicas(const AutoscalerSpec::Metric& metric, std::int64_t replicas,
                                 const std::vector<Ref>& pods, const PodMetrics& metrics,
                                 const ControllerConfig& config, Time now) {
  const std::string name = metric.memory ? "memory" : "cpu";
  const bool relative = metric.utilization > 0;
  if (!relative && metric.average <= 0) return {.error = "invalid resource metric source: no target was set"};
  const PodGroups groups = group_pods(metric, pods, metrics, config, now);
  if (!groups.any_metric)
    return {.error = "unable to get metrics for resource " + name + ": no metrics returned from resource metrics API"};
  if (groups.ready.pods == 0) return {.error = "did not receive metrics for targeted pods (pods might be unready)"};
  if (relative && (!groups.without_request.empty() || groups.ready.requests == 0))
    return {.error = "missing request for " + name + " in container " + groups.without_request};

  const Wide target = relative ? metric.utilization : metric.average;
  const auto level_of = [&](const PodGroup& g) { return relative ? g.use * 100 / g.requests : g.use / g.pods; };
  const Wide measured = level_of(groups.ready);
  PodGroup counted = groups.ready;
  if (measured != target) {
    counted.pods += groups.missing.pods;
    counted.requests += groups.missing.requests;
  }
  if (measured < target) counted.use += groups.missing.use;
  if (measured > target) {
    counted.pods += groups.unready.pods;
    counted.requests += groups.unready.requests;
  }
  const Wide level = level_of(counted);
  ReplicaProposal unchanged{replicas, at_most_huge(measured)};
  const Wide distance = level > target ? level - target : target - level;
  if (distance * Ratio::kOne <= target * config.autoscaler_tolerance.ppb || (level > target) != (measured > target))
    return unchanged;
  const std::int64_t wanted = at_most_huge((level * counted.pods + target - 1) / target);
  // During a rollout there are more or fewer pods than replicas. That must not reverse the direction of an estimate.
  const bool guessed = counted.pods != groups.ready.pods;
  if (guessed && (level > target ? wanted < replicas : wanted > replicas)) return unchanged;
  return {wanted, unchanged.current};
}

}  // namespace netsplit::kubernetes
