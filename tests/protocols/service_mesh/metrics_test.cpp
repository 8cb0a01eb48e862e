#include <fstream>
#include <set>
#include <sstream>

#include "core/promql/dashboards/panel_data.h"
#include "tests/corpora.h"
#include "tests/protocols/prometheus/monitored_run.h"
#include "tests/protocols/service_mesh/observed_mesh.h"

namespace netsplit::service_mesh::metrics_test {
namespace {

using prometheus::MonitoredRun;
using Titles = std::set<std::string>;

ObservedMesh scraped(ObservedMesh mesh) {
  mesh.nodes += R"(, {"name": "prometheus", "role": "prometheus.server", "config": {"scrape_interval": "2s"}})";
  return mesh;
}

/// Its second client has no proxy.
ObservedMesh linkerd() {
  return {.options = R"(, "product": "linkerd", "aged_certificates": false, "issuer_expires": "48h")",
          .nodes = R"(, {"name": "legacy", "role": "service.client",
                         "config": {"servers": "api2", "rate": 10, "start": "30s", "most": 100}})"};
}

double sum_of(const MonitoredRun& run, const std::string& selector) { return run.seen("sum(" + selector + ")", 59s); }

/// All targets answer, and no two series of a scrape are the same.
void check_scrapes(const MonitoredRun& run) {
  CHECK(run.seen("min(up)", 59s) == 1);
  CHECK(sum_of(run, "scrape_samples_scraped") + 3 * run.seen("count(up)", 59s) ==
        run.seen(R"(count({__name__=~".+"}))", 59s));
}

TEST_CASE("Istio's sidecars report each request at both ends", "[mesh]") {
  const MonitoredRun run(scraped({}).in_pods());
  check_scrapes(run);
  const std::string edge = R"(source_workload="web-v1", source_app="web", source_version="v1", response_code="200",
    destination_workload="api-v1", destination_workload_namespace="default", response_flags="-",
    destination_service="api.default.svc.cluster.local", source_principal="spiffe://cluster.local/ns/default/sa/default")";
  CHECK(sum_of(run, R"(istio_requests_total{reporter="source", connection_security_policy="unknown", )" + edge + "}") ==
        200);
  CHECK(sum_of(run, R"(istio_requests_total{reporter="destination", connection_security_policy="mutual_tls", )" + edge +
                        "}") == 200);
  CHECK(sum_of(run, R"(istio_request_duration_milliseconds_bucket{le="10", )" + edge + "}") == 0);
  CHECK(sum_of(run, R"(istio_request_duration_milliseconds_bucket{le="25", )" + edge + "}") == 400);
  CHECK(sum_of(run, R"(istio_build{component="proxy"})") == 5);
  CHECK(sum_of(run, R"(pilot_xds{job="istiod"})") == 5);
  CHECK(sum_of(run, "citadel_server_csr_count") >= 5);
  CHECK(run.truth(R"(sum(istio_requests_total{reporter="source"}))", 59s) == 300);
}

TEST_CASE("Retries hide errors from the source's count, but not from Envoy's", "[mesh]") {
  const ObservedMesh mesh{.objects = ObservedMesh::api_route(R"("retries": {"attempts": 1, "retryOn": "5xx"})") + R"(,
      {"apiVersion": "networking.istio.io/v1", "kind": "DestinationRule", "metadata": {"name": "api"}, "spec": {"host": "api",
       "trafficPolicy": {"outlierDetection": {"consecutive5xxErrors": 5, "maxEjectionPercent": 50, "interval": "1s",
                                              "baseEjectionTime": "15s"}}}})",
                          .api_errors = "1"};
  const MonitoredRun run(scraped(mesh).on_machines());
  CHECK(std::isnan(sum_of(run, R"(istio_requests_total{reporter="source", response_code="500"})")));
  CHECK(sum_of(run, R"(istio_requests_total{reporter="destination", response_code="500"})") == 5);
  CHECK(sum_of(run, R"(envoy_cluster_upstream_rq_retry{cluster_name="outbound|80||api.default.svc.cluster.local"})") ==
        5);
  CHECK(run.seen("envoy_cluster_outlier_detection_ejections_active", 40s) == 1);
  CHECK(run.seen("envoy_cluster_outlier_detection_ejections_active", 59s) == 0);
}

