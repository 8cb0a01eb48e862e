#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/protocols/kubernetes/drill/drill.h"
#include "core/text/json_edit.h"
#include "core/text/json_text.h"
#include "core/text/plain_text.h"

namespace netsplit::kubernetes::drills {
namespace {

/// Until the control plane has noticed a lost node, and clients have felt that.
constexpr Duration kNoticed = 75s;
/// Until the pods of a lost node have been replaced, which may push others out.
constexpr Duration kReplaced = 7min;

class FaultLister {
 public:
  FaultLister(const DrillSubject& subject, std::vector<DrillFault>& faults)
      : subject_(subject), world_(subject.settled), cluster_(world_), faults_(faults) {}

  void list() {
    if (!cluster_.store) return;
    list_losses();
    if (cluster_.kubectl != kNobody) list_commands();
    list_slow_dependencies();
    list_more_load();
  }

 private:
  std::vector<std::string> machines_in(const std::string& zone) const {
    std::vector<std::string> names;
    for (const NodeId id : cluster_.machines)
      if (world_.host(id).zone == zone) names.push_back(quoted_json(world_.host(id).name));
    return names;
  }

  void list_losses() {
    const auto priorities = cluster_.store->all(Kind::priority_class);
    const Duration watched = priorities.begin() == priorities.end() ? kNoticed : kReplaced;
    std::vector<std::string> zones;
    for (const NodeId id : cluster_.machines) {
      const HostSpec& host = world_.host(id);
      const bool is_alone = !host.zone.empty() && machines_in(host.zone).size() == 1;
      faults_.push_back(
          {std::string(kLoseNode),
           fmt::format("node {} dies{}", host.name, is_alone ? fmt::format(" (all of zone {})", host.zone) : ""),
           {{{}, R"("do": "crash", "node": )" + quoted_json(host.name)}},
           watched});
      if (!host.zone.empty() && !is_alone && std::count(zones.begin(), zones.end(), host.zone) == 0)
        zones.push_back(host.zone);
    }
    // No manifest helps a cluster that has only one zone.
    for (const std::string& zone : zones)
      if (const std::vector<std::string> names = machines_in(zone); names.size() < cluster_.machines.size())
        faults_.push_back({std::string(kLoseZone),
                           fmt::format("zone {} fails", zone),
                           {{{}, fmt::format(R"("do": "crash", "node": [{}])", fmt::join(names, ", "))}},
                           watched});
  }

  FaultStep kubectl(std::string_view request, const std::string& fields) const {
    return {{},
            fmt::format(R"("do": "tell", "node": {}, "request": {{"{}": {{{}}}}})",
                        quoted_json(world_.host(cluster_.kubectl).name), request, fields)};
  }

  void list_commands() {
    Duration longest_start{};
    for (const health::Workload& workload : cluster_.inventory.workloads)
      if (!workload.is_batch()) longest_start = std::max(longest_start, workload.usual_start);
    for (const NodeId id : cluster_.machines)
      faults_.push_back({std::string(kDrain),
                         fmt::format("node {} is drained", world_.host(id).name),
                         {kubectl("drain", "\"object\": " + quoted_json(world_.host(id).name))},
                         longest_start + 10s});
    for (const std::string_view kind : {kRollout, kRestart})
      for (const health::Workload& workload : cluster_.inventory.workloads) {
        const Key& key = workload.object->key;
        const bool rolls =
            key.kind == Kind::deployment || key.kind == Kind::stateful_set || key.kind == Kind::daemon_set;
        if (workload.pods.empty() || !(rolls || (kind == kRestart && key.kind == Kind::replica_set))) continue;
        faults_.push_back(kind == kRollout ? rollout_of(workload) : restart_of(workload));
        faults_.back().part = workload.name;
      }
  }

  /// A rollout counts as stuck when no pod has become ready for the usual start and the grace period.
  DrillFault rollout_of(const health::Workload& workload) const {
    const Key& key = workload.object->key;
    return {std::string(kRollout),
            workload.name + " is rolled out",
            {kubectl("rollout_restart", fmt::format(R"("object": "{}", "namespace": "{}")", key.text(), key.space))},
            std::min<Duration>(workload.usual_start + workload.spec().termination_grace + 10s, 10min)};
  }

