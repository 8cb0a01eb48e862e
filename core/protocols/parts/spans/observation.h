#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/protocols/parts/service/workflow_view.h"
#include "core/protocols/parts/spans/proxy_event.h"
#include "core/protocols/parts/spans/record_sent.h"
#include "core/protocols/parts/spans/span_recorder.h"
#include "core/sim/observation/instrument_access.h"
#include "core/sim/world.h"

// Only the files that implement SpanRecorder include this.
namespace netsplit::spans {

/// What a key of SpanRecorder::known_ is about.
enum Subject : std::uint8_t {
  kText,         ///< The number of a name.
  kCall,         ///< The client span of an attempt's id.
  kServer,       ///< The server span of a caller's request id.
  kOperation,    ///< The latest span that works for an idempotency key.
  kServed,       ///< The latest server span among them.
  kInvoked,      ///< The root span of a client's operation.
  kJob,          ///< The span of a job's ticket.
  kAttempt,      ///< The span of a step's attempt.
  kAttempts,     ///< Caller::attempts at the last look.
  kSuccesses,    ///< Caller::ok at the last look.
  kMessage,      ///< The producer span of a message's id, or of the operation that it carries.
  kPublish,      ///< The producer span of an operation's attempt at writing to a log.
  kRecord,       ///< The producer span of a record's subject.
  kProxyCall,    ///< The span whose context a proxy has sent with an attempt's id.
  kProxyServer,  ///< The server span of a proxy, by the caller's request id.
  kProxyHost,    ///< The name of the pod or node to which a proxy has passed that request.
};

/// One call of SpanRecorder::observe.
class Observation {
 public:
  Observation(SpanRecorder& recorder, const Handling& handling, const Outbox& out, const SpanRecorder::Peers& peers)
      : own_(recorder),
        known_(recorder.known_),
        handling_(handling),
        world_(world_of(handling)),
        peers_(peers),
        node_(out.self()),
        began_(world_.now() - (out.elapsed() - handling.began)),
        now_(world_.now() + (handling.ends - out.elapsed())) {}

  std::vector<std::uint32_t> run() &&;

 private:
  using Step = service::Step;
  using Workflow = service::Workflow;

  static std::string http_name(bool writes, const service::RequestHead& head);
  RecordedSpan& write(std::uint32_t span) { return own_.spans_.write(span); }
  const RecordedSpan& read(SpanRef span) const { return peers_(span.node)->spans_[span.index]; }
  bool is_open(std::uint32_t span) const { return span != kNone && !own_.spans_[span].ended; }
  SpanRef local(std::uint32_t span) const { return span == kNone ? SpanRef{} : SpanRef{node_, span}; }
  std::uint32_t service_name(NodeId node) { return own_.number(service_of_node(world_.host(node).name)); }
  const SpanRecorder* peer(NodeId node) const { return index_of(node) < world_.nodes() ? peers_(node) : nullptr; }
  SpanRef find_at(NodeId node, std::uint64_t key) const;
  SpanRef latest_anywhere(std::uint64_t key) const;
  /// The innermost span that is still working for this idempotency key.
  SpanRef innermost_span(std::uint64_t operation) const;
  std::uint32_t open(SpanKind kind, std::string_view name, SpanRef parent, Time start);
  void close(std::uint32_t index, bool failed, Time end);

  // The spans of proxies: proxy_spans.cpp
  void take_proxy_event(const ProxyEvent& event);
  /// The application's span for which a proxy makes an attempt. A pod's call to a Service has none, so it is that of its job.
  std::uint32_t proxied_call(const ProxyEvent& event, std::uint32_t host) const;
  SpanRef sender_span(NodeId from, std::uint64_t id) const;
  /// The span of the last proxy on the way of a request, if there was one.
  SpanRef proxy_span(NodeId from, std::uint64_t id) const;
  /// An application that drops a request tells its proxy nothing.
  void fail_proxy_span_above(std::uint32_t span);

  // Requests and replies of the service contract: request_spans.cpp
  void take_message(NodeId from, const Value& message);
  const Workflow* only_flow() const { return views_.size() == 1 ? views_.front().flow : nullptr; }
  bool has_job(const SpanRecorder::ServedJob& served) const;
  /// Moves the requests that have left the service in this handling to `departed_`.
  void take_departed_jobs();
  /// A request that the network has duplicated has two jobs, each with its own span.
  void follow_job(std::uint32_t span, NodeId from, std::uint64_t id);
  std::uint32_t answered_span(NodeId to, std::uint64_t id) const;
  /// A service does not answer a request that its caller has given up. A job that went with a crash has no end.
  void close_abandoned_jobs();
  void take_effect(const Effect& effect, std::uint32_t& invoked);
  /// `invoked`: the root span that this handling has just begun, if any.
  std::uint32_t parent_of(const service::Request& request, std::uint32_t invoked);

  // Jobs, and the attempts of their steps: step_spans.cpp
  std::uint32_t span_of_job(std::uint32_t view, std::uint64_t ticket) const;
  static std::uint64_t proxied_key(const Workflow::Job& job) { return key_of(kProxyHost, index_of(job.from), job.id); }
  /// The views of a machine's pods move when a process begins or ends.
  void follow_moved_job(SpanRecorder::OpenStep& step);
  /// A step does not keep how an attempt ended, but its caller counts successes.
  void close_ended_steps();
  /// The workload and the pod that have answered a request are known only from the event at its end.
  void name_guest(std::uint32_t index);
  /// A request for a pod comes in a message of the cluster's own, so only a proxy or its idempotency key says who has sent it.
  std::uint32_t open_guest_request(const Workflow::Job& job);
  void open_new_steps(std::uint32_t view);
  std::uint32_t open_attempt(const Step& step, const service::Caller::Slot& call, std::uint32_t parent);
  void follow_record(const RecordSent& sent);
  /// A step that waits for no acknowledgement begins and ends within one handling, and its job may have ended, too.
  std::uint32_t add_instant_publish(const service::DriverCall& call);
  SpanRef producer_span_of(const Workflow::Job& job) const;
  std::uint32_t open_consumer(const Workflow::Job& job);

  SpanRecorder& own_;
  SharedIndex& known_;
  const Handling& handling_;
  const World& world_;
  const SpanRecorder::Peers& peers_;
  NodeId node_;
  Time began_;
  Time now_;  ///< When the handling's effects take place.
  std::vector<service::WorkflowView> views_;
  std::vector<SpanRecorder::ServedJob> departed_;  ///< In the order of their arrival.
  std::vector<std::uint32_t> ended_;
};

}  // namespace netsplit::spans
