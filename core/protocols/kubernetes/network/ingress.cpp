#include "core/protocols/kubernetes/network/ingress.h"

#include "core/protocols/kubernetes/client/incarnation.h"
#include "core/protocols/kubernetes/network/pod_messages.h"

namespace netsplit::kubernetes {
namespace {

constexpr Label kPodTooSlow{"upstream timeout"};

}  // namespace

void Ingress::Config::options(Options& o) {
  o.text("service", service, 63, "The Service whose pods get the requests.");
  o.text("namespace", space, 63, "The namespace of that Service.");
  o.duration("propagation", propagation, 0s, 1h, "How long it takes to act on a change of the endpoints.");
  o.duration("request_timeout", request_timeout, 1ms, 1h, "How long it waits for a pod's answer.");
  api.options(o);
}

void Ingress::start(Outbox& out) {
  last_id = new_incarnation_id(out);
  proxy.start(config.api, {.delay = config.propagation}, {}, out);
}

bool Ingress::receive(NodeId from, const Value& message, Outbox& out) {
  return match(
             message, [&](const service::Request& request) { pass_on(from, request, out); },
             [&](const service::Reply& reply) { answer(reply, out); },
             [&](const service::Cancel&) {},  // a forwarded request is not cancelled
             [&](const service::Probe& probe) {
               out.send(from, service::Alive{probe.number, static_cast<std::uint32_t>(passed.size()), 0});
             }) ||
         proxy.receive(message, out) || is_api_answer(message);
}

void Ingress::pass_on(NodeId from, service::Request request, Outbox& out) {
  const Endpoint* endpoint = proxy.choose({service_key()}, out);
  if (!endpoint) {
    ++failed;
    ++unrouted;
    return out.send(from, service::Reply{.id = request.id, .status = service::Status::unavailable});
  }
  const Time deadline = out.elapsed() + std::clamp(request.patience, Duration::zero(), config.request_timeout);
  passed[++last_id] = {from, request.id, deadline};
  deadlines.emplace(deadline, last_id);
  deadline_timer.set(deadline, {kPodTooSlow}, out);
  request.id = last_id;
  request.hops = static_cast<std::uint8_t>(std::min(request.hops + 1, 255));
  request.twin = kNobody;
  out.send(endpoint->address, PodRequest{endpoint->uid, std::move(request)});
}

void Ingress::answer(service::Reply reply, Outbox& out) {
  const auto found = passed.extract(reply.id);
  if (found.empty()) return;
  deadlines.erase({found.mapped().deadline, reply.id});
  ++(reply.status == service::Status::ok ? ok : failed);
  reply.id = found.mapped().id;
  out.send(found.mapped().from, std::move(reply));
}

void Ingress::timeout(Timer timer, Outbox& out) {
  if (proxy.timeout(timer, out)) return;
  deadline_timer.fired();
  while (!deadlines.empty() && deadlines.begin()->first <= out.elapsed())
    answer({.id = deadlines.begin()->second, .status = service::Status::late}, out);
  if (!deadlines.empty()) deadline_timer.set(deadlines.begin()->first, {kPodTooSlow}, out);
}

void Ingress::describe(Describer& d) const {
  const std::int64_t endpoints = proxy.choices(service_key());
  d.standing(endpoints > 0 ? "routing" : "no endpoints", endpoints > 0 ? Tone::good : Tone::waiting);
  d.number("endpoints", endpoints);
  d.number("ok", ok, {}, Tone::good);
  d.number("failed", failed, {}, failed > 0 ? Tone::bad : Tone::plain);
  d.number("without an endpoint", unrouted, {}, unrouted > 0 ? Tone::bad : Tone::plain);
  d.number("under way", as_number(passed.size()));
  proxy.client.describe(d);
}

}  // namespace netsplit::kubernetes
