// Requests and replies of the service contract.
#include <algorithm>
#include <utility>

#include "core/protocols/parts/service/job_changed.h"
#include "core/protocols/parts/spans/observation.h"
#include "core/sim/observation/emitted.h"

namespace netsplit::spans {

void Observation::take_message(NodeId from, const Value& message) {
  if (const auto* reply = message.as<service::Reply>()) {
    close(known_.find(key_of(kCall, reply->id)), reply->status != service::Status::ok, world_.now());
  } else if (const auto* request = message.as<service::Request>()) {
    const SpanRef proxy = proxy_span(from, request->id);
    const std::uint32_t span = open(SpanKind::server, http_name(request->writes, *request->head),
                                    proxy ? proxy : find_at(from, key_of(kCall, request->id)), began_);
    known_.at(key_of(kServer, index_of(from), request->id)) = span;
    known_.at(key_of(kOperation, request->operation)) = span;
    known_.at(key_of(kServed, request->operation)) = span;
    own_.serves_ = true;
    follow_job(span, from, request->id);
  }
}

bool Observation::has_job(const SpanRecorder::ServedJob& served) const {
  const Workflow* flow = only_flow();
  return flow && served.job < flow->jobs.size() && flow->jobs[served.job].id == served.id &&
         flow->jobs[served.job].from == served.from;
}

void Observation::take_departed_jobs() {
  std::vector<SpanRecorder::ServedJob>& served = own_.served_;
  const auto check = [&](std::size_t job) {
    if (job < served.size() && served[job].span != kNone && !has_job(served[job]))
      departed_.push_back(std::exchange(served[job], {}));
  };
  for_each_event(handling_.emitted, [&](const service::JobChanged& changed) { check(changed.job); });
  // Only a crash shortens the list of jobs, and it emits nothing.
  if (const std::size_t jobs = only_flow() ? only_flow()->jobs.size() : 0; jobs < served.size()) {
    for (std::size_t job = 0; job < served.size(); ++job) check(job);
    served.resize(jobs);
  }
  std::sort(departed_.begin(), departed_.end(), [](const auto& a, const auto& b) { return a.span < b.span; });
}

void Observation::follow_job(std::uint32_t span, NodeId from, std::uint64_t id) {
  for_each_event(handling_.emitted, [&](const service::JobChanged& changed) {
    const SpanRecorder::ServedJob served{changed.job, span, from, id};
    if (!has_job(served)) return;
    if (served.job >= own_.served_.size()) own_.served_.resize(served.job + 1);
    own_.served_[served.job] = served;
  });
}

std::uint32_t Observation::answered_span(NodeId to, std::uint64_t id) const {
  for (const SpanRecorder::ServedJob& served : departed_)
    if (served.id == id && served.from == to && is_open(served.span)) return served.span;
  return known_.find(key_of(kServer, index_of(to), id));
}

void Observation::close_abandoned_jobs() {
  const Workflow* flow = only_flow();
  for (const SpanRecorder::ServedJob& served : departed_) {
    if (flow && served.job < flow->jobs.size()) close(served.span, true, now_);
    fail_proxy_span_above(served.span);
  }
}

void Observation::take_effect(const Effect& effect, std::uint32_t& invoked) {
  if (effect.kind == Effect::Kind::complete) {
    close(known_.find(key_of(kInvoked, effect.number)), effect.outcome != Outcome::ok, now_);
  } else if (const auto* call = effect.value.as<service::Call>()) {
    invoked = open(SpanKind::client, http_name(call->writes, *call->head), {}, now_);
    known_.at(key_of(kInvoked, effect.number)) = invoked;
    own_.unsent_.push_back(invoked);
  } else if (const auto* reply = effect.value.as<service::Reply>()) {
    close(answered_span(effect.to, reply->id), reply->status != service::Status::ok, now_);
  } else if (const auto* cancel = effect.value.as<service::Cancel>()) {
    if (cancel->caller == kNobody) close(known_.find(key_of(kCall, cancel->id)), true, now_);
  } else if (const auto* request = effect.value.as<service::Request>()) {
    const std::uint32_t parent = parent_of(*request, std::exchange(invoked, kNone));
    // A gateway hands a request to its proxy in this way, which is no call.
    if (effect.to == node_ && !own_.workflows_) {
      known_.at(key_of(kCall, request->id)) = parent;
      return;
    }
    const std::uint32_t span = open(SpanKind::client, http_name(request->writes, *request->head), local(parent), now_);
    if (index_of(effect.to) < world_.nodes()) write(span).peer = service_name(effect.to);
    write(span).attempt = request->attempt;
    known_.at(key_of(kCall, request->id)) = span;
  }
}

std::uint32_t Observation::parent_of(const service::Request& request, std::uint32_t invoked) {
  const std::uint32_t link = service::Caller::link_of(request.id);
  for (std::uint32_t view = 0; view < views_.size(); ++view) {
    const Workflow* flow = views_[view].flow;
    const auto* slot = flow && link < flow->callers.size() ? flow->callers[link].call_of(request.id) : nullptr;
    if (slot) return span_of_job(view, slot->ticket);
  }
  // A machine gives the calls of its pods new ids.
  if (const SpanRef pod = own_.serves_ || views_.empty() ? SpanRef{} : innermost_span(request.operation);
      pod.node == node_)
    return pod.index;
  std::uint32_t parent = known_.find(key_of(kOperation, request.operation));
  if (invoked != kNone) {
    parent = invoked;
    own_.unsent_.truncate(own_.unsent_.size() - 1);
  }
  if (parent == kNone)
    for (; !is_open(parent) && !own_.unsent_.empty(); own_.unsent_.drop_front(1)) parent = own_.unsent_[0];
  return known_.at(key_of(kOperation, request.operation)) = parent;
}

}  // namespace netsplit::spans
