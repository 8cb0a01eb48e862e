#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>
#include <cmath>
#include <ctime>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>

#include "core/promql/completion.h"
#include "core/promql/dashboards/panel_data.h"
#include "tests/corpora.h"

namespace netsplit::promql::dashboards::dashboard_test {
namespace {

using Lines = std::vector<std::string>;
constexpr Window kWindow{.from = 61'000, .to = 125'000, .step = 10'000, .sample_interval = 10'000};

/// Also checks that the reduced form reads to the same.
Dashboard read(std::string_view json) {
  const auto parsed = parse_dashboard(json);
  if (const auto* error = std::get_if<rules::FileError>(&parsed)) FAIL(error->message);
  const auto& dashboard = std::get<Dashboard>(parsed);
  const Dashboard again = std::get<Dashboard>(parse_dashboard(reduced_json(dashboard)));
  CHECK(again.not_drawn == dashboard.not_drawn);
  CHECK(again.variables == dashboard.variables);
  CHECK(again.panels == dashboard.panels);
  CHECK(is_dashboard(json));
  return dashboard;
}

/// Each instance serves a request a second, and a quarter of them take at most 0.1 s. None fails.
Storage served(int instances) {
  Storage storage;
  for (Millis second = 0; second <= 130; second += 10)
    for (int i = 0; i < instances; ++i) {
      const Labels labels{{"job", "api"}, {"instance", fmt::format("a.{}", i)}};
      const auto count = static_cast<double>(second);
      storage.append(labels.with(kNameLabel, "http_requests_total"), 1000 * second, count);
      const Labels bucket = labels.with(kNameLabel, "http_request_duration_seconds_bucket");
      storage.append(bucket.with("le", "0.1"), 1000 * second, count / 4);
      storage.append(bucket.with("le", "+Inf"), 1000 * second, count);
    }
  return storage;
}

TEST_CASE("A dashboard is read in order, names what is not drawn, and keeps no secret", "[dashboard]") {
  const Dashboard dashboard = read(R"j({"dashboard": {"panels": [
    {"type": "row", "title": "Later", "gridPos": {"y": 9}, "panels": [{"type": "singlestat", "title": "B", "format": "s",
      "colorValue": true, "thresholds": "1,2", "colors": ["#299c46", "rgba(237, 129, 40, 0.89)", "#d44a3a"],
      "targets": [{"expr": "b{u=\"https://h/?t=SECRET\"}"}]}]},
    {"type": "text", "title": "Notes", "content": "SECRET", "gridPos": {"y": 0}},
    {"type": "timeseries", "title": "A", "gridPos": {"y": 1, "w": 6}, "transformations": [{"id": "merge"}], "targets": [
      {"expr": "a"}, {"expr": "hidden", "hide": true}, {"refId": "C", "expr": "{x=\"y\"}", "datasource": {"type": "loki"}}]}],
    "templating": {"list": [{"name": "token", "type": "constant", "query": "SECRET"}]}}})j");
  REQUIRE(dashboard.panels.size() == 2);
  CHECK(dashboard.panels[0].width == 6);
  CHECK(dashboard.panels[0].targets == std::vector<Target>{{"a"}});
  CHECK(dashboard.panels[0].not_drawn == Lines{"query C of the data source loki", "transformation merge"});
  const Panel& stat = dashboard.panels[1];
  CHECK(stat.row == "Later");
  CHECK(stat.reducer == Panel::Reducer::mean);
  REQUIRE(stat.thresholds.size() == 3);
  CHECK(stat.thresholds[1] == Threshold{1, Threshold::Level::warning});
  CHECK(stat.thresholds[2] == Threshold{2, Threshold::Level::bad});
  CHECK(dashboard.not_drawn ==
        Lines{"panel \"Notes\": the type text is not drawn", "variable token: no panel that is drawn uses it"});
  CHECK(reduced_json(dashboard).find("SECRET") == std::string::npos);
}

