#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>

#include "core/protocols/kafka/claims.h"
#include "core/scenario/run.h"

namespace netsplit::kafka::acks_zero_test {
namespace {

/// The record of 3.5 s meets this fault, which outlasts the producer's patience.
bool loses(std::string_view fault) {
  const auto scenario = std::get<Scenario>(load_scenario(fmt::format(R"({{"version": 1, "until": "12s", "nodes": [
      {{"name": "k", "role": "kafka.controller"}}, {{"name": "b", "role": "kafka.broker"}},
      {{"name": "p", "role": "kafka.producer", "config": {{"acks": 0, "rate": 0, "request.timeout.ms": 300}}}}],
      "network": {{"default": {{"latency": "1ms"}}}}, "faults": [
        {{"at": "2s", "do": "tell", "node": "p", "request": {{"send": {{}}}}}}, {{"at": "3s", "for": "3s", {}}},
        {{"at": "3500ms", "do": "tell", "node": "p", "request": {{"send": {{}}}}}}]}})",
                                                                     fault),
                                                         "acks=0"));
  ScenarioRun run(scenario, {}, scenario.until);
  while (!run.advance(100'000)) {}
  const auto& violations = run.world().violations();
  return std::any_of(violations.begin(), violations.end(),
                     [](const Violation& v) { return v.claim == &kNoRecordLost; });
}

}  // namespace

TEST_CASE("with acks=0 a record is lost when its request is, and not when that is only late", "[kafka]") {
  CHECK(loses(R"("do": "cut", "from": "p", "to": "b")"));
  CHECK_FALSE(loses(R"("do": "degrade", "from": "p", "to": "b", "delay": "4s")"));
  CHECK_FALSE(loses(R"("do": "pause", "node": "b")"));
}

}  // namespace netsplit::kafka::acks_zero_test
