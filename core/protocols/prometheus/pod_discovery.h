#pragma once
#include <span>
#include <string>
#include <vector>

#include "core/base/time.h"
#include "core/protocols/prometheus/relabeling.h"

namespace netsplit::prometheus {

/// A ScrapeJob as the user's files give it.
struct FoundJob {
  TargetLabels labels;  ///< With `job`.
  Duration interval{};
  std::string workload = {};
  bool through_service = false;
  std::vector<std::string> nodes = {};
  std::string exporter = {};
  std::string problem = {};
  bool is_static = false;
  std::vector<RelabelStep> metric_relabelings = {};
};

/// `usual` if the field is missing. Throws a FileError unless it is from 100 ms to 1 h.
Duration interval_in(const Cursor& field, Duration usual = {});

/// Which workloads Prometheus would scrape, going by their templates. It must not outlive the manifests, and throws FileErrors.
class PodDiscovery {
 public:
  explicit PodDiscovery(std::span<const Cursor> documents);

  bool has_workloads() const { return !workloads_.empty(); }
  /// The ServiceMonitors and PodMonitors.
  std::span<const Cursor> monitors() const { return monitors_; }
  /// The operator's Prometheus object; may be missing.
  const Cursor& server() const { return server_; }
  std::span<const Cursor> config_maps() const { return config_maps_; }
  /// `usual_interval`: for an endpoint that has none.
  void add_monitor(const Cursor& monitor, Duration usual_interval, std::vector<FoundJob>& jobs) const;
  /// For a monitor that finds no target. The job has a name only if no missing file could be the reason.
  FoundJob broken_job(const Cursor& monitor) const;
  /// Pods and Services with `prometheus.io/scrape`, as the community's Helm chart scrapes them.
  void add_annotated(std::vector<FoundJob>& jobs) const;
  /// One of the `kubernetes_sd_configs` of an entry of `scrape_configs`.
  void add_discovered(const Cursor& config, const Cursor& discovery, std::vector<FoundJob>& jobs) const;
  /// The workloads behind a Service's DNS name. With a port, none unless the Service passes it on.
  std::vector<std::string> behind(std::string_view host, std::string_view port = {}) const;

 private:
  /// A port of a workload's pods, by itself or as the endpoint of a Service.
  struct Endpoint {
    Cursor service;  ///< May be missing.
    Cursor pod;      ///< Its metadata.
    FoundJob job;    ///< With the labels that begin with `__meta_kubernetes`.
  };
  void add_object(const Cursor& object);
  void add_endpoints(const Cursor& workload);

  std::vector<Cursor> workloads_;
  std::vector<Cursor> services_;
  std::vector<Cursor> monitors_;
  std::vector<Cursor> config_maps_;
  Cursor server_;
  std::vector<Endpoint> endpoints_;
};

}  // namespace netsplit::prometheus
