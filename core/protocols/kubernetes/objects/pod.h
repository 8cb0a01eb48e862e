#pragma once
#include <optional>
#include <string>
#include <vector>

#include "core/base/derived.h"
#include "core/protocols/kubernetes/objects/object.h"
#include "core/protocols/kubernetes/objects/placement.h"
#include "core/protocols/kubernetes/objects/resources.h"

// core/v1 Pod, with the API's defaults.
namespace netsplit::kubernetes {

enum class Protocol : std::uint8_t { tcp, udp, sctp };

/// A port of a container, or the targetPort of a Service, which has either a name or a number.
struct Port {
  std::string name;
  std::int64_t number = 0;
  Protocol protocol = Protocol::tcp;
  bool operator==(const Port&) const = default;
};

/// The ports that the containers and sidecars of a pod declare.
struct ContainerPorts {
  std::vector<Port> all;
  /// Whether a port has the target's protocol, and its name or else its number.
  bool has(const Port& target) const;
  void hash_into(Hasher&) const {}  // PodSpec::rest has their hash.
  bool operator==(const ContainerPorts&) const = default;
};

/// Identifies a host port. The same number with another protocol is another port.
constexpr std::int64_t host_port_id(std::int64_t number, Protocol protocol) {
  return number + 65'536 * static_cast<std::int64_t>(protocol);
}

struct Probe {
  std::string path;  ///< The path of an httpGet; empty for other handlers.
  Duration initial_delay{};
  Duration period = 10s;
  Duration timeout = 1s;
  std::int64_t success_threshold = 1;
  std::int64_t failure_threshold = 3;
  bool operator==(const Probe&) const = default;
};

struct Container {
  std::string name;
  std::string image;
  bool always_pull = false;
  bool sidecar = false;  ///< an init container with restartPolicy Always
  Resources requests;    ///< A limit without a request sets the request, too.
  Resources limits;      ///< 0 means no limit.
  std::optional<Probe> startup;
  std::optional<Probe> readiness;
  std::optional<Probe> liveness;
  Duration pre_stop{};                ///< How long the preStop hook takes.
  HashedIfSet<Duration> sleeps = {};  ///< Its command sleeps so long and then ends; 0 if the command does not tell.
  bool operator==(const Container&) const = default;
};

/// What only a service mesh reads of a pod.
struct MeshSettings {
  std::string service_account;
  Labels annotations;
  void hash_into(Hasher&) const {}  // PodSpec::rest has their hash.
  bool operator==(const MeshSettings&) const = default;
};

/// A pod's use of a PersistentVolumeClaim, with what the manifests say about its volume.
struct VolumeClaim {
  enum class Tie : std::uint8_t { none, zone, node };
  std::string name;
  bool per_pod = false;         ///< It is a volumeClaimTemplate.
  bool attaches = false;        ///< One node at a time can mount it.
  bool one_pod = false;         ///< ReadWriteOncePod
  Tie tie = Tie::none;          ///< The volume stays in the zone, or on the node, of its first pod.
  std::vector<Selector> nodes;  ///< If there are any, one of them must match.
  bool operator==(const VolumeClaim&) const = default;
};

struct PodSpec {
  enum class Restart : std::uint8_t { always, on_failure, never };
  std::vector<Container> init_containers;
  std::vector<Container> containers;
  Restart restart = Restart::always;
  Duration termination_grace = 30s;
  std::string priority_class;
  std::int64_t priority = 0;  ///< Set at admission.
  bool preempts = true;       ///< Set at admission.
  std::string node_name;      ///< Only in a template; a pod has it in Object::node.
  Placement placement;
  std::vector<std::int64_t> host_ports;  ///< Each is a `host_port_id`.
  std::int64_t ndots = 5;
  bool single_request = false;  ///< The resolver doesn't send A and AAAA queries from one socket at once.
  std::uint64_t rest =
      0;  ///< A hash of the fields that are not modelled, so that changing them still makes a new template.
  ContainerPorts ports;
  HashedIfSet<Resources> requests;  ///< Pod-level resources. An amount of 0 leaves the total to the containers.
  HashedIfSet<Resources> limits;
  HashedIfSet<ExtendedResources> extended;  ///< The pod's total, which is both its request and its limit.
  HashedIfSet<Time> restarted_at;           ///< The annotation that `kubectl rollout restart` sets.
  MeshSettings mesh;
  HashedIfSet<std::vector<VolumeClaim>> claims;

  bool has_pod_resources() const { return requests.value != Resources{} || limits.value != Resources{}; }
  bool operator==(const PodSpec&) const = default;
};

struct ContainerStatus {
  enum class State : std::uint8_t { waiting, running, terminated };
  State state = State::waiting;
  std::string reason;  ///< "CrashLoopBackOff", "OOMKilled", "Completed"
  std::string last_reason;
  bool ready = false;
  std::int64_t restarts = 0;
  Time since{};
  bool operator==(const ContainerStatus&) const = default;
};

struct PodStatus {
  enum class Phase : std::uint8_t { pending, running, succeeded, failed };
  Phase phase = Phase::pending;
  bool ready = false;
  Derived<std::uint16_t> unfit;  ///< The scheduler's reasons in `message`, as bits of Unfit.
  Time ready_changed{};
  Time started = kForever;  ///< When the kubelet admitted the pod.
  std::string reason;       ///< "Unschedulable", "Evicted", "OutOfcpu"
  std::string message;
  std::string nominated_node;
  std::vector<ContainerStatus> containers;  ///< Init containers first.
  bool operator==(const PodStatus&) const = default;
};

enum class Qos : std::uint8_t { best_effort, burstable, guaranteed };
Qos qos_of(const PodSpec& spec);
/// A pod's total `requests` or `limits` as the scheduler counts them: its containers and sidecars, or an init container if that
/// needs more. A pod-level amount replaces that sum.
Resources total_of(const PodSpec& spec, Resources Container::*which = &Container::requests);

inline const PodSpec& pod_spec(const Object& pod) { return pod.spec.as<PodSpec>(); }
inline const PodStatus& pod_status(const Object& pod) { return pod.status.as<PodStatus>(); }
inline bool is_finished(const Object& pod) { return pod_status(pod).phase >= PodStatus::Phase::succeeded; }
/// Neither finished nor being deleted: what a ReplicaSet counts.
inline bool is_active(const Object& pod) { return !pod.is_terminating() && !is_finished(pod); }
/// Active and ready: what a disruption budget counts.
inline bool is_healthy(const Object& pod) { return is_active(pod) && pod_status(pod).ready; }

}  // namespace netsplit::kubernetes
