#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/text/cursor.h"

// What manifests say about workloads and Services, for the mesh and for the simulated cluster. Nothing here validates.
namespace netsplit::k8s {

/// Whether objects of this kind make pods, or are one.
bool is_workload_kind(std::string_view kind);

/// The part of a workload that has the `metadata` and the `spec` of its pods. `At` is Cursor or an extension of it.
template <class At>
At pod_template(const At& workload, std::string_view kind) {
  if (kind == "Pod") return workload;
  return (kind == "CronJob" ? workload["spec"]["jobTemplate"] : workload)["spec"]["template"];
}

struct PodPort {
  std::string name;
  std::int64_t number = 0;
};
struct Container {
  Cursor written;
  bool stays = true;  ///< It runs as long as its pod: it is no init container, or is a sidecar.
  std::vector<PodPort> ports;

  /// The number of a port that a probe or a Service gives by name or by number; 0 if the container has no such name.
  std::int64_t port_number(const Cursor& port) const;
};

Container read_container(const Cursor& written, bool is_init);

struct PodSpec {
  std::string service_account;        ///< Empty for the default.
  std::vector<Container> containers;  ///< Init containers first.
};
PodSpec read_pod_spec(const Cursor& spec);

struct ServiceSpec {
  struct Port {
    std::string name;
    std::int64_t number = 0;
    PodPort target;  ///< A name or a number, by default the Service's own.
  };
  std::map<std::string, std::string, std::less<>> selector;
  std::vector<Port> ports;  ///< One for each entry.
};
ServiceSpec read_service_spec(const Cursor& spec);

/// A Service that a word in a setting may mean. The views point into the arguments of service_mentions.
struct ServiceMention {
  std::string_view name;
  std::string_view space;
  std::string_view port;       ///< Digits, or empty.
  std::string_view path;       ///< Up to a query or a placeholder, or empty.
  bool is_address = false;     ///< It has a scheme, a port or `.svc`.
  bool has_namespace = false;  ///< "db.shop", which may as well be a file's name.
  bool is_whole = false;       ///< It is all of the value, or all that follows `=`.
  bool is_of_pod = false;      ///< "db-0.db"
};
/// Finds "db", "db:5432" and "postgres://user:password@db.shop.svc/orders" in a value that a pod of `space` gets. Users, passwords
/// and paths name no Service, and neither does a bare word among others. The caller knows which of the results exist.
std::vector<ServiceMention> service_mentions(std::string_view value, std::string_view space);

}  // namespace netsplit::k8s
