#include "core/formats/openmetrics.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <tuple>
#include <vector>

#include "core/promql/format.h"

namespace netsplit {
namespace {

/// OpenMetrics escapes only these three characters.
std::string openmetrics_string(std::string_view text) {
  std::string quoted = "\"";
  for (const char c : text) {
    if (c == '\\' || c == '"' || c == '\n') quoted += '\\';
    quoted += c == '\n' ? 'n' : c;
  }
  return quoted + '"';
}

/// A name with other characters than the usual ones is quoted, as in PromQL.
std::string openmetrics_name(std::string_view name, bool colons) {
  return promql::is_plain_name(name, colons) ? std::string(name) : openmetrics_string(name);
}

std::string openmetrics_series(const promql::Labels& labels) {
  const bool plain = promql::is_plain_name(labels.name(), true);
  std::string pairs = plain ? "" : openmetrics_string(labels.name());
  for (const promql::LabelPair& pair : labels)
    if (pair.name != promql::kNameLabel)
      pairs += fmt::format("{}{}={}", pairs.empty() ? "" : ",", openmetrics_name(pair.name, false),
                           openmetrics_string(pair.value));
  return std::string(plain ? labels.name() : "") + (pairs.empty() ? "" : '{' + pairs + '}');
}

struct MetricFamily {
  std::string_view type;
  /// A histogram's buckets, count and sum are one metric, whose samples for one moment must stand together.
  std::map<promql::Labels, std::vector<promql::SeriesId>> metrics;
};

/// The storage keeps no types, so names tell them.
std::map<std::string, MetricFamily> metric_families(const promql::Storage& storage) {
  const std::vector<std::string> names = storage.label_values(promql::kNameLabel);
  const auto exists = [&](const std::string& name) { return std::binary_search(names.begin(), names.end(), name); };
  std::map<std::string, MetricFamily> families;
  for (promql::SeriesId id = 0; id < storage.series_count(); ++id) {
    const promql::Labels& labels = storage.labels(id);
    const std::string name(labels.name());
    const std::string stem = name.substr(0, name.rfind('_'));
    const std::string_view suffix = std::string_view(name).substr(stem.size());
    const bool histogram = (suffix == "_bucket" || suffix == "_count" || suffix == "_sum") && !exists(stem) &&
                           exists(stem + "_bucket") && !exists(stem + "_total");
    const bool counter = suffix == "_total" && !stem.empty() && !exists(stem);
    MetricFamily& family = families[histogram || counter ? stem : name];
    family.type = histogram ? "histogram" : counter ? "counter" : "unknown";
    family.metrics[histogram ? labels.without_name().with("le", "") : labels].push_back(id);
  }
  return families;
}

/// The lines of one metric, by time.
std::string metric_lines(const promql::Storage& storage, std::vector<promql::SeriesId> series, Stretch stretch,
                         OpenMetricsCounts& counts) {
  const auto place = [&](promql::SeriesId id) {
    const double bound = promql::parse_float(storage.labels(id).get("le")).value_or(0);
    return std::tuple(storage.labels(id).name(), bound == bound ? bound : 0, id);
  };
  std::sort(series.begin(), series.end(), [&](auto a, auto b) { return place(a) < place(b); });
  std::map<promql::Millis, std::string> moments;
  for (const promql::SeriesId id : series) {
    const std::string name = openmetrics_series(storage.labels(id));
    for (const promql::Point& point : storage.points(id)) {
      if (point.time < stretch.from / 1ms && stretch.from > Time{}) continue;
      if (point.time > stretch.to / 1ms) break;
      ++(point.value.is_float()  ? counts.samples
         : point.value.present() ? counts.native_histograms
                                 : counts.staleness_markers);
      if (!point.value.is_float()) continue;
      // Readers multiply by 1,000 and cut off the rest. The further tenth keeps 1.001 from becoming 1,000 ms.
      const double seconds = static_cast<double>(point.time) / 1000;
      const bool exact = static_cast<promql::Millis>(seconds * 1000) == point.time;
      moments[point.time] += fmt::format("{} {} {:.3f}{}\n", name, promql::format_general(point.value.number, 21),
                                         seconds, exact ? "" : "1");
    }
  }
  std::string lines;
  for (const auto& moment : moments) lines += moment.second;
  return lines;
}

}  // namespace

OpenMetricsCounts write_openmetrics(const promql::Storage& storage, Stretch stretch, const TextOutput& out) {
  OpenMetricsCounts counts;
  for (const auto& [name, family] : metric_families(storage)) {
    const std::size_t before = counts.samples;
    for (const auto& metric : family.metrics) {
      const bool first = counts.samples == before;
      const std::string lines = metric_lines(storage, metric.second, stretch, counts);
      if (lines.empty()) continue;
      if (first) out(fmt::format("# TYPE {} {}\n", openmetrics_name(name, true), family.type));
      out(lines);
    }
  }
  if (counts.samples > 0) out("# EOF\n");
  return counts;
}

}  // namespace netsplit