TEST_CASE("An expired issuer shows in certificates and response flags", "[mesh]") {
  const MonitoredRun run(
      scraped({.options = R"(, "issuer_expires": "25s", "aged_certificates": false)"}).on_machines());
  CHECK(run.seen("max(istio_agent_cert_expiry_seconds)", 10s) > 10);
  CHECK(run.seen("max(istio_agent_cert_expiry_seconds)", 30s) < 0);
  CHECK(run.seen("citadel_server_root_cert_expiry_timestamp - time()", 10s) == 15);
  CHECK(sum_of(run, "citadel_server_csr_sign_err_count") > 0);
  CHECK(sum_of(run, R"(istio_requests_total{reporter="source", response_code="503", response_flags=~".*UF.*"})") ==
        100);
  CHECK(std::isnan(sum_of(run, R"(istio_requests_total{reporter="destination"})")));
}

TEST_CASE("In ambient mode, ztunnels count bytes and the waypoint requests", "[mesh]") {
  const MonitoredRun run(scraped(ObservedMesh::ambient()).on_machines());
  check_scrapes(run);
  CHECK(sum_of(run, "istio_requests_total") == 200);
  CHECK(
      sum_of(run, R"(istio_requests_total{reporter="waypoint", source_workload="web", destination_workload="api"})") ==
      100);
  CHECK(sum_of(run, R"(istio_tcp_received_bytes_total{reporter="source", source_workload="web"})") == 100 * 200);
  CHECK(sum_of(run, R"(istio_tcp_sent_bytes_total{reporter="destination", destination_workload="api"})") == 100 * 1000);
}

TEST_CASE("Linkerd's proxies classify responses", "[mesh]") {
  ObservedMesh mesh = linkerd();
  mesh.api_errors = "1";
  const MonitoredRun run(scraped(mesh).on_machines());
  check_scrapes(run);
  CHECK(sum_of(run, R"(request_total{direction="outbound", deployment="web", dst_deployment="api", tls="true"})") ==
        100);
  CHECK(sum_of(run, R"(request_total{direction="inbound", deployment="api", tls!="true"})") == 100);
  CHECK(sum_of(run, R"(response_total{classification="failure", deployment="api", status_code="500"})") ==
        sum_of(run, R"(response_total{pod="api1"})"));
  CHECK(sum_of(run, R"(response_latency_ms_bucket{le="+Inf", namespace="default", deployment="api"})") == 200);
  CHECK(std::round(run.seen("min(identity_cert_expiration_timestamp_seconds) / 3600", 59s)) == 24);
  CHECK(std::round(sum_of(run, "issuer_cert_ttl_seconds") / 3600) == 48);
  CHECK(std::isnan(sum_of(run, "istio_build")));
}

/// The panels with a query that has no value.
Titles empty_panels(const std::string& file, const ObservedMesh& mesh) {
  namespace dashboards = promql::dashboards;
  std::stringstream text;
  text << std::ifstream(file).rdbuf();
  auto dashboard = std::get<dashboards::Dashboard>(dashboards::parse_dashboard(text.str()));
  const MonitoredRun run(scraped(mesh).on_machines());
  const promql::Storage& storage = *view_of_store(run.world, metrics_stores(run.world).at(0)).storage;
  const dashboards::Window window{.from = 30'000, .to = 38'000, .sample_interval = 2000};
  refresh_variables(dashboard, storage, window);
  Titles empty;
  for (const dashboards::Panel& panel : dashboard.panels)
    for (const dashboards::Target& target : panel.targets) {
      dashboards::Panel one = panel;
      one.kind = dashboards::Panel::Kind::time_series;
      one.targets = {target};
      const dashboards::PanelData data = evaluate_panel(one, dashboard.variables, storage, window, {});
      CHECK(data.errors.empty());
      if (data.curves.empty() || std::isnan(data.curves[0].reduced)) empty.insert(panel.title);
    }
  return empty;
}

TEST_CASE("The public dashboards of Istio and Linkerd have data", "[mesh]") {
  const std::string folder = corpus_folder("dashboards");
  const std::string istio = folder + "/istio-mesh.json";
  CHECK(empty_panels(istio, {}) == Titles{"TCP Workloads"});
  CHECK(empty_panels(istio, ObservedMesh::ambient()) == Titles{});
  CHECK(empty_panels(folder + "/linkerd-top-line.json", linkerd()) == Titles{});
}

}  // namespace
}  // namespace netsplit::service_mesh::metrics_test
