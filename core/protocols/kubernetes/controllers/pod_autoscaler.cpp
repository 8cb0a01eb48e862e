#include "core/protocols/kubernetes/controllers/pod_autoscaler.h"

#include <algorithm>

#include "core/protocols/kubernetes/controllers/metrics_server.h"
#include "core/protocols/kubernetes/controllers/replica_calculator.h"

namespace netsplit::kubernetes {
namespace {

constexpr Label kRescaled{"rescaled"};

/// The most or fewest replicas that the policies allow from `current`. `sign` is 1 for up, -1 for down.
std::int64_t scaling_limit(const ScalingRules& rules, std::int64_t sign, std::int64_t current,
                           const std::vector<ScalingHistory::Entry>& steps, Time now) {
  if (rules.select == ScalingRules::Select::disabled) return current;
  std::optional<std::int64_t> chosen;
  for (const ScalingRules::Policy& policy : rules.policies) {
    std::int64_t start = current;
    for (const ScalingHistory::Entry& step : steps)
      if (step.at + policy.period > now) start -= step.pods;
    const std::int64_t room = sign * (start - current) + policy.change.up(start);
    if (!chosen || (room > *chosen) == (rules.select == ScalingRules::Select::max)) chosen = room;
  }
  return current + sign * std::max<std::int64_t>(0, chosen.value_or(0));
}

struct MetricsRecommendation {
  std::optional<std::int64_t> replicas;
  std::string why;
};

/// A metric that cannot be read forbids scaling down, but not scaling up.
MetricsRecommendation recommend_from_metrics(const Object& autoscaler, const Object& target, AutoscalerStatus& status,
                                             Context& c) {
  std::vector<AutoscalerSpec::Metric> metrics = autoscaler.spec.as<AutoscalerSpec>().metrics;
  if (metrics.empty()) metrics.push_back({.utilization = 80});
  const std::vector<Ref> pods = pods_of_target(target, c.cache);
  MetricsRecommendation recommendation;
  std::vector<std::string> errors;
  for (const AutoscalerSpec::Metric& metric : metrics) {
    const std::string name = metric.memory ? "memory" : "cpu";
    const ReplicaProposal proposal = propose_replicas(metric, target.replicas, pods, c.metrics, c.config, c.now());
    status.current.push_back(proposal.error.empty() ? std::optional(proposal.current) : std::nullopt);
    if (!proposal.error.empty()) {
      errors.push_back("failed to get " + name + (metric.utilization > 0 ? " utilization: " : " usage: ") +
                       proposal.error);
      c.record(autoscaler.key, true, "FailedGetResourceMetric", errors.back());
    } else if (!recommendation.replicas || proposal.replicas > *recommendation.replicas) {
      recommendation = {proposal.replicas,
                        name + " resource" + (metric.utilization > 0 ? " utilization (percentage of request)" : "")};
    }
  }
  const std::int64_t replicas = recommendation.replicas.value_or(-1);
  if (!errors.empty() && replicas < target.replicas) {
    c.record(autoscaler.key, true, "FailedComputeMetricsReplicas",
             "invalid metrics (" + std::to_string(errors.size()) + " invalid out of " + std::to_string(metrics.size()) +
                 "), first error is: " + errors.front());
    return {};
  }
  recommendation.why = replicas > target.replicas   ? recommendation.why + " above target"
                       : replicas < target.replicas ? "All metrics below target"
                                                    : "";
  return recommendation;
}

bool shares_its_target(const Object& autoscaler, const Cache& cache) {
  const Cache::Range all = cache.all(Kind::autoscaler, autoscaler.key.space);
  return std::any_of(all.begin(), all.end(), [&](const Objects::value_type& other) {
    return other.second->uid != autoscaler.uid &&
           other.second->spec.as<AutoscalerSpec>().target == autoscaler.spec.as<AutoscalerSpec>().target;
  });
}

/// Fills in the status. The result has no replicas if no decision was possible.
MetricsRecommendation decide_replicas(const Object& autoscaler, const Object& target, ScalingHistory& history,
                                      AutoscalerStatus& status, Context& c) {
  const AutoscalerSpec& spec = autoscaler.spec.as<AutoscalerSpec>();
  status.current_replicas = target.replicas;
  if (target.replicas == 0) {
    status.reason = "ScalingDisabled";
    return {0};
  }
  if (target.replicas > spec.max_replicas) {
    status.reason = "TooManyReplicas";
    return {spec.max_replicas, "Current number of replicas above Spec.MaxReplicas"};
  }
  if (target.replicas < spec.min_replicas) {
    status.reason = "TooFewReplicas";
    return {spec.min_replicas, "Current number of replicas below Spec.MinReplicas"};
  }
  if (shares_its_target(autoscaler, c.cache)) {
    status.reason = "AmbiguousSelector";
    c.record(autoscaler.key, true, status.reason, "pods of " + target.key.text() + " are controlled by multiple HPAs");
    return {};
  }
  MetricsRecommendation recommendation = recommend_from_metrics(autoscaler, target, status, c);
  status.reason = "FailedGetResourceMetric";
  if (!recommendation.replicas) return {};
  const ScalingHistory::Verdict verdict =
      history.normalize(spec, target.replicas, *recommendation.replicas, c.out.elapsed());
  status.reason = verdict.reason;
  return {verdict.replicas, std::move(recommendation.why)};
}

}  // namespace

ScalingHistory::Verdict ScalingHistory::normalize(const AutoscalerSpec& spec, std::int64_t current,
                                                  std::int64_t recommendation, Time now) {
  Duration longest{};
  for (const ScalingRules* rules : {&spec.up, &spec.down})
    for (const ScalingRules::Policy& policy : rules->policies) longest = std::max(longest, policy.period);
  std::erase_if(steps, [&](const Entry& step) { return step.at + longest <= now; });
  const Duration window = std::max(spec.up.stabilization, spec.down.stabilization);
  std::erase_if(recommendations, [&](const Entry& earlier) { return earlier.at + window <= now; });
  std::int64_t lowest = recommendation;
  std::int64_t highest = recommendation;
  for (const Entry& earlier : recommendations) {
    if (earlier.at + spec.up.stabilization > now) lowest = std::min(lowest, earlier.pods);
    if (earlier.at + spec.down.stabilization > now) highest = std::max(highest, earlier.pods);
  }
  recommendations.push_back({now, recommendation});

  // Without a `behavior`, the older rules apply: take the highest recent recommendation, even one above the current replicas, and
  // scale to at most twice as many pods, or four.
  const AutoscalerSpec defaults;
  const bool plain = !spec.has_behavior && spec.up == defaults.up && spec.down == defaults.down;
  const std::int64_t steady = plain ? highest : std::clamp(current, lowest, highest);
  const std::int64_t most =
      plain ? std::max<std::int64_t>(2 * current, 4) : scaling_limit(spec.up, 1, current, steps, now);
  const std::int64_t least = plain ? 0 : scaling_limit(spec.down, -1, current, steps, now);
  if (steady > std::min(most, spec.max_replicas))
    return most < spec.max_replicas ? Verdict{most, "ScaleUpLimit"} : Verdict{spec.max_replicas, "TooManyReplicas"};
  if (steady < std::max(least, spec.min_replicas))
    return least > spec.min_replicas ? Verdict{least, "ScaleDownLimit"} : Verdict{spec.min_replicas, "TooFewReplicas"};
  return {steady, steady == recommendation  ? "DesiredWithinRange"
                  : steady > recommendation ? "ScaleDownStabilized"
                                            : "ScaleUpStabilized"};
}

void PodAutoscaler::notice(const Change& change, Context& c) {
  const Object& object = change.object();
  if (object.key.kind == Kind::autoscaler && !change.after) scalers.erase(object.key);
  if (object.key.kind == Kind::autoscaler && !change.before) {
    scalers[object.key] = {.decided = c.out.elapsed()};
    c.enqueue(object.key, c.config.autoscaler_period);
  }
  if (!change.before || !change.after || change.before->replicas == object.replicas) return;
  for (auto& [key, scaler] : scalers) {
    if (scaler.scaling != object.uid || scaler.asked != object.replicas) continue;
    scaler.scaling = 0;
    scaler.history.steps.push_back({scaler.decided, object.replicas - change.before->replicas});
    ++rescales;
    c.out.note(kRescaled, object.replicas);
  }
}

void PodAutoscaler::sync(const Key& key, Context& c) {
  const Ref autoscaler = c.cache.find(key);
  if (!autoscaler) return;
  Scaler& scaler = scalers[key];
  const Time now = c.out.elapsed();
  // A failed write queues the key again before its period is over.
  if (const Time due = scaler.decided + c.config.autoscaler_period; due > now) return c.enqueue(key, due - now);
  scaler.decided = now;
  c.enqueue(key, c.config.autoscaler_period);
  AutoscalerStatus status = autoscaler->status.as<AutoscalerStatus>();
  status.current.clear();
  const Ref target = target_of(*autoscaler, c.cache);
  if (!target) {
    status.reason = "FailedGetScale";
    c.record(key, true, status.reason, autoscaler->spec.as<AutoscalerSpec>().target.text() + " not found");
    return c.write_status(*autoscaler, Stanza::of(std::move(status)));
  }
  // This makes a new leader wait a whole window, too, before it scales down.
  if (scaler.history.recommendations.empty()) scaler.history.recommendations.push_back({now, target->replicas});
  const MetricsRecommendation decision = decide_replicas(*autoscaler, *target, scaler.history, status, c);
  status.desired_replicas = decision.replicas.value_or(status.desired_replicas);
  if (decision.replicas && *decision.replicas != target->replicas) {
    scaler.scaling = target->uid;
    scaler.asked = *decision.replicas;
    c.write({patch(Verb::scale, {.key = target->key, .uid = target->uid, .replicas = scaler.asked}),
             "SuccessfulRescale", "New size: " + std::to_string(scaler.asked) + "; reason: " + decision.why,
             "FailedRescale"});
  }
  c.write_status(*autoscaler, Stanza::of(std::move(status)));
}

}  // namespace netsplit::kubernetes
