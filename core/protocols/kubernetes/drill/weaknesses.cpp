// From a harm to the field of a manifest that causes it, and to its patch.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "core/protocols/kubernetes/drill/drill.h"
#include "core/protocols/kubernetes/drill/user_manifest.h"
#include "core/protocols/kubernetes/health/causes.h"
#include "core/protocols/kubernetes/manifests/cross_checks.h"
#include "core/protocols/kubernetes/manifests/guessed_calls.h"
#include "core/protocols/kubernetes/manifests/machines.h"
#include "core/protocols/kubernetes/remedies/rules.h"
#include "core/protocols/parts/advice/family_tables.h"
#include "core/text/json_edit.h"

namespace netsplit::kubernetes::drills {
namespace {

using Judgement = Drill::Judgement;
using health::Workload;
using remedies::ManifestPatch;

/// From the loss of a node until no proxy sends requests to its pods, with the time that those requests wait.
constexpr Duration kLossIsNoticed = 90s;
constexpr Duration kRecoveryFromSlowness = 15s;

bool overlaps(const Harm& a, const Harm& b) {
  return a.from <= b.from + b.length + 2s && b.from <= a.from + a.length + 2s;
}

/// Judges one harm.
class Examiner {
 public:
  Examiner(const DrillSubject& subject, const Harm& harm, std::vector<Weakness>& weaknesses)
      : subject_(subject), harm_(harm), cluster_(subject.settled), weaknesses_(weaknesses) {
    for (const NodeId id : cluster_.machines)
      setup_.machines.push_back(&subject.settled.role(id).as<WorkerNode>()->config.machine);
    setup_.pre_stop = 5s;
  }

  Judgement judge() {
    if (!cluster_.store || cluster_.machines.empty() || !harm_.claim.empty()) return Judgement::unexplained;
    if (harm_.of_clients) return judge_clients();
    if (harm_.kind == "command does not end" && is(kDrain)) return blame_budget();
    if (harm_.kind == "command failed" && is(kDrain)) return blame_two_budgets();
    if (const Workload* workload = workload_named(harm_.subject)) return judge_workload(*workload);
    for (const health::SelectingService& service : cluster_.inventory.services)
      if (service.name == harm_.subject) return judge_service(service);
    return Judgement::unexplained;
  }

 private:
  bool is(std::string_view kind) const { return harm_.fault && harm_.fault->kind == kind; }
  bool loses_nodes() const { return is(kLoseNode) || is(kLoseZone); }

  const Workload* workload_named(std::string_view name) const {
    for (const Workload& workload : cluster_.inventory.workloads)
      if (workload.name == name) return &workload;
    return nullptr;
  }

  Judgement judge_clients() {
    const Duration since_fault = harm_.from + harm_.length - subject_.settled.now();
    std::vector<const Workload*> briefly_down;
    for (const Harm& other : *harm_.run) {
      if (other.of_clients || !other.claim.empty() || !overlaps(other, harm_)) continue;
      // The probe's finding names the workload, so it stands for what the clients see.
      if (other.alarm && (other.severity == Severity::down || other.kind == "restarts")) return Judgement::ordinary;
      if (const Workload* workload = workload_named(other.subject); workload && other.severity == Severity::down)
        briefly_down.push_back(workload);
    }
    if (!harm_.ongoing && ((loses_nodes() && since_fault <= kLossIsNoticed) ||
                           (is(kSlowDependency) && since_fault <= kSlowFor + kRecoveryFromSlowness)))
      return Judgement::ordinary;
    for (const Workload* workload : briefly_down) explain_outage(*workload);
    const Workload* target = harm_.fault ? workload_named(harm_.fault->part) : nullptr;
    if (weaknesses_.empty() && target && (is(kRollout) || is(kRestart))) blame_handover(*target);
    // Any pod that moves may be one that gets requests before it listens.
    for (const Workload& workload : cluster_.inventory.workloads) {
      const Container& container = workload.spec().containers[0];
      if ((is(kDrain) || loses_nodes()) && briefly_down.empty() && !container.readiness && !container.startup &&
          health::long_start(container, image_named(cluster_.images, container.image)) >= kUnprobedStart)
        blame_handover(workload);
    }
    return weaknesses_.empty() ? Judgement::unexplained : Judgement::explained;
  }

