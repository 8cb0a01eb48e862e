#pragma once
#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>
#include <string>
#include <vector>

#include "core/protocols/kubernetes/etcd/etcd.h"
#include "core/protocols/kubernetes/kubectl/kubectl.h"
#include "core/protocols/kubernetes/objects/workloads.h"
#include "core/scenario/scenario.h"
#include "core/sim/world.h"

namespace netsplit::kubernetes::lab {

/// A cluster as a test sees it: "etcd", "api" and "kubectl", and the nodes that it is given.
struct Cluster {
  struct Setup {
    std::string nodes;    ///< further entries, as JSON
    std::string kubectl;  ///< fields of its config
    std::string api;
    std::string faults;
    std::string rest = R"("network": {"default": {"latency": "1ms"}})";
    std::uint64_t seed = 1;
  };
  World world;
  std::uint64_t last_id = 0;

  explicit Cluster(const Setup& setup);
  Cluster& run_until(Time until) {
    world.run_until(until);
    return *this;
  }
  Cluster& run_for(Duration d) { return run_until(world.now() + d); }
  template <class R>
  const R& role(std::string_view name) const {
    return *world.role(world.find(name)).as<R>();
  }
  /// What etcd has.
  const Cache& store() const { return role<Etcd>("etcd").store; }
  Ref find(Kind kind, const std::string& name, const std::string& space = "default") const {
    return store().find({kind, names_of(kind).namespaced ? space : "", name});
  }
  std::vector<Ref> all(Kind kind) const;
  /// Hands a request to the API server, and runs for 20 ms. The answer is not seen.
  void send(Request request);
  void type(const CommandLine& command);
  /// kubectl's lines, each with a newline.
  std::string terminal() const;
};

inline constexpr std::string_view kControllers = R"({"name": "cm", "role": "kubernetes.controller_manager"})";
/// Controllers "cm", a scheduler "sched", and nodes "n1" to "nN" with these fields in their config.
std::string usual_nodes(int count, const std::string& config = {});
/// `"manifests": "..."`, for Setup::kubectl.
std::string manifests(std::string_view yaml);

/// With one container "app".
PodSpec pod_with(const std::string& image, Resources requests = {});
Object pod(const std::string& name, const PodSpec& spec, Labels labels = {});
/// Its pods have the label app=NAME.
Object workload(Kind kind, const std::string& name, std::int64_t replicas, const PodSpec& spec);

}  // namespace netsplit::kubernetes::lab
