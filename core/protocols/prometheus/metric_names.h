#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/promql/rules/rule_file.h"
#include "core/protocols/prometheus/messages.h"

// The names that real exporters and libraries give to what a run measures. metrics.md has the sources.
namespace netsplit::prometheus {

/// A program that exposes metrics. Lists are separated by spaces.
struct KnownExporter {
  std::string_view name;
  std::string_view prefixes;         ///< Of its metrics. The first row with a prefix that fits counts.
  std::string_view job = {};         ///< Its job here; empty if it is no target of its own, or is not modelled.
  std::string_view other_jobs = {};  ///< What else that job is usually called.
  std::string_view port = {};
  std::string_view up = {};            ///< It outlives what it watches, and then reports this metric as 0.
  std::string_view metrics_path = {};  ///< The label by which kube-prometheus tells a kubelet's endpoints apart.
};
inline constexpr std::string_view kBlackboxJob = "blackbox";
inline constexpr std::string_view kIngressJob = "ingress-nginx";
inline constexpr std::string_view kDnsJob = "coredns";

/// Whether the labels `namespace` and `pod` are those of one of the cluster's name servers.
bool is_name_server(const promql::Labels& pod);

std::span<const KnownExporter> known_exporters();
/// Both return null if there is none.
const KnownExporter* exporter_with_metric(std::string_view metric);
const KnownExporter* exporter_with_job(std::string_view job);

/// What a metric does while nothing happens.
enum class Trend : std::uint8_t {
  level,
  counter,   ///< It has grown from 0 since its process started.
  position,  ///< It grows, and rules subtract one from another, as with offsets.
  moment,    ///< It is the time at which something began.
};
Trend trend_of(std::string_view metric);

/// The names that a set of rules uses. It is empty for a server that does not follow its rules.
class WantedNames {
 public:
  WantedNames() = default;
  /// `provided`: the metrics that other options give already.
  WantedNames(const promql::rules::RuleFile& rules, std::span<const std::string> provided);

  bool empty() const { return metrics_.empty(); }
  const std::set<std::string, std::less<>>& metrics() const { return metrics_; }
  bool has(std::string_view metric) const { return metrics_.contains(metric); }
  /// Whether they read a metric of the exporter with this job, or name that job.
  bool reads(std::string_view job) const;
  /// What they call an exporter's job.
  std::string name_of_job(std::string_view job) const;
  /// Adds the samples of one scrape under the other names that are wanted.
  void translate(std::vector<Sample>& samples, std::string_view job) const;

 private:
  using Names = std::set<std::string, std::less<>>;
  promql::Labels with_labels(const promql::Labels& labels, std::string_view list, const promql::Labels& source) const;

  Names metrics_;
  Names labels_;
  Names jobs_;
  std::map<std::string_view, Names> jobs_of_exporter_;  ///< By KnownExporter::job, for each that is read.
};

}  // namespace netsplit::prometheus