  Judgement judge_service(const health::SelectingService& service) {
    for (const std::size_t i : service.workloads)
      for (const Harm& other : *harm_.run)
        if (other.alarm && other.subject == cluster_.inventory.workloads[i].name && other.severity == Severity::down)
          return Judgement::ordinary;
    if (!harm_.fault) return blame_endpoints(service);
    for (const std::size_t i : service.workloads) explain_outage(cluster_.inventory.workloads[i]);
    return weaknesses_.empty() ? Judgement::unexplained : Judgement::explained;
  }

  /// A selector gets no patch: a controller may set its labels on the pods at run time, such as the leader's.
  Judgement blame_endpoints(const health::SelectingService& service) {
    blame_by_rules(service.object, "no-endpoints", remedies::Repairs::service);
    if (!weaknesses_.back().change.empty() || !service.workloads.empty()) return Judgement::explained;
    if (source_) weaknesses_.back().place.line = source_->line_of("/spec/selector");
    return fix("no-endpoints");
  }

  Judgement judge_workload(const Workload& workload) {
    if (!harm_.fault) return blame_start(workload);
    if (harm_.kind == "rollout stuck") return blame_stuck_rollout(workload);
    const bool some_serve = harm_.kind == "pods not ready" || harm_.kind == "one replica left";
    if (some_serve && (loses_nodes() || is(kDrain))) return Judgement::ordinary;
    if (some_serve && is(kRollout) && (!harm_.ongoing || has_in_run("rollout stuck"))) return Judgement::ordinary;
    const std::vector<Image::DeepPath>& deep =
        image_named(cluster_.images, workload.spec().containers[0].image).deep_probes;
    if (!deep.empty() && !loses_nodes() && !is(kDrain) && harm_.fault->part != workload.name)
      return blame_deep_probe(workload);
    if (harm_.kind == "no pod ready") explain_outage(workload);
    if (weaknesses_.empty() && !deep.empty()) return blame_deep_probe(workload);
    return weaknesses_.empty() ? Judgement::unexplained : Judgement::explained;
  }

  bool has_in_run(std::string_view kind) const {
    return std::any_of(harm_.run->begin(), harm_.run->end(), [&](const Harm& other) { return other.kind == kind; });
  }

  /// Begins a weakness at a field of this object. `patch_` then takes the changes, and `fix` adds them.
  Weakness& blame(const Ref& object, const char* rule, std::string_view pointer, advice::Message cause) {
    const std::string name = health::full_name(object->key);
    Weakness& weakness = weaknesses_.emplace_back(Weakness{{rule, name, std::move(cause)}, name});
    if (open(object)) {
      weakness.place.file = source_->file;
      weakness.place.line = source_->line_of(pointer);
    }
    return weakness;
  }

  bool open(const Ref& object) {
    source_ = UserManifest::find(subject_.files, object);
    stand_in_ = {"{}", object};
    patch_ = {source_ ? &source_->manifest : &stand_in_};
    return source_.has_value();
  }

  Judgement fix(std::string_view id) {
    const advice::Rule& rule = advice::rule_with_id(rule_table(), id);
    Weakness& weakness = weaknesses_.back();
    weakness.change = {rule.change, weakness.subject};
    weakness.costs = rule.costs;
    if (source_ && !source_->add_edits(patch_, weakness.edits)) weakness.edits.clear();
    return Judgement::explained;
  }

  /// ", so deployment/web probably fails, too", for the workloads that are guessed to call this one.
  std::string callers_of(const Workload& workload) const {
    constexpr std::size_t kMostNamed = 3;
    std::vector<std::string> names;
    for (const GuessedCall& guess : guessed_calls(subject_.scenario))
      if (std::string name = guess.caller->key.name; selects(*guess.service, *workload.object) &&
                                                     guess.caller->key != workload.object->key &&
                                                     std::count(names.begin(), names.end(), name) == 0)
        names.push_back(std::move(name));
    const std::size_t more = names.size() - std::min(names.size(), kMostNamed);
    names.resize(names.size() - more);
    return names.empty() ? ""
                         : fmt::format(" (probably called by {}{})", fmt::join(names, ", "),
                                       more == 0 ? "" : fmt::format(" and {} more", more));
  }

