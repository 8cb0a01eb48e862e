#pragma once
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "core/promql/dashboards/dashboard.h"

namespace netsplit::promql::dashboards {

inline constexpr std::size_t kMaxCurves = 50;  ///< A heat map with more buckets joins neighbours.
inline constexpr std::size_t kMaxRows = 200;
inline constexpr std::size_t kMaxRepeats = 50;

/// What a panel draws. Which fields count depends on its kind.
struct PanelData {
  struct Curve {
    std::string name;
    std::vector<double> values;  ///< At `first`, `first + step` and so on. NaN is a gap.
    double reduced = 0;          ///< By the panel's reducer; NaN if there is no value.
  };
  Millis first = 0;
  Millis step = 0;
  /// Of a heat map: a row for each bucket, from the lowest up, with the bucket's own count and its upper bound as the name.
  std::vector<Curve> curves;
  std::vector<std::string> columns;  ///< Of a table.
  std::vector<std::vector<std::string>> rows;
  std::size_t left_out = 0;          ///< Further curves or rows.
  std::vector<std::string> errors;   ///< A line for each query that failed.
  std::vector<std::string> missing;  ///< Metrics that its queries name and the storage lacks.
  std::int64_t samples = 0;          ///< What its queries spent.
};

enum class Asked : std::uint8_t { measured, truth };

/// Runs a panel's queries, which share one budget of samples. `Asked::truth` prefers Target::true_query.
PanelData evaluate_panel(const Panel& panel, std::span<const Variable> variables, const Storage& storage,
                         const Window& window, const QueryOptions& options, Asked asked = Asked::measured);
/// The metrics that the queries of these panels name, true ones too; sorted. Empty if one of them can select any metric.
std::vector<std::string> metrics_of(std::span<const Panel> panels, std::span<const Variable> variables);

}  // namespace netsplit::promql::dashboards
