#pragma once
#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>

#include "core/timeline/measure.h"
#include "tests/protocols/kafka/lab.h"

// Small runs that are looked at from outside, with the measures that a lesson has.
namespace netsplit::kafka::measured_run {

inline constexpr std::string_view kThreeBrokers =
    R"({"name": "b1..b3", "role": "kafka.broker", "config": {"default.replication.factor": 3}},
       {"name": "p", "role": "kafka.producer", "config": {"rate": 2}})";
inline constexpr std::string_view kOneBroker =
    R"({"name": "b1", "role": "kafka.broker",
        "config": {"offsets.topic.num.partitions": 1, "offsets.topic.replication.factor": 1}})";

/// A run with one controller, k1, in which a message takes 1 ms.
struct Run {
  std::string nodes;
  std::string faults;
  std::string until;

  /// Counts as they are, times in nanoseconds.
  std::vector<std::int64_t> measure(std::initializer_list<std::string> wanted) const {
    std::vector<std::string> named;
    for (const std::string& m : wanted) named.push_back(fmt::format(R"({{"name": "m{}", {}}})", named.size(), m));
    const Scenario scenario =
        lab::scenario_of(fmt::format(R"({{"version": 1, "until": "{}", "network": {{"default": {{"latency": "1ms"}}}},
          "nodes": [{{"name": "k1", "role": "kafka.controller"}}, {}], "faults": [{}], "measures": [{}]}})",
                                     until, nodes, faults, fmt::join(named, ", ")));
    std::vector<Measure> measures;
    measures.reserve(wanted.size());
    for (const NamedMeasure& m : scenario.measures) measures.push_back(m.measure);
    Measurement measurement(scenario, measures);
    while (!measurement.advance(1'000'000)) {}
    std::vector<std::int64_t> figures;
    for (std::size_t i = 0; i < measures.size(); ++i) {
      const std::optional<Amount> amount = measurement.amount(i);
      if (!amount) FAIL("the run has no " << named[i]);
      figures.push_back(amount.value_or(Amount{}).number);
    }
    return figures;
  }
};

/// A broker, a producer of two records a second with these further settings, and consumers of one group.
inline std::string with_group(std::string_view consumers, std::string_view start = "1s",
                              std::string_view producer = "") {
  return fmt::format(R"({}, {{"name": "p", "role": "kafka.producer", "config": {{"rate": 2{}}}}},
    {{"name": "{}", "role": "kafka.consumer", "config": {{"group.id": "g", "start": "{}"}}}})",
                     kOneBroker, producer, consumers, start);
}

inline std::string time_of(std::string_view record, std::string_view label, std::string_view node, int nth = 1) {
  return fmt::format(R"("time_of": {{"record": "{}", "label": "{}", "node": "{}", "nth": {}}})", record, label, node,
                     nth);
}

inline std::string field(std::string_view name, std::string_view node, std::string_view at) {
  return fmt::format(R"("field": {{"name": "{}", "node": "{}", "at": "{}"}})", name, node, at);
}

inline void check_between(std::int64_t nanoseconds, Duration least, Duration most) {
  CHECK(nanoseconds >= least.count());
  CHECK(nanoseconds <= most.count());
}

}  // namespace netsplit::kafka::measured_run
