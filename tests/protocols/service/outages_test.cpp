// Outages that people have reported, small: what the run comes to, and that it is for the reported reason.
#include <fmt/format.h>

#include "core/protocols/service/claims.h"
#include "core/text/plain_text.h"
#include "tests/protocols/service/lab.h"

namespace netsplit::service::outages_test {
namespace {

/// Whether all clients are well again between these moments.
bool restored(const std::string& nodes, const std::string& faults, Time from, Time by) {
  const World world = run(nodes, by + 1s,
                          fmt::format(R"("network": {{"default": {{"latency": "1ms"}}}}, "faults": [{}],
        "expect": {{"eventually": [{{"claim": "Service Restored", "from": "{}", "by": "{}"}}]}})",
                                      faults, format_duration(from), format_duration(by)));
  return !breaks(world, kServiceRestored.name);
}

}  // namespace

TEST_CASE("retries of many callers keep a service down after five slow seconds, and without them it recovers") {
  // Envoy, issue 24937: 750 requests a second for a service that can do 1000, each asked for up to three times.
  const auto recovers = [](int attempts) {
    return restored(
        fmt::format(
            R"({{"name": "upstream", "role": "service", "cpu": {{"cores": 21}}, "config": {{"concurrency": 20, "queue": 5000, "steps": [{{"time": {{"exponential": {{"mean": "20ms"}}}}}}]}}}},
        {{"name": "callers1..callers5", "role": "service.client", "config": {{"servers": "upstream", "rate": 150, "timeout": "100ms",
          "attempts": {}, "backoff": "none", "patience": "300ms", "deadlines": false, "objective": "100ms"}}}})",
            attempts),
        R"({"at": "5s", "do": "slow", "node": "upstream", "factor": 5, "for": "5s"})", 12s, 50s);
  };
  CHECK_FALSE(recovers(3));
  CHECK(recovers(1));
}

TEST_CASE("whoever resolved a name once never finds the machines that came later", "[full]") {
  // gRPC, issue 12295: one machine at the start, and five when the autoscaler has seen the load.
  const auto recovers = [](const char* once) {
    return restored(fmt::format(
                        R"({{"name": "dns", "role": "dns.server", "config": {{"ttl": "5s"}}}},
        {{"name": "pod1..pod6", "role": "service", "absent": true, "cpu": {{"cores": 3}}, "config": {{"concurrency": 2, "steps": [{{"time": "50ms"}}]}}}},
        {{"name": "scaler", "role": "autoscaler", "config": {{"pool": "pod1..pod6", "names": "dns", "name": "function", "boot": "5s"}}}},
        {{"name": "callers", "role": "service.client", "config": {{"rate": 100, "resolver": "dns", "name": "function", "resolve_once": {},
          "patience": "2s", "timeout": "2s", "objective": "500ms", "start": "15s"}}}})",
                        once),
                    "", 120s, 290s);
  };
  CHECK_FALSE(recovers("true"));
  CHECK(recovers("false"));
}

}  // namespace netsplit::service::outages_test