  /// No pod of the workload served.
  void explain_outage(const Workload& workload) {
    const Object& object = *workload.object;
    const UpdateStrategy& strategy = workload_spec(object).strategy;
    const std::int64_t pods = cluster_.fewest_pods(object);
    const bool replaces_pods = is(kRollout) || is(kRestart);
    if (object.key.kind == Kind::pod) {
      blame(workload.object, "bare-pod", "/kind", "it is a bare Pod, which nothing replaces");
      fix("bare-pod");
    } else if (!is_scalable(object.key.kind)) {
      if (replaces_pods) blame_handover(workload);
    } else if (pods <= 1 && !(is(kRollout) && !keeps_state(workload))) {
      blame_single_replica(workload);
    } else if (is(kRollout) && object.key.kind == Kind::deployment &&
               (strategy.type == UpdateStrategy::Type::recreate || strategy.max_unavailable.down(pods) >= pods)) {
      blame_strategy(workload);
    } else if (replaces_pods) {
      blame_handover(workload);
    } else if (loses_nodes() || is(kDrain)) {
      blame_placement(workload);
    }
  }

  /// Whether a second pod would get in the first one's way.
  bool keeps_state(const Workload& workload) {
    const Object& object = *workload.object;
    return has_volume(workload) || object.key.kind == Kind::stateful_set ||
           remedies::may_keep_data(workload.spec(), cluster_.images) ||
           workload_spec(object).strategy.type == UpdateStrategy::Type::recreate;
  }

  /// One that outlives its pod. Opens the workload's manifest.
  bool has_volume(const Workload& workload) {
    open(workload.object);
    return any_has("volumes", "persistentVolumeClaim") || any_has("volumes", "hostPath");
  }

  /// Whether an entry of this list in the open manifest's pod has this field.
  bool any_has(const std::string& list, std::string_view field) const {
    const std::string_view entries = patch_.manifest->at("/spec/template/spec/" + list);
    for (std::size_t i = 0, size = json_size(entries, {}); i < size; ++i)
      if (!json_at(entries, fmt::format("/{}/{}", i, field)).empty()) return true;
    return false;
  }

  void blame_single_replica(const Workload& workload) {
    const Object* autoscaler = cluster_.autoscaler_of(*workload.object);
    const bool has_state = keeps_state(workload);
    const std::string callers = callers_of(workload);
    const char* volume =
        harm_.reason == health::kVolumeAttachedReason   ? ", and its volume stays attached to the old node"
        : harm_.reason == health::kVolumeAffinityReason ? ", and its volume cannot move to another node"
                                                        : "";
    blame(workload.object, "one-replica", "/spec/replicas",
          {autoscaler ? "its autoscaler goes down to one replica{}{}" : "it has one replica{}{}", callers, volume});
    if (has_state) return fix_stateful_replica(workload);
    if (!autoscaler || !patch_.manifest->at("/spec/replicas").empty()) patch_.set("/spec/replicas", "2");
    spread_over(workload, false);
    fix("one-replica");
    if (!autoscaler || !open(cluster_.store->find(autoscaler->key))) return;
    Weakness& weakness = weaknesses_.back();
    weakness.place.file = source_->file;
    weakness.place.line = source_->line_of("/spec/minReplicas");
    patch_.set("/spec/minReplicas", "2");
    if (autoscaler->spec.as<AutoscalerSpec>().max_replicas < 2) patch_.set("/spec/maxReplicas", "2");
    fix("one-replica");
  }