  /// The names of pods differ from seed to seed, so this takes the first that has the workload's labels.
  DrillFault restart_of(const health::Workload& workload) const {
    std::string selector;
    for (const auto& [label, value] : workload.pod_labels())
      if (selector.size() + label.size() + value.size() < 298)
        selector += fmt::format("{}{}={}", selector.empty() ? "" : ",", label, value);
    const Key& key = workload.object->key;
    return {std::string(kRestart),
            fmt::format("a pod of {} restarts", workload.name),
            {kubectl("delete", fmt::format(R"("object": "pod/{}*", "namespace": "{}", "selector": {})",
                                           key.name.substr(0, 40), key.space, quoted_json(selector)))},
            std::min<Duration>(workload.usual_start, 10min)};
  }

  /// No command slows down one pod, so for this fault its image waits for a node outside the cluster, whose answers are delayed.
  void add_slow_dependency(const health::Workload& workload) {
    const std::string& image = workload.spec().containers[0].image;
    const std::string path = entry_with_role(subject_.scenario, "kubernetes.kubectl") + "/config/images";
    const std::string node = fmt::format("{}delay", kDrillNodePrefix);
    const std::string step = fmt::format(R"({{"do": "call", "to": "{}", "timeout": "10s"}})", node);
    std::string images(json_at(subject_.scenario, path));
    std::size_t entry = 0;
    const std::size_t entries = json_size(subject_.scenario, path);
    const Image& own = image_named(cluster_.images, image);
    while (entry < entries && json_at(images, fmt::format("/{}/name", entry)) != quoted_json(own.name)) ++entry;
    if (entry == entries || own.name == "*") {
      images =
          with_json(images, "/-", entry == entries ? "{}" : std::string(json_at(images, fmt::format("/{}", entry))));
      images = with_json(images, fmt::format("/{}/name", entry = entries), quoted_json(image));
    }
    const std::string steps = fmt::format("/{}/steps", entry);
    images = json_at(images, steps).empty() ? with_json(images, steps, '[' + step + ']')
                                            : with_json(images, steps + "/-", step);
    const std::string nodes = with_json(with_json(subject_.scenario, path, images), "/nodes/-",
                                        fmt::format(R"({{"name": "{}", "role": "service"}})", node));
    faults_.push_back(
        {std::string(kSlowDependency),
         fmt::format("{} answers 2 s later for 1 min", workload.name),
         {{{},
           fmt::format(R"("do": "degrade", "from": "{}", "delay": "1s", "for": "{}")", node, format_duration(kSlowFor)),
           kSlowFor}},
         kSlowFor + 30s,
         {{"/nodes", std::string(json_at(nodes, "/nodes"))}},
         workload.name});
  }

  /// A slow dependency does more than slow down its callers only through their probes. Without such a probe, one is tried.
  void list_slow_dependencies() {
    constexpr std::size_t kMostSlow = 10;
    std::vector<const health::Workload*> chosen;
    for (const bool deep : {true, false})
      for (const Image& image : *cluster_.images)
        for (const service::Step& step : image.service.steps) {
          const health::Workload* callee = step.to.empty() ? workload_behind(step.balance.name) : nullptr;
          if (callee && (deep ? !image.deep_probes.empty() && chosen.size() < kMostSlow : chosen.empty()) &&
              std::count(chosen.begin(), chosen.end(), callee) == 0)
            chosen.push_back(callee);
        }
    for (const health::Workload* workload : chosen) add_slow_dependency(*workload);
  }

  const health::Workload* workload_behind(const std::string& host) const {
    for (const health::SelectingService& service : cluster_.inventory.services)
      if (const Key& key = service.object->key;
          !service.workloads.empty() &&
          (host == key.name || (host + '.').starts_with(key.name + '.' + key.space + '.')))
        return &cluster_.inventory.workloads[service.workloads[0]];
    return nullptr;
  }

  void list_more_load() {
    std::vector<std::string> clients;
    for (const HostSpec& host : world_.hosts())
      if (host.absent && host.name.starts_with(kMoreClientsPrefix)) clients.push_back(quoted_json(host.name));
    if (clients.empty()) return;
    const FaultStep step{{}, fmt::format(R"("do": "create", "node": [{}])", fmt::join(clients, ", "))};
    faults_.push_back({std::string(kMoreLoad), "the load triples", {step}, 1min});
  }

  const DrillSubject& subject_;
  const World& world_;
  Snapshot cluster_;
  std::vector<DrillFault>& faults_;
};

}  // namespace

void list_faults(const DrillSubject& subject, std::vector<DrillFault>& faults) { FaultLister(subject, faults).list(); }

}  // namespace netsplit::kubernetes::drills
