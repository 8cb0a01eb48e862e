#pragma once
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/append_log.h"
#include "core/protocols/catalog.h"
#include "core/protocols/parts/spans/shared_index.h"
#include "core/sim/observation/instrument.h"
#include "core/traces/spans.h"

namespace netsplit::spans {

using traces::SpanKind;

/// Names a span of a run.
struct SpanRef {
  NodeId node = kNobody;  ///< kNobody: no span.
  std::uint32_t index = kNone;
  explicit operator bool() const { return node != kNobody; }
  std::uint64_t packed() const { return traces::pack(index_of(node), index); }
  /// Its id in `traceparent`.
  std::uint64_t id() const { return key_of(0, packed()); }
  bool operator==(const SpanRef&) const = default;
};

/// A span as it really was. Texts are indices of SpanRecorder::names, and 0 is the empty one.
struct RecordedSpan {
  Time start{};  ///< True time.
  Duration duration{};
  std::uint64_t step = 0;  ///< World::steps when it began. It orders the spans of different hosts, parents first.
  SpanRef parent = {};     ///< That of a client or producer span is on the same host.
  std::uint32_t name = 0;
  /// A pod's names are known only when its server span ends. So a call has those of its parent, whatever stands here.
  std::uint32_t service = 0;
  std::uint32_t host = 0;
  std::uint32_t peer = 0;
  std::uint32_t database = 0;
  std::uint32_t topic = 0;
  SpanKind kind = SpanKind::internal;
  std::uint8_t attempt = 1;
  bool ended = false;
  bool failed = false;
  bool of_proxy = false;

  /// Whether it is a call in its parent's process.
  bool is_call() const { return !of_proxy && (kind == SpanKind::client || kind == SpanKind::producer); }
};

/// Finds the spans of one host, as automatic instrumentation does: a server span for each request, a client span for each attempt
/// at a call, and producer and consumer spans for the messages of steps. It follows requests through the messages of the service
/// contract, and all other calls through the state of the steps that make them. It keeps all spans, also across crashes.
/// Proxies on the host tell it of their own spans (proxy_event.h).
class SpanRecorder {
 public:
  /// The recorder of a node; null if it has none. Messages carry no span ids, so a receiver asks the sender's recorder.
  using Peers = std::function<const SpanRecorder*(NodeId)>;

  explicit SpanRecorder(const HostSpec& host);
  /// Adds the spans that began in this handling, and returns those that ended.
  std::vector<std::uint32_t> observe(const Handling& handling, const Outbox& out, const Peers& peers);

  const CowVector<RecordedSpan>& spans() const { return spans_; }
  const AppendLog<std::string>& names() const { return names_; }
  const std::string& service() const { return names_[service_]; }
  void hash_into(Hasher& h) const;
  std::size_t footprint() const { return sizeof(*this) + spans_.size() * 8 + known_.footprint(); }

 private:
  friend class Observation;
  /// A job, or an attempt of a step, that has not ended.
  struct OpenStep {
    std::uint32_t view = 0;
    std::uint32_t link = kNone;  ///< kNone for a job.
    std::uint64_t id = 0;
    std::uint32_t span = 0;
    std::uint64_t proxied = 0;  ///< Names the request of a job, if a proxy has passed it on.
  };
  /// A request that a service has taken in as a job.
  struct ServedJob {
    std::uint32_t job = 0;
    std::uint32_t span = kNone;  ///< kNone: no request has this job.
    NodeId from = kNobody;
    std::uint64_t id = 0;
  };
  std::uint32_t number(std::string_view text);

  CowVector<RecordedSpan> spans_;
  AppendLog<std::string> names_;
  SharedIndex known_;
  decltype(RoleEntry::workflows) workflows_ = nullptr;
  std::uint32_t service_ = 0;
  std::uint32_t host_ = 0;
  std::uint32_t topic_ = 0;  ///< The one that it publishes to; kNone if there are several.
  bool serves_ = false;
  std::vector<OpenStep> open_;
  std::vector<ServedJob> served_;    ///< By the index of the job.
  AppendLog<std::uint32_t> unsent_;  ///< Root spans whose first attempt had to wait.
};

/// The service of which this node is a replica: "api" for "api2" and for "api-2".
std::string_view service_of_node(std::string_view node);

}  // namespace netsplit::spans