  /// A second pod would have other data, so at most the one pod is replaced sooner.
  void fix_stateful_replica(const Workload& workload) {
    const bool mounts = any_has("containers", "volumeMounts");
    const bool has_claim = mounts && any_has("volumes", "persistentVolumeClaim");
    if ((mounts && any_has("volumes", "hostPath")) || (has_claim && has_host_path_volume(subject_.files))) {
      fix("host-path");
      return;
    }
    const bool has_data = has_claim || remedies::may_keep_data(workload.spec(), cluster_.images);
    if (!has_data || (has_claim && remedies::has_exclusive_claim(workload.spec())))
      remedies::replace_pods_sooner(setup_, patch_);
    fix(patch_.fields.empty() ? "replicated-store" : "replace-sooner");
    if (!patch_.fields.empty() && !has_claim)
      weaknesses_.back().costs += ", and it mounts no volume that would keep its data";
  }

  /// A required constraint on zones keeps pods off nodes without that label, so it is asked for only where a zone's loss hurts.
  bool spread_over(const Workload& workload, bool zones) {
    const std::string_view key = zones ? kZoneLabel : kHostnameLabel;
    const Placement& placement = workload.spec().placement;
    const std::string list = "/spec/template/spec/topologySpreadConstraints";
    for (const PodAffinityTerm& term : placement.affinities)
      if (term.anti && term.weight == 0 && term.topology_key == key) return false;
    for (std::size_t i = 0; i < placement.spread.size(); ++i) {
      const SpreadConstraint& constraint = placement.spread[i];
      if (constraint.topology_key != key) continue;
      if (constraint.required && constraint.max_skew == 1) return false;
      patch_.set(fmt::format("{}/{}/maxSkew", list, i), "1");
      patch_.set(fmt::format("{}/{}/whenUnsatisfiable", list, i), "DoNotSchedule");
      return true;
    }
    std::string selector(patch_.manifest->at("/spec/selector"));
    if (json_at(selector, "/matchLabels").empty() && json_at(selector, "/matchExpressions").empty())
      selector = fmt::format(R"({{"matchLabels": {}}})", selector.empty() ? "{}" : selector);
    patch_.append(list, fmt::format(R"({{"maxSkew": 1, "topologyKey": "{}", "whenUnsatisfiable": "DoNotSchedule", )"
                                    R"("nodeTaintsPolicy": "Honor", "labelSelector": {}}})",
                                    key, selector));
    return true;
  }

  void blame_placement(const Workload& workload) {
    const PodSpec& pod = workload.spec();
    const auto nodes = cluster_.store->all(Kind::node);
    std::int64_t suitable = 0;
    for (const auto& [key, node] : nodes) suitable += pod.placement.selects(*node);
    if (!pod.node_name.empty() || suitable == 1) {
      const char* field = !pod.node_name.empty()                ? "nodeName"
                          : pod.placement.node_selector.empty() ? "affinity"
                                                                : "nodeSelector";
      blame(workload.object, "one-node", fmt::format("/spec/template/spec/{}", field),
            {"its {} allows only one node", field});
      if (!pod.node_name.empty()) patch_.remove("/spec/template/spec/nodeName");
      fix("pinned-pods");
      return;
    }
    if (has_volume(workload)) {
      blame(workload.object, "shared-volume", "/spec/template/spec/volumes", "all its pods depend on one volume");
      fix("shared-volume");
      return;
    }
    const bool zones = is(kLoseZone);
    blame(workload.object, zones ? "one-zone" : "one-node", "/spec/template/spec",
          {zones ? "all its pods were in one zone{}" : "all its pods were on one node{}", callers_of(workload)});
    if (spread_over(workload, zones))
      fix(weaknesses_.back().rule);
    else if (!harm_.cause.empty())
      weaknesses_.back().problem = {"{}", harm_.cause};
  }

  void blame_strategy(const Workload& workload) {
    const bool recreates = workload_spec(*workload.object).strategy.type == UpdateStrategy::Type::recreate;
    blame(workload.object, "rollout-stops-all", "/spec/strategy",
          recreates ? "its strategy Recreate stops all pods first" : "its maxUnavailable lets a rollout stop all pods");
    if (has_volume(workload)) return;
    patch_.set("/spec/strategy", R"({"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 0, "maxSurge": 1}})");
    fix("rollout-stops-all");
  }

