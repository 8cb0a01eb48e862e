#include <fmt/format.h>

#include <catch2/catch_approx.hpp>

#include "core/protocols/prometheus/latency_histogram.h"
#include "tests/protocols/prometheus/monitored_run.h"

// Numbers from Prometheus' documentation and tests, the SRE workbook, HdrHistogram's tests and wrk2's README.
namespace netsplit::prometheus::published_numbers_test {
namespace {

using Catch::Approx;
using promql::Labels;
using promql::Storage;

/// NaN if the result is empty.
double ask(const Storage& storage, const std::string& query, Time at) {
  const auto answer = promql::instant_query(storage, std::get<promql::Query>(promql::parse_query(query)), at / 1ms);
  const auto& series = std::get<promql::QueryResult>(answer).series;
  return series.empty() ? std::nan("") : series.at(0).points.at(0).value.number;
}

Storage series_of(Duration interval, const std::vector<double>& values) {
  Storage storage;
  for (std::size_t i = 0; i < values.size(); ++i)
    storage.append(Labels{{"__name__", "x"}}, interval * as_number(i) / 1ms, values[i]);
  return storage;
}

double native_quantile(const LatencyHistogram& histogram, double quantile) {
  Storage storage;
  storage.append(Labels{{"__name__", "x"}}, 0, histogram.native(promql::Histogram::kMaxSchema));
  return ask(storage, fmt::format("histogram_quantile({}, x)", quantile), {});
}

struct BurnAlert {
  Duration long_window;
  Duration short_window;  ///< The same as the long one for an alert with a single window.
  double burn_rate;
};

/// When an alert on an SLO of 99.9 % fires after errors begin, and when it resolves after they end, in steps of 1/3600 of its window.
std::pair<double, double> seconds_to_fire_and_reset(const BurnAlert& alert, double error_share) {
  const Duration step = alert.long_window / 3600;
  const Time begins = alert.long_window;
  const Time ends = 2 * alert.long_window;
  std::vector<double> errors;
  for (Time at{}; at <= 3 * alert.long_window; at += step)
    errors.push_back(error_share * seconds_of(std::clamp(at, begins, ends) - begins));
  const Storage storage = series_of(step, errors);
  const std::string query = fmt::format("rate(x[{0}s]) > {2} * 0.001 and rate(x[{1}s]) > {2} * 0.001",
                                        alert.long_window / 1s, alert.short_window / 1s, alert.burn_rate);
  const auto first_change = [&](Time from, bool fires) {
    Time low = from;
    Time high = from + alert.long_window;
    while (high - low > step) {
      const Time middle = low + (high - low) / step / 2 * step;
      (std::isnan(ask(storage, query, middle)) == fires ? low : high) = middle;
    }
    return seconds_of(high - from);
  };
  return {first_change(begins, true), first_change(ends, false)};
}

std::string constant_latency(std::string_view time) {
  return fmt::format(
      R"({{"version": 1, "until": "60s", "nodes": [{{"name": "users", "role": "service.client", "config": {{"gaps": "1s"}}}},
      {{"name": "api", "role": "service", "config": {{"steps": [{{"time": "{}"}}]}}}}, {{"name": "prometheus", "role": "prometheus.server",
      "config": {{"scrape_interval": "5s", "buckets": "0.1 0.2 0.3 0.45", "native_histograms": true}}}}]}})",
      time);
}

/// 2,000 requests a second for 30 s, and a freeze of 1.4 s.
double p99_with_freeze(std::string_view load) {
  const MonitoredRun run(
      fmt::format(R"({{"version": 1, "until": "30s", "network": {{"default": {{"latency": "1ms"}}}}, "nodes": [
      {{"name": "users", "role": "service.client", "config": {{"timeout": "5s", {}}}}}, {{"name": "api", "role": "service"}},
      {{"name": "prometheus", "role": "prometheus.server", "config": {{"targets": "users"}}}}],
      "faults": [{{"at": "10s", "do": "pause", "node": "api", "for": "1400ms"}}]}})",
                  load));
  return run.truth("histogram_quantile(0.99, sum(http_client_request_duration_seconds_bucket))", 30s);
}

}  // namespace

TEST_CASE("burn rate alerts fire and reset as the SRE workbook says", "[prometheus][published]") {
  struct Row {
    BurnAlert alert;
    double detects_all, detects_tenth, resets, resets_alone;
  };
  for (const Row& row : {Row{{1h, 5min, 14.4}, 51.8, 8.64 * 60, 4.93 * 60, 59.1 * 60},
                         Row{{6h, 30min, 6}, 2.16 * 60, 21.6 * 60, 29.8 * 60, 5.96 * 3600},
                         Row{{72h, 6h, 1}, 4.32 * 60, 43.2 * 60, 5.99 * 3600, 71.9 * 3600}}) {
    const double margin = seconds_of(row.alert.long_window) / 1000;
    CHECK(seconds_to_fire_and_reset(row.alert, 1).first == Approx(row.detects_all).margin(margin / 3));
    CHECK(seconds_to_fire_and_reset(row.alert, 0.1).first == Approx(row.detects_tenth).margin(margin / 3));
    CHECK(seconds_to_fire_and_reset(row.alert, 1).second == Approx(row.resets).margin(margin));
    CHECK(seconds_to_fire_and_reset({row.alert.long_window, row.alert.long_window, row.alert.burn_rate}, 1).second ==
          Approx(row.resets_alone).margin(margin));
  }
  const auto [fires, resets] = seconds_to_fire_and_reset({1h, 1h, 36}, 1);
  CHECK(fires == 130);
  CHECK(resets == Approx(58 * 60).margin(30));
}

