// The stages of a request in the API server.
#include <algorithm>
#include <cassert>

#include "core/protocols/kubernetes/api_server/api_server.h"
#include "core/protocols/kubernetes/api_server/webhooks.h"
#include "core/protocols/kubernetes/network/pod_messages.h"
#include "core/protocols/parts/calls/api_request.h"

namespace netsplit::kubernetes {
namespace {

constexpr Label kWebhookFailed{"webhook failed"};
constexpr Duration kCacheCatchesUp = 3s;  // blockTimeout of the watch cache
constexpr std::size_t kRecentIds = 256;
constexpr std::size_t kSharedSpecs = 16;

bool is_write(const Txn::Op& op) { return op.action != Txn::Op::Action::compare; }

void emit_api_request(const Value& message, Status status, Duration took, Outbox& out) {
  constexpr const char* kHttpVerbs[] = {"GET", "POST",   "PATCH", "PUT", "PUT",
                                        "PUT", "DELETE", "POST",  "POST"};          // By Verb.
  constexpr int kHttpCodes[] = {200, 404, 409, 409, 422, 403, 429, 500, 503, 504};  // By Status.
  if (!out.instrumented()) return;
  const auto* request = message.as<Request>();
  out.emit(parts::ApiRequestEnded{request ? kHttpVerbs[static_cast<std::size_t>(request->verb)] : "LIST",
                                  kHttpCodes[static_cast<std::size_t>(status)], took});
}

void respond(NodeId client, const Value& request, Response response, Outbox& out, Duration took = {}) {
  emit_api_request(request, response.status, took, out);
  if (const auto* list = request.as<List>()) return out.send(client, Listed{list->id, response.status});
  response.id = request.as<Request>()->id;
  out.send(client, std::move(response));
}

}  // namespace

void ApiServer::on_request(NodeId from, const Value& message, Outbox& out) {
  const auto* list = message.as<List>();
  const auto* single = message.as<Request>();
  assert(list || single);
  if (!list && is_copy(from, single->id)) return;
  ++requests;
  if (!ready) return respond(from, message, {.status = Status::unavailable, .message = "apiserver not ready"}, out);
  const bool writes = !list && single->verb != Verb::get;
  const std::size_t objects = list ? list_of(cache, *list).objects.size() : 0;
  const User user = list ? list->user : single->user;
  const Job job{.client = from,
                .request = message,
                .user = user,
                .seats = seats_for(config.flow, user, objects),
                .work = writes ? config.work_per_write : config.work_per_object * as_number(objects),
                .ends = out.elapsed() + config.request_timeout};
  if (!flow.arrive(config.flow, job.user, from, {++last_id, job.seats})) {
    ++rejected;
    return respond(from, message, {.status = Status::too_many_requests, .message = "Too many requests"}, out);
  }
  jobs.emplace(last_id, job);
  enter(last_id, Job::Stage::queued, out.elapsed() + config.request_timeout / 4);
}

bool ApiServer::is_copy(NodeId from, std::uint64_t id) {
  KnownRequests& known = known_requests[{from, id >> 32}];
  const auto number = static_cast<std::uint32_t>(id);
  if (number <= known.all_up_to || !known.beyond.insert(number).second) return true;
  // A gap is a request that was lost, or went to another server.
  while (!known.beyond.empty() && (*known.beyond.begin() == known.all_up_to + 1 || known.beyond.size() > kRecentIds))
    known.all_up_to = known.beyond.extract(known.beyond.begin()).value();
  return false;
}

void ApiServer::enter(std::uint64_t id, Job::Stage stage, Time deadline) {
  Job& job = jobs.at(id);
  deadlines.erase({job.deadline, id});
  job.stage = stage;
  job.deadline = std::min(deadline, job.ends);
  deadlines.emplace(job.deadline, id);
}

void ApiServer::begin(std::uint64_t id, Outbox& out) {
  // The server stops working on a request that has timed out.
  const Time begins = std::max(cpu_free, out.elapsed());
  cpu_free = std::min(begins + jobs.at(id).work, std::max(cpu_free, jobs.at(id).ends));
  cpu_work += std::max(cpu_free - begins, Duration{});
  enter(id, Job::Stage::working, cpu_free);
}

void ApiServer::execute(std::uint64_t id, Outbox& out) {
  Job& job = jobs.at(id);
  if (const auto* request = job.request.as<Request>()) {
    job.webhooks = webhooks_for(*request, cache);
    return call_webhooks(id, out);
  }
  // A consistent list asks etcd for its revision, and is then served from the cache (KEP-2340).
  if (job.request.as<List>()->consistent) return store(id, out);
  job.revision = job.request.as<List>()->not_older_than;
  serve_list(id, out);
}

void ApiServer::call_webhooks(std::uint64_t id, Outbox& out) {
  Job& job = jobs.at(id);
  if (job.webhooks.empty()) return store(id, out);
  for (const Webhook& webhook : job.webhooks.front()) {
    const std::uint64_t call = ++last_id;
    calls[call] = id;
    job.asked[call] = {webhook, out.elapsed() + webhook.timeout};
    if (const std::optional<Endpoint> endpoint = ready_endpoint_of(webhook.service, cache, out))
      out.send(endpoint->address,
               PodRequest{endpoint->uid, {.id = call, .operation = id, .patience = webhook.timeout}});
    else
      on_webhook(id, call, service::Status::unavailable,
                 "no endpoints available for service \"" + webhook.service.name + '"', out);
  }
  job.webhooks.erase(job.webhooks.begin());
  await_webhooks(id, out);
}

void ApiServer::on_webhook(std::uint64_t id, std::uint64_t call, service::Status status, std::string_view why,
                           Outbox& out) {
  Job& job = jobs.at(id);
  calls.erase(call);
  const Webhook webhook = std::move(job.asked.extract(call).mapped().first);
  if (status == service::Status::ok) return;
  if (status != service::Status::denied) {
    ++webhook_failures;
    out.note(kWebhookFailed);
  }
  if (job.verdict.status != Status::ok) return;
  if (status == service::Status::denied)
    job.verdict = {.status = Status::forbidden,
                   .message = "admission webhook \"" + webhook.name + "\" denied the request"};
  else if (webhook.fails_closed)
    job.verdict = {
        .status = Status::internal_error,
        .message = "Internal error occurred: failed calling webhook \"" + webhook.name + "\": " + std::string(why)};
}

/// A round ends with its slowest webhook, even if another has refused already.
void ApiServer::await_webhooks(std::uint64_t id, Outbox& out) {
  const Job& job = jobs.at(id);
  Time first = kForever;
  const auto asked = job.asked;
  for (const auto& [call, open] : asked) {
    if (open.second <= out.elapsed())
      on_webhook(id, call, service::Status::late, "context deadline exceeded", out);
    else
      first = std::min(first, open.second);
  }
  if (!job.asked.empty()) return enter(id, Job::Stage::webhook, first);
  if (job.verdict.status != Status::ok) return finish(id, job.verdict, out);
  call_webhooks(id, out);
}

void ApiServer::store(std::uint64_t id, Outbox& out) {
  Job& job = jobs.at(id);
  // After a conflict, trust what etcd returned even if the cache is newer: etcd may have lost its history.
  if (job.stage == Job::Stage::blocked) job.read_from_etcd.clear();
  if (const auto* request = job.request.as<Request>())
    job.decision = decide(*request, {config.registry, cache, job.read_from_etcd, out.now()});
  // Serialize writes to one key, such as a quota. Otherwise all but one would conflict in each round.
  for (const Txn::Op& op : job.decision.txn.ops)
    if (const auto at = writing.find(op.key); is_write(op) && at != writing.end()) {
      at->second.push_back(id);
      return enter(id, Job::Stage::blocked, kForever);
    }
  for (const Txn::Op& op : job.decision.txn.ops)
    if (is_write(op)) writing[op.key];
  if (!job.decision.txn.ops.empty()) share_pod_spec(job.decision.txn.ops.front());
  calls[job.decision.txn.id = job.call = ++last_id] = id;
  out.send(job.member = etcd.server, job.decision.txn);
  enter(id, Job::Stage::storing, out.elapsed() + config.etcd.timeout);
}

/// Admission makes a new spec for each pod. Those of one template are equal, so they can share one copy.
void ApiServer::share_pod_spec(Txn::Op& op) {
  if (op.key.kind != Kind::pod || op.expected != 0 || !op.object) return;
  Object pod = *op.object;
  const auto same = std::find(pod_specs.begin(), pod_specs.end(), pod.spec);
  if (same != pod_specs.end()) {
    pod.spec = *same;
    op.object = Ref(std::move(pod));
    return;
  }
  pod_specs.push_front(pod.spec);
  if (pod_specs.size() > kSharedSpecs) pod_specs.pop_back();
}

void ApiServer::on_stored(std::uint64_t id, const TxnResult& result, Outbox& out) {
  Job& job = jobs.at(id);
  end_call(job);
  if (result.status == Status::unavailable) {
    etcd.failed(job.member, false, out);
    return finish(id, {.status = Status::unavailable, .message = "etcdserver: no leader"}, out);
  }
  job.revision = result.revision;
  if (job.request.as<List>()) return serve_list(id, out);
  const std::vector<Txn::Op>& ops = job.decision.txn.ops;
  if (result.status == Status::conflict) {
    for (std::size_t i = 0; i < ops.size(); ++i) job.read_from_etcd.insert_or_assign(ops[i].key, result.objects[i]);
    return store(id, out);
  }
  if (job.decision.status == Status::conflict) ++conflicts;
  finish(id,
         {.status = job.decision.status,
          .object = result.objects.front(),
          .revision = is_write(ops.front()) ? result.revision : 0,
          .message = job.decision.message},
         out);
}

void ApiServer::end_call(Job& job) {
  if (calls.erase(std::exchange(job.call, 0)) == 0) return;
  for (const Txn::Op& op : job.decision.txn.ops) {
    if (!is_write(op)) continue;
    const auto waiting = writing.extract(op.key);
    unblocked.insert(unblocked.end(), waiting.mapped().begin(), waiting.mapped().end());
  }
}

void ApiServer::serve_list(std::uint64_t id, Outbox& out) {
  const Job& job = jobs.at(id);
  if (job.revision > cache.revision) {
    catching_up.emplace(job.revision, id);
    return enter(id, Job::Stage::catching_up, out.elapsed() + kCacheCatchesUp);
  }
  emit_api_request(job.request, Status::ok, out.elapsed() - (job.ends - config.request_timeout), out);
  out.send(job.client, list_of(cache, *job.request.as<List>()));
  forget(id);
}

void ApiServer::on_deadline(std::uint64_t id, Outbox& out) {
  const Job& job = jobs.at(id);
  if (job.stage == Job::Stage::queued) {
    ++rejected;
    return finish(id, {.status = Status::too_many_requests, .message = "Too many requests"}, out);
  }
  if (out.elapsed() < job.ends) {
    if (job.stage == Job::Stage::working) return execute(id, out);
    if (job.stage == Job::Stage::webhook) return await_webhooks(id, out);
    if (job.stage == Job::Stage::storing) {
      etcd.failed(job.member, true, out);
      reflector.follow(etcd, 0, out);
    }
  }
  finish(id, {.status = Status::timeout, .message = "request did not complete within the allotted timeout"}, out);
}

void ApiServer::finish(std::uint64_t id, Response response, Outbox& out) {
  response.incarnation = watchers.incarnation;
  const Job& job = jobs.at(id);
  if (const auto* r = job.request.as<Request>(); r && r->verb == Verb::remove && r->object->key.kind == Kind::pod)
    pod_deletions.add((out.elapsed() - (job.ends - config.request_timeout)).count());
  respond(job.client, job.request, std::move(response), out, out.elapsed() - (job.ends - config.request_timeout));
  forget(id);
}

void ApiServer::forget(std::uint64_t id) {
  Job& job = jobs.at(id);
  end_call(job);
  for (const auto& [call, open] : job.asked) calls.erase(call);
  if (job.stage == Job::Stage::queued)
    flow.withdraw(job.user, job.client, id);
  else
    flow.release(job.user, job.seats);
  deadlines.erase({job.deadline, id});
  catching_up.erase({job.revision, id});
  jobs.erase(id);
}

}  // namespace netsplit::kubernetes
