#include "core/protocols/parts/spans/observation.h"

#include <algorithm>
#include <utility>

#include "core/contracts/metrics.h"

namespace netsplit::spans {

std::vector<std::uint32_t> Observation::run() && {
  if (own_.workflows_) own_.workflows_(handling_.role, views_);
  if (const auto* event = handling_.message ? handling_.message->as<ProxyEvent>() : nullptr) {
    take_proxy_event(*event);
    return std::move(ended_);
  }
  for (SpanRecorder::OpenStep& step : own_.open_)
    if (step.proxied != 0) follow_moved_job(step);
  take_departed_jobs();
  if (handling_.message) take_message(handling_.from, *handling_.message);
  for (const Value& event : handling_.emitted)
    if (const auto* timeout = event.as<metrics::AttemptTimedOut>())
      close(known_.find(key_of(kCall, timeout->id)), true, now_);
  close_ended_steps();
  for (std::uint32_t view = 0; view < views_.size(); ++view) open_new_steps(view);
  for (const Value& event : handling_.emitted)
    if (const auto* sent = event.as<RecordSent>()) follow_record(*sent);
  std::uint32_t invoked = kNone;
  for (const Effect& effect : handling_.effects) take_effect(effect, invoked);
  close_abandoned_jobs();
  return std::move(ended_);
}

SpanRef Observation::find_at(NodeId node, std::uint64_t key) const {
  const SpanRecorder* other = peer(node);
  const std::uint32_t span = other ? other->known_.find(key) : kNone;
  return span == kNone ? SpanRef{} : SpanRef{node, span};
}

SpanRef Observation::latest_anywhere(std::uint64_t key) const {
  SpanRef latest;
  for (std::size_t i = 0; i < world_.nodes(); ++i)
    if (const SpanRef span = find_at(node_id(i), key); span && (!latest || read(span).step > read(latest).step))
      latest = span;
  return latest;
}

SpanRef Observation::innermost_span(std::uint64_t operation) const {
  SpanRef span = latest_anywhere(key_of(kServed, operation));
  while (span && read(span).ended) span = read(span).parent;
  return span;
}

std::uint32_t Observation::open(SpanKind kind, std::string_view name, SpanRef parent, Time start) {
  own_.spans_.push_back({.start = start,
                         .step = world_.steps(),
                         .parent = parent,
                         .name = own_.number(name),
                         .service = own_.service_,
                         .host = own_.host_,
                         .kind = kind});
  return static_cast<std::uint32_t>(own_.spans_.size() - 1);
}

void Observation::close(std::uint32_t index, bool failed, Time end) {
  if (!is_open(index)) return;
  RecordedSpan& span = write(index);
  span.duration = std::clamp(end - span.start, Duration::zero(), traces::kLongestSpan);
  span.ended = true;
  span.failed = failed;
  ended_.push_back(index);
  // Work on a message has failed if its last call has.
  if (span.is_call() && span.parent && own_.spans_[span.parent.index].kind == SpanKind::consumer)
    write(span.parent.index).failed = failed;
}

std::string Observation::http_name(bool writes, const service::RequestHead& head) {
  return (writes ? "POST " : "GET ") + (head.path.empty() ? "/" : head.path);
}

}  // namespace netsplit::spans