TEST_CASE("a p95 is estimated as Prometheus' guide to histograms says", "[prometheus][published]") {
  const std::string classic =
      "histogram_quantile(0.95, sum by (le) (rate(http_server_request_duration_seconds_bucket[30s])))";
  const std::string native = "histogram_quantile(0.95, sum(rate(http_server_request_duration_seconds[30s])))";
  const MonitoredRun fast(constant_latency("220ms"));
  CHECK(fast.seen(classic, 60s) == Approx(0.295));
  CHECK(fast.seen(native, 60s) == Approx(0.228).margin(0.0005));
  CHECK(fast.truth(classic, 60s) == Approx(0.220).margin(0.001));
  const MonitoredRun slow(constant_latency("320ms"));
  CHECK(slow.seen(classic, 60s) == Approx(0.4425));
  CHECK(slow.seen(native, 60s) == Approx(0.323).margin(0.0005));
  CHECK(slow.truth(classic, 60s) == Approx(0.320).margin(0.001));
}

TEST_CASE("an error of 0.01 in the rank moves a p95 of 300 ms by 30 ms", "[prometheus][published]") {
  LatencyHistogram histogram;
  for (int i = 0; i < 10'000; ++i) histogram.add(i < 9000 ? 150ms : us(150'000 + (i - 9000) * 300), {});
  CHECK(native_quantile(histogram, 0.94) == Approx(0.270).margin(0.001));
  CHECK(native_quantile(histogram, 0.95) == Approx(0.300).margin(0.001));
  CHECK(native_quantile(histogram, 0.96) == Approx(0.330).margin(0.001));
}

TEST_CASE("coordinated omission hides a freeze, as in HdrHistogram's tests", "[prometheus][published]") {
  LatencyHistogram histogram;
  for (int i = 0; i < 10'000; ++i) histogram.add(1ms, {});
  histogram.add(100s, {});
  CHECK(histogram.sum_seconds() / 10'001 == Approx(0.010999).epsilon(0.001));
  CHECK(native_quantile(histogram, 0.9999) == Approx(0.001).epsilon(0.003));
  // The requests that would have been sent during the freeze.
  for (Duration missed = 100s - 10ms; missed > Duration::zero(); missed -= 10ms) histogram.add(missed, {});
  CHECK(histogram.count == 20'000);
  CHECK(histogram.sum_seconds() / 20'000 == Approx(25.0005).epsilon(0.001));
  // Exactly half took 1 ms. PromQL gives the next value for that rank, and HdrHistogram this one.
  CHECK(native_quantile(histogram, 0.4999) == Approx(0.001).epsilon(0.05));  // A whole bucket is 4.4 % wide here.
  CHECK(native_quantile(histogram, 0.75) == Approx(50).epsilon(0.001));
  CHECK(native_quantile(histogram, 0.9) == Approx(80).epsilon(0.001));
  CHECK(native_quantile(histogram, 0.99) == Approx(98).epsilon(0.02));  // The last bucket is not full.
}

TEST_CASE("a closed loop hides a freeze that an open one shows, as in wrk2's README", "[prometheus][published]") {
  CHECK(p99_with_freeze(R"("loop": "closed", "clients": 100, "think_time": "48ms")") < 0.00604);
  // The slowest 1 % were sent in the first 0.3 s of the freeze. wrk2 has 1.27 s, as its connections then need time to catch up.
  CHECK(p99_with_freeze(R"("gaps": "500us")") == Approx(1.1).epsilon(0.02));
}

TEST_CASE("increase extrapolates and allows for resets as in Prometheus' tests", "[prometheus][published]") {
  for (const auto& [first, expected] : {std::pair(0, 100), std::pair(10, 105), std::pair(1, 101)}) {
    std::vector<double> values;
    for (int i = 0; i <= 10; ++i) values.push_back(first + 10 * i);
    CHECK(ask(series_of(5min, values), "increase(x[100m])", 50min) == Approx(expected));
  }
  CHECK(ask(series_of(5min, {0, 1, 2, 3, 2, 3, 4}), "increase(x[30m])", 30min) == Approx(7));
  const MonitoredRun run(load_builtin("monitoring/increase_of_1_33"));
  const std::string_view query = "sum(increase(http_server_request_duration_seconds_count[1m]))";
  CHECK(run.seen(query, 105s) == Approx(4.0 / 3));
  CHECK(run.truth(query, 105s) == Approx(1).epsilon(0.0001));
}

TEST_CASE("quantiles of classic buckets are those of Prometheus' tests", "[prometheus][published]") {
  Storage storage;
  for (const auto& [bound, count] :
       {std::pair("0.1", 5.0), std::pair("0.2", 7.0), std::pair("1", 11.0), std::pair("+Inf", 12.0)})
    storage.append(Labels{{"__name__", "x"}, {"le", bound}}, 0, count);
  for (const auto& [quantile, expected] :
       {std::pair(0.2, 0.048), std::pair(0.5, 0.15), std::pair(0.8, 0.72), std::pair(1.0, 1.0)})
    CHECK(ask(storage, fmt::format("histogram_quantile({}, x)", quantile), {}) == Approx(expected));
}

}  // namespace netsplit::prometheus::published_numbers_test
