#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/protocols/kubernetes/node/applications.h"
#include "core/protocols/kubernetes/objects/pod.h"
#include "core/protocols/parts/deadlines.h"
#include "core/protocols/parts/token_bucket.h"

// What a node knows of its pods and their containers. Moments are on the clock that never jumps, except those in a status.
namespace netsplit::kubernetes {

/// From here up a pod is never evicted.
inline constexpr std::int64_t kNeverEvicted = 2'000'000'000;

/// The first of `origin`, `origin + period` ... that is not before `at`. REQUIRES: period > 0.
constexpr Time tick_from(Time origin, Duration period, Time at) {
  return at <= origin ? origin : origin + period * ((at - origin + period - Duration{1}) / period);
}

/// One probe of one container (pkg/kubelet/prober/worker.go).
struct Prober {
  enum class Type : std::uint8_t { startup, readiness, liveness };
  Type type = Type::startup;
  bool deep = false;
  bool asleep = false;  ///< more probes would change nothing until the process does, so they are skipped
  bool last = false;
  std::int64_t run = 0;  ///< how many in a row had the result `last`
  Time next{};
  Time expires = kForever;   ///< of the probe under way
  std::uint64_t ticket = 0;  ///< of a deep one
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
    // Its process exists.
    starting,
    listening,
    draining,
  };
  struct CpuSample {
    Time at{};
    Duration used{};
    bool operator==(const CpuSample&) const = default;
  };
  Stage stage = Stage::idle;
  ContainerStatus status;
  std::int32_t image = -1;  ///< among the machine's; -1: the ordinary one
  bool ran = false;
  bool failed = false;  ///< its last run
  bool serves = false;  ///< Applications knows of it
  bool hung = false;
  bool started = false;    ///< it has passed its startup probe, or has none
  bool unhealthy = false;  ///< it is being stopped for a failed probe
  Time due = kForever;     ///< the end of this stage
  Time began{};
  Time ends = kForever;  ///< by itself
  Time hangs = kForever;
  Time hook_ends = kForever;
  Time grace_ends = kForever;  ///< set while it is being stopped
  Time killed = kForever;      ///< set at SIGTERM
  Time ended{};
  Duration back_off{};  ///< before its next restart
  Duration pull_back_off{};
  Duration cpu{};  ///< of its earlier runs
  CpuSample older;
  CpuSample newer;
  std::vector<Prober> probers;

  bool is_alive() const { return stage >= Stage::starting; }
  bool is_stopping() const { return grace_ends != kForever; }
  bool answers() const { return stage == Stage::listening && !hung; }
  bool operator==(const ContainerRun&) const = default;
};

struct PodWorker {
  /// What its timer is for.
  enum class Due : std::uint8_t { pull, back_off, listen, exit, hang, memory, probe, hook, kill, status };
  struct Wake {
    Time at = kForever;
    Due why = Due::pull;
    void by(Time moment, Due reason) { *this = moment < at ? Wake{moment, reason} : *this; }
    bool operator==(const Wake&) const = default;
  };
  Ref pod;                               ///< as the watch has it
  std::vector<ContainerRun> containers;  ///< the init containers first
  std::size_t reached = 0;               ///< containers up to this one may start
  std::size_t alive = 0;
  Time admitted{};
  bool gone = false;  ///< from the watch
  bool done = false;  ///< nothing of it runs, or will
  bool evicted = false;
  PodStatus status;  ///< as the kubelet sees it
  Stanza stored;     ///< as the API server was last known to have it
  Revision stored_at = 0;
  Time write_at = kForever;
  Time delete_at = kForever;  ///< set when only its final DELETE is left
  bool writing = false;
  bool not_found = false;  ///< there is nothing to write to
  Wake wake;

  const PodSpec& spec() const { return pod_spec(*pod); }
  bool is_init(std::size_t i) const { return i < spec().init_containers.size(); }
  const Container& container(std::size_t i) const {
    return is_init(i) ? spec().init_containers[i] : spec().containers[i - spec().init_containers.size()];
  }
  /// An init container that is no sidecar.
  bool runs_once(std::size_t i) const { return is_init(i) && !container(i).sidecar; }
  /// By the restart policy, after its last run.
  bool restarts(std::size_t i) const;
  void see_stored(const Object& object);
  ContainerId id(std::size_t i) const { return {pod->uid, static_cast<std::uint32_t>(i)}; }
  bool operator==(const PodWorker&) const = default;
};

/// What is lost when the kubelet's process ends.
struct Kubelet {
  bool runs = false;
  bool listed = false;  ///< it leaves all pods alone until its first list has come
  bool registered = false;
  Time began{};
  Ref node;  ///< the newest that it has seen; empty when that is deleted
  Revision node_seen = 0;
  std::int64_t failures = 0;  ///< in a row: to register, and then to renew the lease
  bool has_lease = false;
  bool reporting = false;
  Time report_due{};
  DeadlineTimer status_timer;
  TokenBucket limit;
  std::set<Uid> unsent;
  DeadlineTimer rate_limit_timer;
  std::map<std::uint64_t, ContainerId> probing;  ///< by ticket
  bool memory_pressure = false;
  Time memory_was_low{};
  DeadlineTimer eviction_timer;
  bool operator==(const Kubelet&) const = default;
};

}  // namespace netsplit::kubernetes
