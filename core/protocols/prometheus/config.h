#pragma once
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/contracts/node_problem.h"
#include "core/protocols/parts/monitoring/monitoring.h"
#include "core/protocols/prometheus/metric_names.h"
#include "core/protocols/prometheus/relabeling.h"
#include "core/protocols/prometheus/renaming.h"
#include "core/protocols/prometheus/request_metrics.h"

namespace netsplit::prometheus {

inline constexpr std::string_view kServerRole = "prometheus.server";

inline constexpr std::size_t kLongestRules = 1024 * 1024;
/// In a label of a job's pods, it stands for the name of each.
inline constexpr std::string_view kPodName = "{pod}";

/// An entry of a map of labels.
struct LabelOption {
  std::string name;
  std::string value;
  void options(Options& o);
  bool operator==(const LabelOption&) const = default;
};

/// A field of the user's files that is not applied, and could keep an alert from firing.
struct UnreadSetting {
  std::string owner;
  std::string field;
  void options(Options& o);
  bool operator==(const UnreadSetting&) const = default;
};

/// One entry of `scrape_configs`, a ServiceMonitor or a PodMonitor, for one workload or group of nodes.
struct ScrapeJob {
  std::string name;
  Duration interval{};
  std::vector<NodeId> nodes;
  std::string exporter;
  std::string workload;
  bool through_service = false;
  bool is_static = false;
  std::string labels;
  std::vector<LabelOption> label_list;
  std::vector<RelabelStep> metric_relabelings;
  std::string problem;
  void options(Options& o);
  bool operator==(const ScrapeJob&) const = default;
};

/// A request that the blackbox exporter sends.
struct BlackboxProbe {
  std::vector<NodeId> nodes;
  std::string path;
  std::string headers;
  void options(Options& o);
  bool operator==(const BlackboxProbe&) const = default;
};

struct Target {
  enum class Kind : std::uint8_t {
    direct,
    exporter,  ///< One that outlives the node that it watches.
    probe,     ///< The blackbox exporter sends the node a request.
    pods,      ///< All that a workload has at the moment. `node` is the server itself.
  };
  NodeId node = kNobody;
  Endpoints endpoints = 0;
  std::string job;
  std::string instance;
  bool comes_later = false;  ///< Its machine is not there at the start.
  Kind kind = Kind::direct;
  Duration interval{};        ///< 0: the server's.
  std::string exporter = {};  ///< The job that it has before any renaming; empty for a node's own process.
  std::string workload = {};  ///< As in ScrapeJob.
  bool through_service = false;
  bool hides_requests = false;  ///< Those that pass through it are not an application's own.
  Renaming::Pairs labels = {};
  service::RequestHead head = {};  ///< Of a probe.
  bool is_static = false;          ///< As in ScrapeJob.
  Relabeler metric_relabeler = {};
  bool operator==(const Target&) const = default;
};

/// What follows from options. It is immutable, so threads may share it, and no part of the state's hash.
struct Setup {
  std::vector<Target> targets;
  LibrarySettings library;
  promql::rules::RuleFile rules;
  Renaming renaming;
  std::vector<promql::Query> panel_queries;  ///< By panel.
  std::vector<NodeId> instrumented;
  WantedNames wanted;
  Renaming::Pairs external_labels;
  std::vector<std::string> jobs_elsewhere;  ///< As in StoreView.
  std::vector<StoreView::BrokenJob> broken_jobs;

  /// The samples of a scrape, under the names that the rules want, without those that its job drops.
  std::vector<Sample> translated(std::vector<Sample> samples, const Target& target) const;
  /// A series of a target as it is stored: with `job` and `instance`, unless it has its own, and renamed.
  promql::Labels stored_labels(const promql::Labels& exposed, const Target& target) const;
};

struct SharedSetup {
  std::shared_ptr<const Setup> pointer = std::make_shared<const Setup>();
  const Setup* operator->() const { return pointer.get(); }
  void hash_into(Hasher&) const {}
  bool operator==(const SharedSetup&) const { return true; }
};

struct ServerConfig {
  enum class Mutation : std::uint8_t { none, ignore_for, no_stale_markers };
  enum class Discovers : std::uint8_t { all, nodes, cluster, nothing };
  std::vector<NodeId> targets;
  std::vector<ScrapeJob> jobs;
  Discovers discovers = Discovers::all;
  bool follows_rules = false;
  std::vector<BlackboxProbe> probes;
  Time steady_from{};
  Time steady_until{};
  Duration for_outage_tolerance{};
  std::string external_labels;
  std::vector<LabelOption> external_label_list;
  std::vector<UnreadSetting> unread_settings;
  Duration scrape_interval = 1min;
  Duration scrape_timeout = 10s;
  Duration evaluation_interval = 1min;
  std::int64_t scrape_phase = -1;
  std::int64_t evaluation_phase = -1;
  std::int64_t sample_limit = 0;
  std::int64_t memory = 512;  ///< MiB
  std::string rules;
  std::vector<NodeId> alertmanagers;
  std::string rename_jobs;
  std::string rename_metrics;
  std::string rename_labels;
  std::string add_labels;
  LibrarySettings::Conventions conventions = LibrarySettings::Conventions::opentelemetry;
  std::string buckets;
  bool native_histograms = false;
  std::int64_t user_labels = 0;
  std::vector<ScenarioPanel> panels;
  std::string dashboard;
  Mutation mutation = Mutation::none;
  SharedSetup setup;
  Duration interval_of(const Target& target) const {
    return target.interval > Duration{} ? target.interval : scrape_interval;
  }
  void options(Options& o);
  bool operator==(const ServerConfig&) const = default;
};

/// Splits a text at commas and white space.
std::vector<std::string_view> list_items(std::string_view text);

/// Family::complete_roles: finds each server's targets, and reads its rules.
std::optional<NodeProblem> complete_servers(std::span<Role> roles, std::span<const HostSpec> hosts);

}  // namespace netsplit::prometheus
