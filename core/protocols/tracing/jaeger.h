#pragma once
#include <array>
#include <cstdint>
#include <map>
#include <vector>

#include "core/protocols/tracing/sdk.h"

// Jaeger with its in-memory storage, and its adaptive sampling. It also holds the settings of the SDKs, which are no nodes.
namespace netsplit::tracing {

enum class JaegerMutation : std::uint8_t { none, store_duplicates };

struct JaegerConfig {
  std::vector<SdkConfig> sdks;
  Duration max_clock_skew_adjustment{};
  std::int64_t target_samples_per_second = 1;
  Ratio initial_sampling_probability{Ratio::kOne / 1000};
  Duration calculation_interval = 1min;
  bool random_trace_ids = true;
  JaegerMutation mutation = JaegerMutation::none;
  void options(Options& o);
  bool operator==(const JaegerConfig&) const = default;
};

struct Jaeger {
  using Config = JaegerConfig;
  struct StoredSpan {
    Time start{};
    std::uint32_t next_orphan = kNone;  ///< Another one that came before the same parent.
    bool operator==(const StoredSpan&) const = default;
  };
  struct TraceSummary {
    std::uint64_t id = 0;
    std::vector<NodeId> nodes;
    bool operator==(const TraceSummary&) const = default;
  };

  Config config;
  AppendLog<StoredSpan> stored;
  spans::SharedIndex index;
  std::uint32_t trace_count = 0;
  std::uint32_t failed_traces = 0;
  std::uint32_t orphans = 0;                   ///< Spans whose parent is not stored.
  std::uint32_t before_parent = 0;             ///< Spans whose timestamps say that they began before their parent.
  std::array<std::uint32_t, 4> by_services{};  ///< Traces in which at least 1, 2, 3 and 4 services did some work.
  std::map<std::uint64_t, Ratio> probabilities;
  /// By operation: the traces of this round that its current probability would have given, in thousandths.
  std::map<std::uint64_t, std::uint64_t> observed;
  bool calculating = false;
  std::vector<TraceSummary> first_traces;

  void install(Installer& installer) const;
  void start(Outbox&) {}
  bool receive(NodeId from, const Value& message, Outbox& out);
  void timeout(Timer timer, Outbox& out);
  void describe(Describer& d) const;
  bool operator==(const Jaeger&) const = default;

 private:
  bool store(const SpanData& span);
  void summarise(const SpanData& span);
  void count_throughput(const SpanData& root);
};

}  // namespace netsplit::tracing