TEST_CASE("Legacy rows and schema V2 give the same panel", "[dashboard]") {
  const Dashboard legacy = read(R"j({"rows": [{"title": "R", "showTitle": true, "panels": [
    {"type": "graph", "title": "T", "span": 4, "yaxes": [{"format": "s"}], "targets": [{"expr": "up"}]}]}]})j");
  const Dashboard resource = read(R"j({"kind": "Dashboard", "spec": {"elements": {"p": {"kind": "Panel", "spec": {
    "title": "T", "vizConfig": {"group": "timeseries", "spec": {"fieldConfig": {"defaults": {"unit": "s"}}}},
    "data": {"spec": {"queries": [{"spec": {"query": {"group": "prometheus", "spec": {"expr": "up"}}}}]}}}}},
    "layout": {"spec": {"rows": [{"spec": {"title": "R", "layout": {"spec": {"items": [
      {"spec": {"width": 8, "element": {"name": "p"}}}]}}}}]}}}})j");
  CHECK(legacy.panels.size() == 1);
  CHECK(legacy == resource);
}

TEST_CASE("What is no dashboard is refused", "[dashboard]") {
  const std::string scenario = R"({"nodes": [{"role": "x", "config": {"panels": [], "targets": []}}]})";
  CHECK_FALSE(is_dashboard(scenario));
  CHECK_FALSE(is_dashboard(scenario.substr(0, scenario.size() - 2)));
  CHECK(is_dashboard(R"({"panels": [{"targets": )"));
  for (const std::string& text : {scenario, std::string("[1"), std::string(kMaxDashboardBytes + 1, ' ')})
    CHECK(std::get<rules::FileError>(parse_dashboard(text)).message.find("expected") != std::string::npos);
}

TEST_CASE("Variables get their values from the storage, and are escaped in queries", "[dashboard]") {
  Dashboard dashboard = read(R"j({"panels": [{"type": "stat", "targets": [{"expr": "x{a=~\"$i $none $n\"}"}]}],
    "templating": {"list": [
      {"name": "i", "type": "query", "includeAll": true, "query": "label_values(http_requests_total, instance)"},
      {"name": "none", "type": "query", "query": {"query": "label_values(cluster)"}},
      {"name": "n", "type": "query", "query": "query_result(http_requests_total)", "regex": "/instance=\"a.(\\d)/"}]}})j");
  refresh_variables(dashboard, served(2), kWindow);
  const auto filled = [&](std::string_view text) { return interpolate(text, dashboard.variables, kWindow); };
  CHECK(filled(R"(x{a=~"$i", b="${none}", c="[[n]]"})") == R"x(x{a=~"(a\\.0|a\\.1)", b="", c="0"})x");
  CHECK(filled("$i: ${i:csv} $1") == "All: a.0,a.1 $1");
  CHECK(filled("$__interval $__interval_ms $__rate_interval $__range $__range_s") == "10s 10000 40s 64s 64");
  const Panel repeated{.title = "", .targets = {{R"(sum(http_requests_total{instance=~"$i"}))", "n"}}, .repeat = "i"};
  CHECK(evaluate_panel(repeated, dashboard.variables, served(2), kWindow, {}).curves.at(1).name == "a.1: n");
}

TEST_CASE("A variable without a usable choice takes All, or else the instance of interest", "[dashboard]") {
  Dashboard dashboard = read(R"j({"panels": [{"type": "stat", "targets": [
      {"expr": "x{a=\"$one\", b=~\"$many\", c=\"$exact\", d=\"$saved\"}"}]}], "templating": {"list": [
    {"name": "one", "query": "label_values(instance)", "current": {"value": "elsewhere:9100"}},
    {"name": "many", "query": "label_values(instance)", "multi": true},
    {"name": "exact", "query": "label_values(instance)", "includeAll": true},
    {"name": "saved", "query": "label_values(instance)", "current": {"value": "a.1"}}]}})j");
  refresh_variables(dashboard, served(3), kWindow, Lines{"db", "a.2", "a.0"});
  CHECK(interpolate("$one $many $exact $saved", dashboard.variables, kWindow) == "a.2 All a.2 a.1");
}

