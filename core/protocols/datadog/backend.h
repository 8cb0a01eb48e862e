#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/base/options.h"
#include "core/base/shared.h"
#include "core/protocols/catalog.h"
#include "core/protocols/datadog/evaluation.h"

// Datadog's own side: the intake, the store of series, and threshold monitors, which page by themselves.
// Simplified: one node, no retention, and no warning or recovery thresholds.
namespace netsplit::datadog {

inline constexpr Label kMonitorPaged{"paged"};
inline constexpr Duration kEvaluationInterval = 1min;

struct MonitorConfig {
  std::string name;
  std::string query;
  bool notify_no_data = false;
  std::int64_t no_data_timeframe = 0;  ///< Minutes.
  bool require_full_window = false;
  std::int64_t evaluation_delay = 0;  ///< Seconds.
  void options(Options& o);
  bool operator==(const MonitorConfig&) const = default;
};

enum class BackendMutation : std::uint8_t { none, add_resent_points };

struct BackendConfig {
  std::vector<MonitorConfig> monitors;
  std::vector<ScenarioPanel> panels;
  BackendMutation mutation = BackendMutation::none;
  void options(Options& o);
  bool operator==(const BackendConfig&) const = default;
};

struct GroupStatus {
  bool alert = false;    ///< The last value that could be computed was beyond the threshold.
  bool no_data = false;  ///< No point for `no_data_timeframe`.
  bool is_triggered(const MonitorConfig& monitor) const { return alert || (no_data && monitor.notify_no_data); }
  bool operator==(const GroupStatus&) const = default;
};

struct Backend {
  using Config = BackendConfig;
  struct Disk {
    static constexpr std::string_view kName = "stored series";
    Shared<SeriesStore> store;
    std::map<std::pair<std::uint32_t, Tags>, GroupStatus> groups;  ///< By the monitor's index, and the tags of `by`.
    std::uint64_t pages = 0;
    void describe(Describer& d) const { d.number("series", as_number(store->series.size())); }
    bool operator==(const Disk&) const = default;
  };
  struct PendingAccept {
    NodeId agent = kNobody;
    std::uint64_t payload = 0;
    bool operator==(const PendingAccept&) const = default;
  };

  Config config;
  Disk disk;
  std::map<std::uint32_t, PendingAccept> accepts;  ///< By the number of the sync that they wait for.
  std::uint32_t syncs = 0;

  void start(Outbox& out);
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  /// How many groups of all monitors are in a state that notifies.
  std::int64_t triggered() const;
  static std::optional<ConfigProblem> problem(std::span<const Role> roles, NodeId node);
  bool operator==(const Backend&) const = default;

 private:
  void store_payload(NodeId agent, const Payload& payload, Outbox& out);
  /// True if the status of a group has changed.
  bool evaluate_monitor(std::uint32_t index, Outbox& out);
  void notify(const MonitorConfig& monitor, const Tags& group, GroupStatus before, GroupStatus now, Outbox& out);
};

/// Family::metrics_store.
extern const MetricsStore kMetricsStore;

}  // namespace netsplit::datadog
