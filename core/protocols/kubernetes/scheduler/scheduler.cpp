#include "core/protocols/kubernetes/scheduler/scheduler.h"

#include <algorithm>

#include "core/protocols/kubernetes/client/backoff.h"

namespace netsplit::kubernetes {
namespace {

constexpr Label kSchedulingQueueDue{"scheduling queue"};
constexpr Label kPreemptsPods{"preempts"};
constexpr Label kFindsNoNode{"finds no node"};
constexpr Kinds kSchedulerKinds = bit(Kind::node) | bit(Kind::pod) | bit(Kind::service) | bit(Kind::replica_set) |
                                  bit(Kind::stateful_set) | bit(Kind::disruption_budget) | bit(Kind::claim);
// Attempts that write nothing are not held back by the rate limit.
constexpr int kAttemptsAtOnce = 100;
constexpr Duration kBetweenBatchesOfAttempts = 100ms;

constexpr Unfit kCuredByArrival = unfit::kSpread | unfit::kPodAffinity;
constexpr Unfit kCuredByNeighbours = kCuredByArrival | unfit::kAntiAffinity | unfit::kOthersAntiAffinity;
constexpr Unfit kCuredByDeparture = kCuredByNeighbours | unfit::kResources | unfit::kPorts | unfit::kClaimInUse;

/// The filters whose result this change of a node may improve. A heartbeat affects none.
Unfit filters_affected_by_node(const Change& change) {
  if (!change.before) return unfit::kAny;
  if (!change.after) return kCuredByNeighbours;
  const NodeStatus& before = node_status(*change.before);
  const NodeStatus& after = node_status(*change.after);
  Unfit cured = 0;
  if (change.before->labels != change.after->labels)
    cured |= unfit::kNodeAffinity | unfit::kSpreadLabel | unfit::kVolume | kCuredByNeighbours;
  if (change.before->spec != change.after->spec) cured |= unfit::kCordoned | unfit::kTaint;
  if (before.allocatable != after.allocatable || before.most_pods != after.most_pods ||
      before.extended != after.extended)
    cured |= unfit::kResources;
  return cured;
}

Unfit filters_affected_by_pod(const Change& change) {
  const auto takes_room = [](const Ref& pod) { return !pod->node.empty() && !is_finished(*pod); };
  if (!takes_room(change.before)) return takes_room(change.after) ? kCuredByArrival : 0;
  if (!takes_room(change.after)) return kCuredByDeparture;
  if (change.before->labels != change.after->labels) return kCuredByNeighbours;
  return change.before->is_terminating() != change.after->is_terminating() ? unfit::kSpread : 0;
}

/// A node with the highest total, chosen uniformly among ties.
const std::string& best_node(const std::vector<scheduling::Feasible>& nodes, Outbox& out) {
  std::vector<const Attempt::Examined*> best;
  for (const scheduling::Feasible& node : nodes) {
    if (!best.empty() && node.row->total > best[0]->total) best.clear();
    if (best.empty() || node.row->total == best[0]->total) best.push_back(node.row);
  }
  return *best[static_cast<std::size_t>(best.size() > 1 ? out.pick(best.size()) : 0)]->node;
}

}  // namespace

void Scheduler::Config::options(Options& o) {
  static constexpr std::array<std::string_view, 2> kStrategies{"LeastAllocated", "MostAllocated"};
  static constexpr std::array<std::string_view, kScorePlugins.size()> kWeights{
      "taint_toleration_weight",   "node_affinity_weight",      "pod_topology_spread_weight",
      "inter_pod_affinity_weight", "node_resources_fit_weight", "balanced_allocation_weight",
      "image_locality_weight"};
  o.nodes("members", members, "Its copies; all of this role when left out.");
  api.options(o);
  election.options(o);
  o.integer("kube-api-qps", qps, 1, 100'000, "How many requests a second it may make.");
  o.integer("kube-api-burst", burst, 1, 100'000, "How many it may make at once.");
  o.integer("percentage_of_nodes_to_score", percentage_of_nodes, 0, 100,
            "It stops looking when this share of the nodes fit, and at least 100. With 0, the share falls from 50% as "
            "the cluster grows.");
  o.duration("pod_initial_backoff", initial_backoff, 1s, 1h, "How long a pod waits after its first failed attempt.");
  o.duration("pod_max_backoff", max_backoff, 1s, 1h, "That wait doubles with each failure, up to this.");
  o.duration("pod-max-in-unschedulable-pods-duration", max_unschedulable, 1s, 24h,
             "After so long, a pod that fit nowhere is tried again even if nothing has changed.");
  o.one_of("scoring_strategy", scoring.strategy, kStrategies,
           "Whether NodeResourcesFit prefers empty nodes or full ones.");
  o.flag("worst_placement", scoring.packs,
         "Whether it ignores all scores, and takes the first node by zone and name that passes the filters. This "
         "stands for a cluster whose other nodes happen to be full.");
  for (std::size_t i = 0; i < kWeights.size(); ++i)
    o.integer(kWeights[i], scoring.weights[i], 0, 100, "How much this plugin's score counts; 0 turns it off.");
}

std::optional<ConfigProblem> scheduler_problem(std::span<const Role> roles, NodeId node) {
  const Scheduler::Config& config = roles[index_of(node)].as<Scheduler>()->config;
  if (config.max_backoff < config.initial_backoff)
    return ConfigProblem{"pod_max_backoff", "found less than pod_initial_backoff, expected at least as much"};
  return config.election.problem();
}

void Scheduler::start(Outbox& out) {
  client.start(config.api, User::controller, 0, out);
  election.start(config.election, "kube-scheduler", client, out);
}

bool Scheduler::receive(NodeId, const Value& message, Outbox& out) {
  if (!client.is_started()) return true;
  if (!client.receive(message, out)) return is_api_answer(message);
  settle(out);
  return true;
}

void Scheduler::timeout(Timer timer, Outbox& out) {
  if (timer.is(kSchedulingQueueDue))
    deadline_timer.fired();
  else if (!client.timeout(timer, out))
    election.timeout(timer, client, out);
  settle(out);
}

void Scheduler::settle(Outbox& out) {
  if (election.standing == LeaderElection::Standing::lost) {
    *this = {.config = std::move(config), .events = std::move(events), .attempts = std::move(attempts)};
    return start(out);
  }
  for (const Change& change : std::exchange(client.changes, {})) notice(change, out);
  for (const Client::Answer& answer : std::exchange(client.answers, {}))
    if (!election.on_answer(answer, client, out)) on_answer(answer, out);
  if (election.leads() && client.reflector.phase == Reflector::Phase::off) client.watch({kSchedulerKinds}, out);
  const Time now = out.elapsed();
  Time wake = kForever;
  for (int tried = 0;;) {
    wake = queue.advance(now);
    if (unsent.empty() && queue.active.empty()) break;
    const Time allowed =
        tried == kAttemptsAtOnce ? now + kBetweenBatchesOfAttempts : limit.next(config.qps, config.burst);
    if (allowed > now) {
      wake = allowed;
      break;
    }
    if (unsent.empty()) {
      schedule(queue.first(), out);
      ++tried;
    }
    if (unsent.empty()) continue;
    limit.take(now, config.qps);
    sent[client.send(std::move(unsent.front().request), out)] = unsent.front().pod;
    unsent.pop_front();
  }
  deadline_timer.set(wake, {kSchedulingQueueDue}, out);
}

void Scheduler::notice(const Change& change, Outbox& out) {
  const Kind kind = change.object().key.kind;
  if (kind == Kind::pod) notice_pod(change, out);
  node_index.value.notice(change);
  if (kind == Kind::claim && !change.after) queue.wake_all(unfit::kVolume);
  if (kind == Kind::pod || kind == Kind::node)
    queue.wake_all(kind == Kind::pod ? filters_affected_by_pod(change) : filters_affected_by_node(change));
}

void Scheduler::notice_pod(const Change& change, Outbox& out) {
  const Ref& pod = change.after;
  const bool waits = pod && pod->node.empty() && is_active(*pod);
  Entry* entry = queue.find(change.object().uid);
  if (!entry && waits) {
    entry = &(queue.entries[pod->uid] = {.pod = pod, .since = out.elapsed()});
    queue.move(*entry, scheduling::Queue::Stage::active);
    nominate(*entry, pod_status(*pod).nominated_node);
  } else if (entry && waits) {
    if (std::exchange(entry->pod, pod)->labels == pod->labels) return;
    queue.wake(*entry);
    node_index.value.nominate(pod, entry->nominated, entry->nominated);
    if (entry->node.empty()) return;
    node_index.value.remove(pod->uid, entry->node);
    node_index.value.add(pod, entry->node);
  } else if (entry) {
    const Uid uid = entry->pod->uid;
    nominate(*entry, {});
    queue.move(*entry, scheduling::Queue::Stage::assumed);
    node_index.value.remove(uid, entry->node);
    if (!entry->node.empty() && entry->node != pod->node) queue.wake_all(kCuredByDeparture);
    queue.entries.erase(uid);
  }
}

void Scheduler::on_answer(const Client::Answer& answer, Outbox& out) {
  const auto call = sent.extract(answer.request.id);
  if (!call) return;
  const Object& object = *answer.request.object;
  Entry* entry = queue.find(call.mapped());
  const bool binds = answer.request.verb == Verb::bind;
  if (answer.ok() && binds) {
    ++bound;
    record(object.key, false, "Scheduled",
           "Successfully assigned " + object.key.space + '/' + object.key.name + " to " + object.node, out);
  }
  if (answer.ok() || !entry) return;
  if (!binds) return queue.wake(*entry);
  // If the binding took effect after all, the watch will show it.
  record(object.key, true, "FailedScheduling", "running Bind plugin \"DefaultBinder\": " + answer.response.message,
         out);
  node_index.value.remove(object.uid, std::exchange(entry->node, {}));
  queue.wake_all(kCuredByDeparture);
  back_off(*entry, out);
  queue.move(*entry, scheduling::Queue::Stage::backing_off, entry->backed_off);
}

std::vector<scheduling::Slot> Scheduler::search(scheduling::Filters& filters, const Entry& entry, Attempt& attempt) {
  scheduling::NodeIndex& nodes = node_index.value;
  std::vector<scheduling::Slot> slots;
  const auto examine = [&](scheduling::Slot slot) {
    const Unfit why = filters.check(slot);
    slots.push_back(slot);
    attempt.examined.push_back(scheduling::examined(filters, slot, why, attempt));
    return why == 0;
  };
  const std::string& only = filters.spec.placement.only_node;
  const scheduling::NodeInfo* first = nodes.find(only.empty() ? entry.nominated : only);
  if (first && (!only.empty() || filters.check(nodes.slot_of(*first)) == 0)) examine(nodes.slot_of(*first));
  const std::vector<scheduling::Slot>& order = nodes.order();
  if (!only.empty() || !slots.empty() || order.empty()) return slots;
  std::size_t missing = scheduling::enough_nodes(order.size(), config.percentage_of_nodes);
  slots.reserve(order.size());
  attempt.examined.reserve(missing);
  auto at = static_cast<std::size_t>(next_node % order.size());
  for (; missing > 0 && slots.size() < order.size(); at = at + 1 == order.size() ? 0 : at + 1)
    missing -= examine(order[at]) ? 1 : 0;
  next_node = at;
  return slots;
}

void Scheduler::schedule(Entry& entry, Outbox& out) {
  queue.move(entry, scheduling::Queue::Stage::assumed);
  Attempt attempt{.pod = entry.pod->key, .uid = entry.pod->uid, .at = out.now()};
  attempt.nodes = as_number(node_index.value.order().size());
  scheduling::Filters filters(node_index.value, entry.pod);
  const std::vector<scheduling::Slot> slots = search(filters, entry, attempt);
  std::vector<scheduling::Feasible> feasible;
  feasible.reserve(slots.size());
  for (std::size_t i = 0; i < slots.size(); ++i)
    if (attempt.examined[i].unfit == 0) feasible.push_back({slots[i], &attempt.examined[i]});
  if (feasible.empty()) {
    fail(entry, scheduling::preempt(filters, client.cache, attempt, slots, entry.nominated, out), attempt, out);
  } else {
    scheduling::score(filters, client.cache, config.scoring, feasible);
    entry.node = attempt.node = best_node(feasible, out);
    attempt.result = Attempt::Result::scheduled;
    attempt.message = "Successfully assigned " + attempt.pod.space + '/' + attempt.pod.name + " to " + attempt.node;
    node_index.value.add(entry.pod, entry.node);
    nominate(entry, {});
    unsent.push_back(
        {{Verb::bind, Ref(Object{.key = attempt.pod, .uid = attempt.uid, .node = entry.node})}, attempt.uid});
  }
  attempts.record(std::move(attempt));
}

void Scheduler::fail(Entry& entry, const scheduling::Preemption& preemption, Attempt& attempt, Outbox& out) {
  std::map<std::string, std::int64_t> reasons = scheduling::count_reasons(attempt);
  reasons["node(s) didn't satisfy plugin(s) [NodeAffinity]"] = attempt.nodes - as_number(attempt.examined.size());
  attempt.message = scheduling::unavailable_message(attempt.nodes, reasons);
  if (!preemption.message.empty()) attempt.message += " preemption: " + preemption.message;
  if (attempt.nodes == 0) attempt.message = "no nodes available to schedule pods";
  attempt.node = preemption.node;
  if (!attempt.node.empty()) attempt.result = Attempt::Result::nominated;
  for (const Ref& victim : preemption.victims) {
    attempt.victims.push_back(victim->key);
    if (victim->is_terminating()) continue;
    ++preempted;
    unsent.push_back({{Verb::remove, Ref(Object{.key = victim->key, .uid = victim->uid})}, attempt.uid});
    record(victim->key, false, "Preempted",
           "Preempted by " + attempt.pod.space + '/' + attempt.pod.name + " on node " + attempt.node, out);
  }
  if (!preemption.victims.empty()) {
    out.note(kPreemptsPods, preemption.victims.size());
    // Nominated pods of lower priority lose their place and are queued again. That changes the list, so iterate over a copy.
    for (const scheduling::PodInfo& other : std::vector(node_index.value.find(attempt.node)->nominees))
      if (other.priority < pod_spec(*entry.pod).priority) nominate(*queue.find(other.uid), {});
  } else if (entry.failures == 0) {
    out.note(kFindsNoNode);
  }
  nominate(entry, attempt.node);
  ++failed_attempts;
  record(attempt.pod, true, "FailedScheduling", attempt.message, out);
  entry.refused = attempt.examined.empty() ? unfit::kNodeAffinity : 0;
  for (const Attempt::Examined& row : attempt.examined) entry.refused |= row.unfit;
  report(entry, attempt.message);
  back_off(entry, out);
  queue.move(entry, scheduling::Queue::Stage::unschedulable,
             std::max(entry.backed_off, out.elapsed() + config.max_unschedulable));
}

void Scheduler::back_off(Entry& entry, Outbox& out) {
  entry.since = out.elapsed();
  entry.backed_off = entry.since + exponential_backoff(config.initial_backoff, entry.failures++, config.max_backoff);
}

void Scheduler::nominate(Entry& entry, const std::string& node) {
  if (entry.nominated == node) return;
  if (!entry.nominated.empty() && entry.nominated != entry.node) queue.wake_all(kCuredByDeparture);
  node_index.value.nominate(entry.pod, entry.nominated, node);
  entry.nominated = node;
}

/// Writes the status only if the pod is unchanged: a late write must not replace what a kubelet has reported since.
void Scheduler::report(const Entry& entry, const std::string& message) {
  PodStatus status = pod_status(*entry.pod);
  status.reason = "Unschedulable";
  status.message = message;
  status.unfit.value = entry.refused;
  status.nominated_node = entry.nominated;
  if (status == pod_status(*entry.pod)) return;
  Object pod = *entry.pod;
  pod.status = Stanza::of(std::move(status));
  unsent.push_back({{Verb::update_status, Ref(std::move(pod))}, entry.pod->uid});
}

void Scheduler::record(const Key& about, bool warning, std::string reason, std::string message, Outbox& out) {
  events.record({out.now(), about, warning, std::move(reason), std::move(message), "default-scheduler"});
}

void Scheduler::describe(Describer& d) const {
  election.describe(d);
  client.describe(d);
  const std::int64_t parked = queue.count_unschedulable();
  d.number("pending pods", as_number(queue.entries.size()));
  d.number("backing off", as_number(queue.dues.size()) - parked);
  d.number("unschedulable", parked, {}, parked > 0 ? Tone::bad : Tone::plain);
  d.number("pods bound", bound);
  d.number("failed attempts", failed_attempts);
  d.number("pods preempted", preempted);
  attempts.describe(d);
}

}  // namespace netsplit::kubernetes