TEST_CASE("The default dashboard shows no errors as 0, at multiples of the step", "[dashboard]") {
  const Storage storage = served(2);
  const Dashboard dashboard = default_dashboard(storage.label_values(kNameLabel));
  REQUIRE(dashboard.panels.size() == 3);
  const PanelData errors = evaluate_panel(dashboard.panels[1], {}, storage, kWindow, {});
  CHECK(errors.first == 70'000);
  CHECK(errors.curves.at(0).name == "api");
  CHECK(errors.curves.at(0).values == std::vector<double>(6, 0.0));
  CHECK(evaluate_panel(dashboard.panels[0], {}, storage, kWindow, {}).curves.at(0).reduced == 2);
  CHECK(metrics_of(dashboard.panels, {}) == storage.label_values(kNameLabel));
}

TEST_CASE("A bar gauge of buckets has each one's own count, and one of a selector's names is enough", "[dashboard]") {
  const Dashboard dashboard = read(R"j({"panels": [{"type": "bargauge", "targets": [
    {"expr": "{__name__=~\"seconds_bucket|millis_bucket\"}", "format": "heatmap"}]}]})j");
  Storage storage;
  for (const auto& [bound, count] : {std::pair("+Inf", 7.0), std::pair("10.0", 7.0), std::pair("2.5", 4.0)})
    storage.append({{"__name__", "seconds_bucket"}, {"le", bound}}, 100'000, count);
  const PanelData data = evaluate_panel(dashboard.panels.at(0), {}, storage, kWindow, {});
  CHECK(data.missing.empty());
  Lines bars;
  for (const PanelData::Curve& curve : data.curves) bars.push_back(fmt::format("{} {}", curve.name, curve.reduced));
  CHECK(bars == Lines{"2.5 4", "10 3", "+Inf 0"});
}

TEST_CASE("A panel with a relative time reduces only the end of the window", "[dashboard]") {
  const Dashboard dashboard = read(R"j({"panels": [{"type": "singlestat", "valueName": "avg", "timeFrom": "20s",
    "targets": [{"expr": "http_requests_total"}]}]})j");
  CHECK(dashboard.panels.at(0).not_drawn.empty());
  CHECK(evaluate_panel(dashboard.panels[0], {}, served(1), kWindow, {}).curves.at(0).reduced == 115);
}