  /// A guess justifies no patch.
  bool is_guessed(std::string_view id) const {
    return std::any_of(subject_.assumed.begin(), subject_.assumed.end(),
                       [&](const Assumption& assumed) { return assumed.id() == id && !assumed.stated; });
  }

  /// Requests go to a pod that does not listen yet, or no longer.
  void blame_handover(const Workload& workload) {
    const Container& container = workload.spec().containers[0];
    const std::string pointer = "/spec/template/spec/containers/0";
    const bool is_probed = container.readiness || container.startup;
    if (is_probed && container.pre_stop >= setup_.pre_stop) return;
    if (is_probed) {
      blame(workload.object, "no-prestop", pointer + "/lifecycle", "a pod stops while requests are still sent to it");
      if (patch_.manifest->at(pointer + "/lifecycle/preStop").empty())
        patch_.set(pointer + "/lifecycle/preStop/sleep/seconds", "5");
      fix("no-prestop");
      return;
    }
    const bool is_assumed =
        is_guessed("unprobed-start") &&
        health::long_start(container, image_named(cluster_.images, container.image)) == kUnprobedStart;
    blame(
        workload.object, "no-readiness-probe", pointer,
        advice::Message(
            "it has no readiness probe, so an old pod stops before the new one listens{}",
            is_assumed ? fmt::format(" (assumed to take {} s; for a patch, state it with --assume unprobed-start=TIME)",
                                     kUnprobedStart / 1s)
                       : ""));
    std::int64_t port = 0;
    for (const health::SelectingService& service : cluster_.inventory.services)
      for (const Port& target : service.object->spec.as<ServiceSpec>().targets)
        if (port == 0 && target.protocol == Protocol::tcp && selects(*service.object, *workload.object))
          port = target.number;
    for (const Port& declared : workload.spec().ports.all)
      if (port == 0 && declared.protocol == Protocol::tcp) port = declared.number;
    if (port != 0 && !is_assumed)
      patch_.set(pointer + "/readinessProbe",
                 fmt::format(R"({{"tcpSocket": {{"port": {}}}, "periodSeconds": 2}})", port));
    fix("no-readiness-probe");
  }

  Judgement blame_deep_probe(const Workload& workload) {
    const Container& container = workload.spec().containers[0];
    const std::string pointer = "/spec/template/spec/containers/0/";
    const auto is_deep = [](const std::optional<Probe>& probe) { return probe && probe->path == kDeepProbePath; };
    blame(workload.object, "deep-probe", pointer + (is_deep(container.liveness) ? "livenessProbe" : "readinessProbe"),
          "its probes fail with its dependencies");
    if (is_guessed("deep-probes")) {
      weaknesses_.back().problem = {
          "its probes fail with its dependencies, if {} asks them (confirm with --assume deep-probes=yes)",
          kDeepProbePath};
      return fix("deep-probe");
    }
    if (is_deep(container.liveness))
      patch_.set(pointer + "livenessProbe/httpGet/path", fmt::format("{}/liveness", kDeepProbePath));
    if (is_deep(container.readiness))
      patch_.set(pointer + "readinessProbe/httpGet/path", fmt::format("{}/readiness", kDeepProbePath));
    return fix("deep-probe");
  }

  Judgement blame_stuck_rollout(const Workload& workload) {
    blame(workload.object, "rollout-stuck", "/spec/strategy", {"{}", harm_.cause}).harm = "the rollout never ends";
    if (workload.object->key.kind != Kind::deployment) return Judgement::explained;
    if (harm_.reason == health::kVolumeAttachedReason) {
      patch_.set("/spec/strategy", R"({"type": "Recreate"})");
      return fix("recreate");
    }
    if (workload_spec(*workload.object).strategy.max_unavailable.down(workload.object->replicas) > 0)
      return Judgement::explained;
    patch_.set("/spec/strategy/rollingUpdate/maxUnavailable", "1");
    return fix("rollout-stuck");
  }

