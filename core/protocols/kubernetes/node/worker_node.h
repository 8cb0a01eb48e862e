#pragma once
#include "core/protocols/kubernetes/client/client.h"
#include "core/protocols/kubernetes/network/pod_messages.h"
#include "core/protocols/kubernetes/node/applications.h"
#include "core/protocols/kubernetes/node/kubelet.h"
#include "core/protocols/kubernetes/objects/cluster_objects.h"
#include "core/protocols/kubernetes/objects/events.h"

// A machine with its containers, and the kubelet that makes them match the pods that are bound to it (pkg/kubelet).
// Simplified: sandboxes and containers are created instantly, and the kubelet learns at once that a process has ended. Memory is
// the only reason to evict, and the system itself uses none. A critical pod that doesn't fit is rejected like any other.
namespace netsplit::kubernetes {

/// An operator's request: the kubelet's process ends, and starts again after a while. The containers keep running.
struct RestartKubelet {
  static constexpr std::string_view kName = "kubernetes.restart_kubelet";
  Duration lasts = 5s;
  void options(Options& o);
  void describe(Describer& d) const { d.duration("for", lasts); }
  bool operator==(const RestartKubelet&) const = default;
};

struct FailPod {
  static constexpr std::string_view kName = "kubernetes.fail_pod";
  std::string workload;
  Duration lasts = 1min;
  void options(Options& o);
  void describe(Describer& d) const {
    d.text("workload", workload);
    d.duration("for", lasts);
  }
  bool operator==(const FailPod&) const = default;
};

struct WorkerNode {
  struct Config {
    Machine machine;
    NetworkConfig network;
    void options(Options& o);
    bool operator==(const Config&) const = default;
  };
  struct Disk {
    static constexpr std::string_view kName = "kubernetes.node";
    std::map<std::string, std::int64_t> images;  ///< Pulled images, with their sizes in bytes.
    void describe(Describer& d) const { d.number("images", as_number(images.size())); }
    bool operator==(const Disk&) const = default;
  };
  struct Counts {
    std::int64_t restarts = 0;
    std::int64_t out_of_memory = 0;
    std::int64_t killed = 0;
    std::int64_t evicted = 0;
    std::int64_t rejected = 0;
    std::int64_t failed_probes = 0;
    Duration ended_cpu{};  ///< Used by all processes that have ended.
    bool operator==(const Counts&) const = default;
  };

  Config config;
  Disk disk;
  bool booted = false;
  Client client;  ///< The kubelet's API client.
  Kubelet kubelet;
  Time kubelet_returns = kForever;
  Applications applications;
  std::map<Uid, PodWorker> pods;
  std::set<Uid> active;               ///< Pods that were admitted and are not done.
  std::map<std::string, Time> pulls;  ///< When each image pull ends.
  std::uint64_t last_ticket = 0;
  std::uint64_t running_pods_version = 0;  ///< Grows whenever `running_pods` changes, even across a crash.
  Counts counts;
  Events events;

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  /// The pods with a container whose process exists. For a node that is down, those that ran at the crash.
  std::vector<Ref> running_pods() const;
  PodUsage usage(Time elapsed) const;
  /// A claim of the pod that is not attached to this node yet, or null.
  const VolumeClaim* awaited_claim(const Object& pod) const;
  bool operator==(const WorkerNode&) const = default;

 private:
  // worker_node.cpp
  void start_kubelet(Outbox& out);
  void stop_kubelet(Duration lasts, Outbox& out);
  void settle(Outbox& out);
  void on_load_changed(ContainerId id, Outbox& out);
  void record(const Key& about, bool warning, const char* reason, std::string message, const Outbox& out);
  // kubelet_node.cpp
  Key node_key() const { return {Kind::node, {}, config.machine.name}; }
  Object initial_node(const Outbox& out) const;
  NodeStatus own_status(const Outbox& out) const;
  void heartbeat(Outbox& out);
  void on_registering(const Client::Answer& answer, Outbox& out);
  void on_node_answer(const Client::Answer& answer, Outbox& out);
  void see_node(const Ref& node, Outbox& out);
  void check_node_status(Outbox& out);
  void report_node_status(Outbox& out);
  // kubelet_pods.cpp
  void take_changes(Outbox& out);
  void add_pod(const Ref& pod, Outbox& out);
  void admit_pod(PodWorker& w, Outbox& out);
  void sync_pod(Uid uid, Outbox& out);
  void manage_pod(PodWorker& w, PodWorker::Wake& wake, Outbox& out);
  // kubelet_status.cpp
  void update_status(PodWorker& w, bool ending, const Outbox& out);
  void plan_write(PodWorker& w, PodWorker::Wake& wake, Outbox& out);
  void send_writes(Outbox& out);
  void on_pod_answer(const Client::Answer& answer, Outbox& out);
  // kubelet_containers.cpp
  const Image& image_of(const ContainerRun& c) const;
  void start_containers(PodWorker& w, PodWorker::Wake& wake, Outbox& out);
  void back_off(PodWorker& w, std::size_t i, Outbox& out);
  bool pull_image(PodWorker& w, std::size_t i, Outbox& out);
  void begin_process(PodWorker& w, std::size_t i, Outbox& out);
  void run_process(PodWorker& w, std::size_t i, Outbox& out);
  void end_process(PodWorker& w, std::size_t i, const char* reason, Outbox& out);
  void stop_container(PodWorker& w, std::size_t i, Duration grace, const std::string& why, Outbox& out);
  void send_signals(PodWorker& w, Outbox& out);
  // kubelet_probes.cpp
  void begin_probes(PodWorker& w, std::size_t i, const Outbox& out);
  void run_probes(PodWorker& w, std::size_t i, Outbox& out);
  void plan_probes(PodWorker& w, std::size_t i, PodWorker::Wake& wake);
  bool is_starved(const PodWorker& w, std::size_t i, const Prober& p) const;
  bool has_to_wake_a_prober(const PodWorker& w, std::size_t i) const;
  void on_probe_result(const Applications::ProbeResult& probed, Outbox& out);
  void count_probe(PodWorker& w, std::size_t i, Prober& p, std::optional<ProbeFailure::Result> failure, Outbox& out);
  // kubelet_resources.cpp
  std::int64_t memory_of(const PodWorker& w, std::size_t i, Time at) const;
  std::int64_t memory_of(const PodWorker& w, Time at) const;
  Time out_of_memory_at(const PodWorker& w, std::size_t i) const;
  std::int64_t most_cpu_of(const PodWorker& w, std::size_t i) const;
  std::int64_t idle_cpu_of(const PodWorker& w, std::size_t i) const;
  std::int64_t start_cpu_of(const PodWorker& w, std::size_t i) const;
  Duration cpu_of(const PodWorker& w, std::size_t i, Time at) const;
  void watch_memory(Outbox& out);
  void check_memory(Outbox& out);
  void evict_one(std::int64_t available, Outbox& out);
};

/// The first error in a node's options.
std::optional<ConfigProblem> machine_problem(std::span<const Role> roles, NodeId node);

}  // namespace netsplit::kubernetes