TEST_CASE("Panels have limits, and heat maps show each bucket's own count", "[dashboard]") {
  Storage storage = served(210);
  Panel panel{.title = "", .targets = {{"http_requests_total"}, {"absent_total"}}};
  const auto data = [&](const QueryOptions& options = {}) {
    return evaluate_panel(panel, {}, storage, kWindow, options);
  };
  CHECK(data().left_out == 160);
  CHECK(data().missing == Lines{"absent_total"});
  CHECK(data({.max_samples = 100}).errors.at(0).find("budget of 100") != std::string::npos);
  panel.kind = Panel::Kind::table;
  CHECK(data().left_out == 10);
  CHECK(data().rows.at(0) == Lines{"a.0", "api", "120", ""});
  panel.kind = Panel::Kind::heat_map;
  panel.targets = {{"sum by (le) (http_request_duration_seconds_bucket)"}};
  CHECK(data().curves.at(1).name == "+Inf");
  CHECK(data().curves.at(1).reduced == 210 * 90);
  Histogram native;
  native.count = 5;
  native.positive = {{1, 2}, {3, 3}};
  storage.append(Labels{{kNameLabel, "native"}}, 120'000, native);
  panel.targets = {{"native"}};
  std::string rows;
  for (const PanelData::Curve& row : data().curves) rows += fmt::format("{}:{} ", row.name, row.reduced);
  CHECK(rows == "2:2 4:0 8:3 ");
}

TEST_CASE("Values are written in their units", "[dashboard]") {
  CHECK(format_value(0.295, "s") == "295 ms");
  CHECK(format_value(0.125, "percentunit") == "12.5 %");
  CHECK(format_value(1.2 * 0x1p30, "bytes") == "1.2 GiB");
  CHECK(format_value(1500, "reqps") == "1.5 K req/s");
}

TEST_CASE("Completion offers what fits the place", "[dashboard]") {
  const Storage storage = served(2);
  for (const auto& [typed, best] : {std::pair("sum(ra", "rate"), std::pair("rate(requests", "http_requests_total"),
                                    std::pair("http_requests_total{j", "job"), std::pair("sum by (l", "le"),
                                    std::pair("http_requests_total{job=\"", "api"), std::pair("x[5", "5m"),
                                    std::pair("sum(x) b", "by"), std::pair("{instance=~\"a.0|a.1", "a.1")})
    CHECK(complete(typed, std::string_view(typed).size(), storage).items.at(0).text == best);
  CHECK(complete("x # ra", 6, storage).items.empty());
}

TEST_CASE("Public dashboards load, and their queries run", "[dashboard]") {
  const std::string folder = corpus_folder("dashboards");
  const Storage storage = served(1);
  // Panels and queries, without rows, text panels and hidden queries.
  const std::map<std::string, std::pair<std::size_t, std::size_t>> known{{"node-exporter.json", {8, 17}},
                                                                         {"etcd.json", {13, 16}},
                                                                         {"istio-mesh.json", {7, 12}},
                                                                         {"linkerd-top-line.json", {10, 12}},
                                                                         {"otel-span-metrics.json", {7, 8}}};
  for (const auto& entry : std::filesystem::directory_iterator(folder)) {
    if (entry.path().extension() != ".json") continue;
    INFO(entry.path());
    std::stringstream text;
    text << std::ifstream(entry.path()).rdbuf();
    Dashboard dashboard = read(text.str());
    refresh_variables(dashboard, storage, kWindow);
    std::size_t queries = 0;
    for (const Panel& panel : dashboard.panels) {
      queries += panel.targets.size();
      CHECK(evaluate_panel(panel, dashboard.variables, storage, kWindow, {}).errors == Lines{});
    }
    const auto counted = known.find(entry.path().filename().string());
    if (counted != known.end()) CHECK(std::pair(dashboard.panels.size(), queries) == counted->second);
    fmt::print("{}: {} panels, {} queries, {} not drawn, {} of {} bytes\n", entry.path().filename().string(),
               dashboard.panels.size(), queries, dashboard.not_drawn.size(), reduced_json(dashboard).size(),
               text.str().size());
  }
}

TEST_CASE("The time of one panel over 1,000 series", "[.dashboard-time]") {
  const Storage storage = served(1000);
  const Panel panel = default_dashboard(storage.label_values(kNameLabel)).panels.at(0);
  const std::clock_t start = std::clock();
  const PanelData data = evaluate_panel(panel, {}, storage, {.to = 130'000, .sample_interval = 10'000}, {});
  fmt::print("131 steps: {} ms\n", 1e3 * static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC);
  CHECK(std::round(data.curves.at(0).reduced) == 1000);
}

}  // namespace
TEST_CASE("A variable that stands for a secret in a query loses its value, whatever its name", "[promql]") {
  const Dashboard dashboard =
      read(R"({"templating": {"list": [{"name": "account", "type": "textbox", "query": "walnut"},
      {"name": "app", "type": "textbox", "query": "shop"}]},
    "panels": [{"type": "timeseries", "targets": [{"expr": "up{api_key=\"$account\", job=\"$app\"}"}]}]})");
  CHECK(dashboard.variables.at(0).chosen == "redacted");
  CHECK(dashboard.variables.at(1).chosen == "shop");
}

}  // namespace netsplit::promql::dashboards::dashboard_test
