#pragma once
#include <catch2/catch_test_macros.hpp>
#include <cmath>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/protocols/parts/monitoring/monitoring.h"
#include "core/scenario/scenario.h"

namespace netsplit::prometheus {

/// A run to its end, with what its first store has measured and what was true.
class MonitoredRun {
 public:
  explicit MonitoredRun(const std::string& text) : MonitoredRun(load_scenario(text, "monitored")) {}
  explicit MonitoredRun(const Expected<Scenario>& loaded)
      : world(checked(loaded).spec), store_(metrics_stores(world).at(0)), truth_(store_, checked(loaded).until, {}) {
    while (truth_.next_sample() <= checked(loaded).until) {
      world.run_until(truth_.next_sample());
      truth_.sample(world);
    }
  }

  /// The one value of a query; NaN if there is none.
  double seen(std::string_view query, Time at) const {
    return value(*view_of_store(world, store_).storage, query, at, {});
  }
  double truth(std::string_view query, Time at) const {
    return value(truth_.storage(), query, at, TrueMetrics::query_options());
  }
  /// When such an event first happened; kForever if it did not.
  Time first(AlertEvent::Kind kind) const {
    for (const AlertEvent& event : alert_events(world))
      if (event.kind == kind) return event.at;
    return kForever;
  }

  World world;

 private:
  static const Scenario& checked(const Expected<Scenario>& loaded) {
    if (const auto* error = std::get_if<InputError>(&loaded)) FAIL(error->line());
    return std::get<Scenario>(loaded);
  }
  static double value(const promql::Storage& storage, std::string_view query, Time at,
                      const promql::QueryOptions& options) {
    const auto answer =
        promql::instant_query(storage, std::get<promql::Query>(promql::parse_query(query)), at / 1ms, options);
    const std::vector<promql::Series>& series = std::get<promql::QueryResult>(answer).series;
    REQUIRE(series.size() <= 1);
    return series.empty() ? std::nan("") : series[0].points[0].value.number;
  }
  NodeId store_;
  TrueMetrics truth_;
};

}  // namespace netsplit::prometheus