  Judgement blame_budget() {
    for (const auto& [key, budget] : cluster_.store->all(Kind::disruption_budget)) {
      const auto& status = budget->status.as<BudgetStatus>();
      if (status.expected == 0 || harm_.reason != health::full_name(key)) continue;
      const bool has_minimum = budget->spec.as<BudgetSpec>().min_available.has_value();
      blame(budget, "drain-blocked", has_minimum ? "/spec/minAvailable" : "/spec/maxUnavailable", {"{}", harm_.cause})
          .harm = "the drain never ends";
      if (status.allowed > 0) {
        fix("no-room-to-move");
        continue;
      }
      patch_.set("/spec/maxUnavailable", "1");
      patch_.remove("/spec/minAvailable");
      fix("drain-blocked");
    }
    return weaknesses_.empty() ? Judgement::unexplained : Judgement::explained;
  }

  Judgement blame_two_budgets() {
    for (const Workload& workload : cluster_.inventory.workloads) {
      bool is_covered = false;
      for (const auto& [key, budget] : cluster_.store->all(Kind::disruption_budget)) {
        const std::optional<Selector>& selector = budget->spec.as<BudgetSpec>().selector;
        if (key.space != workload.object->key.space || !selector || !matches(*selector, workload.pod_labels()) ||
            !std::exchange(is_covered, true))
          continue;
        blame(budget, "two-budgets", "/spec/selector", {"two budgets select the pods of {}", workload.name}).harm =
            "the drain fails";
        fix("two-budgets");
      }
    }
    return weaknesses_.empty() ? Judgement::unexplained : Judgement::explained;
  }

  /// The nodes are the drill's own unless the files have some, so they cannot show that a pod fits nowhere.
  Judgement blame_start(const Workload& workload) {
    const bool has_nodes = has_own_nodes(subject_.scenario) || !is_default_cluster(subject_.scenario);
    const bool fits_nowhere = harm_.kind == "no node selected" ||
                              std::any_of(workload.pods.begin(), workload.pods.end(), [](const auto& pod) {
                                return pod.object->node.empty() && is_active(*pod.object);
                              });
    if (fits_nowhere && !has_nodes) {
      blame(workload.object, "does-not-run", "/spec",
            {"{} does not run on the assumed nodes ({}); add the output of kubectl get nodes -o yaml", workload.name,
             harm_.cause});
      return Judgement::unknown;
    }
    if (harm_.kind == "pods not ready" && std::any_of(harm_.run->begin(), harm_.run->end(), [&](const Harm& other) {
          return other.alarm && other.subject == harm_.subject && other.severity == Severity::down;
        }))
      return Judgement::ordinary;
    return blame_by_rules(workload.object, "does-not-run", remedies::Repairs::workload);
  }

  /// Takes the first of `cure`'s rules that repairs such objects, and applies to this one.
  Judgement blame_by_rules(const Ref& object, const char* id, remedies::Repairs repairs) {
    blame(object, id, "/spec", {"{}", harm_.cause.empty() ? harm_.symptom : harm_.cause});
    if (!source_) return Judgement::explained;
    const remedies::Manifests all = remedies::Manifests::in(subject_.scenario);
    setup_.manifests = all.all;
    for (const auto rules : {remedies::container_rules(), remedies::object_rules()})
      for (const remedies::ManifestRule& rule : rules) {
        if (rule.repairs != repairs) continue;
        rule.apply(setup_, patch_);
        if (patch_.fields.empty()) continue;
        weaknesses_.back().place.line = source_->line_of(patch_.fields[0].path);
        return fix(rule.id);
      }
    return Judgement::explained;
  }

  const DrillSubject& subject_;
  const Harm& harm_;
  Snapshot cluster_;
  std::vector<Weakness>& weaknesses_;
  remedies::Setup setup_;
  std::optional<UserManifest> source_;
  remedies::Manifest stand_in_;  ///< for an object that no file has
  ManifestPatch patch_;
};

}  // namespace

Drill::Judgement judge(const DrillSubject& subject, const Harm& harm, std::vector<Weakness>& weaknesses) {
  return Examiner(subject, harm, weaknesses).judge();
}

}  // namespace netsplit::kubernetes::drills
