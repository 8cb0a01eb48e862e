#include "core/protocols/kafka/health/cluster_view.h"

#include <fmt/format.h>

#include "core/protocols/kafka/clients/poll_time.h"
#include "core/protocols/kafka/controller.h"

namespace netsplit::kafka {
namespace {

std::string_view copies_setting(std::string_view topic) {
  if (topic == kOffsetsTopic) return "offsets.topic.replication.factor";
  return topic == kTransactionsTopic ? "transaction.state.log.replication.factor" : "the topic's replication factor";
}

}  // namespace

const Broker* ClusterView::serving(NodeId id) const {
  const Broker* broker = running<Broker>(id);
  return broker && (broker->stage == Broker::Stage::serving || broker->stage == Broker::Stage::shutting_down) ? broker
                                                                                                              : nullptr;
}

const Broker* ClusterView::leader(PartitionId id) const {
  const Broker* broker = serving(image.partitions[id].leader);
  return broker && broker->leads(id) ? broker : nullptr;
}

Obstacle ClusterView::obstacle(PartitionId id) const {
  using Kind = Obstacle::Kind;
  const PartitionState& state = image.partitions[id];
  if (state.leader == kNobody) return {Kind::no_leader, state.last_leader};
  if (!serving(state.leader)) return {Kind::leader_down, state.leader};
  if (state.isr.size() < image.min_isr(state)) {
    const auto out =
        std::find_if(state.replicas.begin(), state.replicas.end(), [&](NodeId r) { return !has(state.isr, r); });
    return {Kind::too_few_in_sync, out == state.replicas.end() ? state.leader : *out};
  }
  for (const NodeId follower : state.isr)
    if (!serving(follower)) return {Kind::follower_down, follower};
  return {};
}

Duration ClusterView::failover() const {
  return std::clamp<Duration>(controllers.broker_session_timeout + 3s, 10s, 25s);
}

HealthCondition ClusterView::not_started(HealthCondition condition, Time since, bool explained) const {
  condition.starting = is_starting(since) && !explained;
  condition.tolerated = is_starting(since) ? failover() : Duration{};
  return condition;
}

std::string ClusterView::cause_in_client(NodeId node, const ClientSettings& settings, const Cluster& client) const {
  if (const NodeId broker = client.suspect; broker != kNobody && settings.request_timeout < kOrdinaryRequestTimeout) {
    const Network& network = world.network();
    const Duration round_trip =
        mean_of(network.profile(node, broker).latency) + mean_of(network.profile(broker, node).latency);
    // A request may have to connect first, and then to wait for the followers.
    if (settings.request_timeout < 3 * round_trip)
      return fmt::format(
          "{} gives up on a request after request.timeout.ms ({}), and one round trip to a broker alone takes about {}",
          called(node), time_in_words(settings.request_timeout), time_in_words(round_trip));
  }
  const Duration backoff = settings.backoff(1);
  if (!client.stale || backoff <= kOrdinaryBackoff) return {};
  return fmt::format("{} asks for metadata again only after retry.backoff.ms ({})", called(node),
                     time_in_words(backoff));
}

NodeId ClusterView::awaited_in_vain(const Cluster& client, Lane lane) const {
  // Without a new leader there is no other broker to ask, so the wait costs nothing.
  const auto has_successor = [&](NodeId broker) {
    for (PartitionId id = 0; id < image.partitions.size(); ++id)
      if (has(image.partitions[id].replicas, broker) && !image.topic_of(id).is_internal() && leader(id)) return true;
    return false;
  };
  for (const Calls::Connection& c : client.calls.connections)
    if (c.lane == lane && !c.calls.empty() && !image.is_active(c.server) && has_successor(c.server)) return c.server;
  return kNobody;
}

std::string ClusterView::cause_of_wait(NodeId client, NodeId broker, Duration timeout) const {
  return fmt::format("{}, and {} waits for its answer for up to request.timeout.ms ({}) before it asks another broker",
                     absence(broker), called(client), time_in_words(timeout));
}

std::string ClusterView::absence(NodeId id) const {
  if (index_of(id) >= world.nodes()) return "its broker is away";
  if (world.state(id) == HostState::paused) return called(id) + " is paused";
  if (world.state(id) != HostState::up) return called(id) + " is down";
  const Broker* broker = running<Broker>(id);
  if (broker && broker->stage == Broker::Stage::starting) return called(id) + " is starting";
  if (!serving(id)) return called(id) + " is stopped";
  return called(id) + (image.is_active(id) ? " has not caught up" : " is fenced");
}

std::string ClusterView::quorum_problem() const {
  std::size_t up = 0;
  bool active = false;
  for (const NodeId id : controllers.members) {
    const Controller* controller = running<Controller>(id);
    up += controller ? 1 : 0;
    active = active || (controller && controller->is_active());
  }
  const std::size_t voters = controllers.members.size();
  if (2 * up > voters) return active ? "" : "no controller is active";
  if (voters == 1) return "the only controller is down";
  return fmt::format("{} of {} controllers are down, so they have no majority", voters - up, voters);
}

bool ClusterView::holds_up_topics(NodeId broker) const {
  for (PartitionId id = 0; id < image.partitions.size(); ++id)
    if (!image.topic_of(id).is_internal() && obstacle(id).broker == broker) return true;
  return false;
}

std::string ClusterView::cause(PartitionId id, Obstacle why) const {
  using Kind = Obstacle::Kind;
  const PartitionState& state = image.partitions[id];
  const Topic& topic = image.topic_of(id);
  if (state.replicas.size() == 1)
    return fmt::format("{} is 1, so {} has only one replica, and {}", copies_setting(topic.name), image.name_of(id),
                       absence(state.replicas.front()));
  const auto too_few = [&](std::size_t left, std::string_view how) {
    return fmt::format("{} is {} and only {} of {} replicas {} {}: {}",
                       topic.name == kTransactionsTopic ? "transaction.state.log.min.isr" : "min.insync.replicas",
                       topic.config.min_insync_replicas, left, state.replicas.size(), left == 1 ? "is" : "are", how,
                       absence(why.broker));
  };
  if (why.kind == Kind::too_few_in_sync) return too_few(state.isr.size(), "in sync");
  if (const std::string quorum = quorum_problem(); !quorum.empty())
    return fmt::format("{}, and nobody can replace it: {}", absence(why.broker), quorum);
  // The end of the broker's session does not help if too few replicas are left after it.
  const auto running_replicas = static_cast<std::size_t>(
      std::count_if(state.replicas.begin(), state.replicas.end(), [&](NodeId r) { return serving(r) != nullptr; }));
  if (why.kind != Kind::no_leader && running_replicas > 0 && running_replicas < image.min_isr(state))
    return too_few(running_replicas, "running");
  const std::string session = time_in_words(controllers.broker_session_timeout);
  const std::string name = image.name_of(id);
  if (why.kind == Kind::leader_down)
    return fmt::format("for {}, the leader {}, and another is elected only after broker.session.timeout.ms ({})", name,
                       absence(why.broker), session);
  if (why.kind == Kind::follower_down)
    return fmt::format(
        "for {}, the follower {}, and acks=all waits for it until broker.session.timeout.ms ({}) has passed", name,
        absence(why.broker), session);
  if (why.kind == Kind::follower_behind)
    return fmt::format(
        "for {}, the follower {} does not keep up, and acks=all waits for it until replica.lag.time.max.ms ({}) has "
        "passed",
        name, called(why.broker), time_in_words(brokers.replica_lag_time_max));
  if (std::none_of(state.replicas.begin(), state.replicas.end(), [&](NodeId r) { return image.is_active(r); }))
    return fmt::format("the brokers of all {} replicas of {} are down or fenced", state.replicas.size(), name);
  return fmt::format(
      "no replica of {} that was in sync is available, and unclean.leader.election.enable=false rules out the others",
      name);
}

std::string ClusterView::cause_of_missing(std::string_view topic) const {
  if (std::string quorum = quorum_problem(); !quorum.empty()) return quorum;
  const auto there = std::count_if(brokers.members.begin(), brokers.members.end(),
                                   [&](NodeId id) { return serving(id) && image.is_active(id); });
  const std::optional<NewTopic> wanted = brokers.topic(topic);
  if (!wanted || wanted->replication_factor <= there) return {};
  return fmt::format("{} is {} and only {} of {} brokers {} available", copies_setting(topic),
                     wanted->replication_factor, there, brokers.members.size(), there == 1 ? "is" : "are");
}

void ClusterView::check_coordinator(std::string_view internal, std::string_view key, const HealthCondition& condition,
                                    ProbeReport& report) const {
  const std::optional<PartitionId> home = image.home_of(internal, key);
  const Obstacle why = home ? obstacle(*home) : Obstacle{};
  if (home && !why) return;
  HealthCondition raised = condition;
  raised.node = why.broker;
  raised.tolerated = failover();
  raised.starting = condition.starting && !home;
  report.raise(raised, [&] {
    std::string symptom = fmt::format("{} has no working coordinator", condition.subject);
    // The user's own partitions give this cause. Given for the group, too, it would be taken for that of the producers' outage.
    if (home && internal == kOffsetsTopic && image.partitions[*home].replicas.size() > 1 && holds_up_topics(why.broker))
      return Diagnosis{std::move(symptom)};
    std::string text = home ? cause(*home, why) : cause_of_missing(internal);
    // Without the partition's name, its leader and followers would be taken for those of the user's topic.
    if (home && text.find(image.name_of(*home)) == std::string::npos)
      text = fmt::format("for {}, {}", image.name_of(*home), text);
    return Diagnosis{std::move(symptom), std::move(text)};
  });
}

}  // namespace netsplit::kafka
