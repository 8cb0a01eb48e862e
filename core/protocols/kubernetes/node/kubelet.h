#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/protocols/kubernetes/node/applications.h"
#include "core/protocols/kubernetes/objects/events.h"
#include "core/protocols/kubernetes/objects/pod.h"
#include "core/protocols/parts/calls/deadlines.h"
#include "core/protocols/parts/calls/token_bucket.h"

// What a node knows of its pods and their containers. Times are on the monotonic clock, except those in a status.
namespace netsplit::kubernetes {

/// A pod with at least this priority is never evicted.
inline constexpr std::int64_t kNeverEvicted = 2'000'000'000;

/// The first of `origin`, `origin + period` ... that is not before `at`. REQUIRES: period > 0.
constexpr Time tick_from(Time origin, Duration period, Time at) {
  return at <= origin ? origin : origin + period * ((at - origin + period - Duration{1}) / period);
}

/// One probe of one container (pkg/kubelet/prober/worker.go).
struct Prober {
  using Type = ProbeFailure::Probe;
  Type type = Type::startup;
  bool deep = false;
  bool asleep = false;  ///< Probes are skipped, because their result cannot change until the process does.
  bool last = false;
  std::int64_t run = 0;  ///< How many probes in a row had the result `last`.
  Time next{};
  Time expires = kForever;   ///< When the open probe times out.
  std::uint64_t ticket = 0;  ///< Identifies an open deep probe.
  bool operator==(const Prober&) const = default;
};

/// A container through all its runs.
struct ContainerRun {
  enum class Stage : std::uint8_t {
    idle,
    backing_off,
    pulling,
    pull_failed,
    pull_backing_off,
    exited,
    // From here on, the process exists.
    starting,
    listening,
    draining,
  };
  Stage stage = Stage::idle;
  ContainerStatus status;
  std::int32_t image = -1;  ///< An index into the machine's images; -1 for the default image.
  bool ran = false;
  bool failed = false;  ///< The last run failed.
  bool serves = false;  ///< The container is registered with Applications.
  bool hung = false;
  bool started = false;    ///< It has passed its startup probe, or has none.
  bool unhealthy = false;  ///< It is being stopped because of a failed probe.
  Time due = kForever;     ///< When the current stage ends.
  Time began{};
  Time listens{};        ///< When its start ends, or has ended.
  Time ends = kForever;  ///< When the process exits by itself.
  Time hangs = kForever;
  Time hook_ends = kForever;
  Time grace_ends = kForever;  ///< Set while it is being stopped.
  Time killed = kForever;      ///< When SIGKILL comes; set at SIGTERM.
  Time ended{};
  Duration back_off{};  ///< The wait before the next restart.
  Duration pull_back_off{};
  Duration cpu{};  ///< CPU time of the earlier runs.
  std::vector<Prober> probers;

  bool is_alive() const { return stage >= Stage::starting; }
  bool is_stopping() const { return grace_ends != kForever; }
  bool answers() const { return stage == Stage::listening && !hung; }
  bool operator==(const ContainerRun&) const = default;
};

struct PodWorker {
  /// The reason for the pod's timer.
  enum class Due : std::uint8_t { pull, back_off, listen, exit, hang, memory, probe, hook, kill, status };
  struct Wake {
    Time at = kForever;
    Due why = Due::pull;
    void by(Time moment, Due reason) { *this = moment < at ? Wake{moment, reason} : *this; }
    bool operator==(const Wake&) const = default;
  };
  Ref pod;                               ///< As last seen in the watch.
  std::vector<ContainerRun> containers;  ///< Init containers first.
  std::size_t reached = 0;               ///< Containers up to this index may start.
  std::size_t alive = 0;
  Time admitted{};
  bool gone = false;  ///< The watch no longer has the pod.
  bool done = false;  ///< No container runs, and none will.
  bool evicted = false;
  bool waits_for_proxy = false;
  PodStatus status;  ///< As the kubelet sees it.
  Stanza stored;     ///< The last known status in the API server.
  Revision stored_at = 0;
  Time write_at = kForever;
  Time delete_at = kForever;  ///< Set when only the final DELETE is left.
  bool writing = false;
  bool not_found = false;  ///< The API server no longer has the pod.
  Wake wake;

  const PodSpec& spec() const { return pod_spec(*pod); }
  bool is_init(std::size_t i) const { return i < spec().init_containers.size(); }
  const Container& container(std::size_t i) const {
    return is_init(i) ? spec().init_containers[i] : spec().containers[i - spec().init_containers.size()];
  }
  /// Whether this is an init container and not a sidecar.
  bool runs_once(std::size_t i) const { return is_init(i) && !container(i).sidecar; }
  /// Whether the restart policy restarts the container after its last run.
  bool restarts(std::size_t i) const;
  void see_stored(const Object& object);
  ContainerId id(std::size_t i) const { return {pod->uid, static_cast<std::uint32_t>(i)}; }
  bool operator==(const PodWorker&) const = default;
};

/// The state that is lost when the kubelet's process ends.
struct Kubelet {
  bool runs = false;
  bool listed = false;  ///< The kubelet leaves all pods alone until its first list has arrived.
  bool registered = false;
  Time began{};
  Ref node;  ///< The newest version seen; empty if the Node was deleted.
  Revision node_seen = 0;
  std::int64_t failures = 0;  ///< Failures in a row to register, or later to renew the lease.
  bool has_lease = false;
  bool reporting = false;
  Time report_due{};
  DeadlineTimer status_timer;
  TokenBucket limit;
  std::set<Uid> unsent;
  DeadlineTimer rate_limit_timer;
  std::map<std::uint64_t, ContainerId> probing;  ///< Open deep probes, by ticket.
  bool memory_pressure = false;
  Time memory_was_low{};
  DeadlineTimer eviction_timer;
  bool operator==(const Kubelet&) const = default;
};

}  // namespace netsplit::kubernetes
