#include "web/model/samples/sample_files.h"

#include <fmt/format.h>

#include <cstdint>

#include "core/text/json_text.h"
#include "web/base/words.h"

namespace netsplit {
namespace {

std::string sample_manifests() {
  return R"(apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 3
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers:
      - name: web
        image: shop:1
        resources: {requests: {cpu: 2500m, memory: 1Gi}}
)";
}

std::string sample_settings() { return "default.replication.factor=3\nmin.insync.replicas=2\nacks=all\n"; }

/// Thirty checkouts in Zipkin's format. Every fifth payment is slow.
std::string sample_traces() {
  JsonText spans;
  spans.array();
  for (int trace = 1; trace <= 30; ++trace) {
    const auto add = [&](int id, int parent, const char* service, const char* name, int from_ms, int ms) {
      const std::int64_t start_us = 1'700'000'000'000'000 + (trace * 200 + from_ms) * 1000;
      spans.object().put("traceId", fmt::format("{:016x}", trace)).put("id", fmt::format("{:016x}", id));
      if (parent) spans.put("parentId", fmt::format("{:016x}", parent));
      spans.put("kind", "SERVER").put("name", name).put("timestamp", start_us).put("duration", ms * 1000);
      spans.object("localEndpoint").put("serviceName", service).end().end().break_line();
    };
    const int payment_ms = trace % 5 == 0 ? 300 : 40 + trace;
    add(1, 0, "shop", "POST /checkout", 0, 24 + payment_ms);
    add(2, 1, "cart", "GET /cart", 2, 14);
    add(3, 2, "stock", "GET /stock", 5, 8);
    add(4, 1, "payment", "POST /charge", 20, payment_ms);
  }
  return spans.end().hand_over() + '\n';
}

std::string sample_rules() {
  return R"(groups:
- name: shop
  rules:
  - alert: DatabaseDown
    expr: up{job="db"} == 0
    for: 1m
  - alert: OrdersPileUp
    expr: rabbitmq_queue_messages_ready > 10
)";
}

/// Process 2 reads the old value after process 1 has read the new one.
std::string sample_history() {
  return R"({:process 0, :type :invoke, :f :write, :value 1}
{:process 0, :type :ok, :f :write, :value 1}
{:process 0, :type :invoke, :f :write, :value 2}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value 2}
{:process 2, :type :invoke, :f :read, :value nil}
{:process 2, :type :ok, :f :read, :value 1}
{:process 0, :type :ok, :f :write, :value 2}
)";
}

constexpr SampleFile kSamples[] = {
    {"manifests", "sample-deployment.yaml", sample_manifests,
     later("No. After n1 fails, one of the three pods stays Pending, because neither of the other nodes has 2.5 free "
           "CPUs.")},
    {"settings", "sample.properties", sample_settings,
     later("Not this one. The leader lost power at 20 s, but the other two brokers had every acknowledged record. The "
           "producer had to wait for 16 s.")},
    {"traces", "sample-traces.json", sample_traces,
     later("The payment service, which takes 300 ms in every fifth checkout. These 30 traces now run as a system that "
           "you can break. Begin the lesson to read the report.")},
    {"rules", "sample-rules.yml", sample_rules,
     later("Yes, but 31 s late. OrdersPileUp pages you. DatabaseDown never does, because it waits for a minute and the "
           "database is back after 15 s.")},
    {"policies", {}, nullptr},
    {"history", "sample-history.edn", sample_history},
};

}  // namespace

std::span<const SampleFile> sample_files() { return kSamples; }

}  // namespace netsplit
