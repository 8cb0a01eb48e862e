// A suspect changes its setting at all who have it. So its words name no node and no topic: that might be the wrong one.
#include "core/protocols/kafka/suspects.h"

#include <algorithm>

#include "core/protocols/kafka/broker.h"
#include "core/protocols/kafka/claims.h"
#include "core/protocols/kafka/consumer.h"
#include "core/protocols/kafka/controller.h"
#include "core/protocols/kafka/producer.h"
#include "core/protocols/kafka/shop.h"

namespace netsplit::kafka {
namespace {

constexpr std::int64_t kUsualCopies = 3;

/// A client that writes, and the topic as its brokers create it.
struct TopicWriter {
  ProducerSettings settings;
  NewTopic topic;
  std::int64_t brokers = 0;
};

std::vector<TopicWriter> writers_in(const WorldSpec& spec) {
  std::vector<TopicWriter> writers;
  const auto add = [&](const auto& config, const std::string& name) {
    const std::vector<NodeId>& servers = config.client.servers;
    const Broker* broker = servers.empty() ? nullptr : spec.roles[index_of(servers.front())].as<Broker>();
    if (!broker || name.empty()) return;
    if (const std::optional<NewTopic> topic = broker->config.topic(name))
      writers.push_back({config.producer, *topic, std::ssize(broker->config.members)});
  };
  for_each_of<Producer>(spec, [&](NodeId, const Producer& p) { add(p.config, p.config.topic); });
  for_each_of<Shop>(spec, [&](NodeId, const Shop& s) { add(s.config, s.config.topic); });
  for_each_of<Consumer>(spec, [&](NodeId, const Consumer& c) {
    add(c.config, c.config.output);
    if (c.config.on_failure == ConsumerConfig::OnFailure::dead_letter) add(c.config, c.config.dead_letters);
  });
  return writers;
}

using OtherSpec = std::function<void(WorldSpec&)>;

OtherSpec with_producers(void (*change)(ProducerSettings&)) {
  return [change](WorldSpec& other) {
    const auto in_config = [&](auto& config) { change(config.producer); };
    reconfigure<Producer>(other, in_config);
    reconfigure<Shop>(other, in_config);
    reconfigure<Consumer>(other, in_config);
  };
}

OtherSpec with_consumers(void (*change)(ConsumerConfig&)) {
  return [change](WorldSpec& other) { reconfigure<Consumer>(other, change); };
}

OtherSpec with_topics(void (*change)(NewTopic&, std::int64_t brokers)) {
  return [change](WorldSpec& other) {
    reconfigure<Broker>(other, [&](BrokerConfig& c) {
      change(c.usual, std::ssize(c.members));
      for (NewTopic& topic : c.topics) change(topic, std::ssize(c.members));
    });
  };
}

std::vector<std::string> claim_names(std::initializer_list<const Label*> claims) {
  std::vector<std::string> names;
  names.reserve(claims.size());
  for (const Label* claim : claims) names.emplace_back(claim->name);
  return names;
}

std::vector<std::string> claims_of_loss() {
  return claim_names({&kNoRecordLost, &kReadRecordsStay, &kNoRecordSkipped});
}

template <class Test>
bool any_writer(const std::vector<TopicWriter>& writers, const Test& test) {
  return std::any_of(writers.begin(), writers.end(), test);
}

void suspect_acks(const std::vector<TopicWriter>& writers, std::vector<SuspectSetting>& suspects) {
  const bool none = any_writer(writers, [](const TopicWriter& w) { return w.settings.acks == Acks::none; });
  const bool one = any_writer(writers, [](const TopicWriter& w) { return w.settings.acks == Acks::leader; });
  if (!none && !one) return;
  suspects.push_back({
      .claims = claims_of_loss(),
      .what = !one    ? "a producer had acks=0, so a record counted as written once it was sent"
              : !none ? "a producer had acks=1, so a record counted as written once the leader alone had it"
                      : "producers had acks=0 and acks=1, so a record counted as written before any follower had it",
      .cure = "acks=all",
      .otherwise = with_producers([](ProducerSettings& p) {
        p.acks = Acks::all;
        // That turns idempotence on, which no producer can have with more requests in flight.
        if (p.max_in_flight > as_number(kBatchesRemembered)) p.enable_idempotence = false;
      }),
  });
}

void suspect_topics(const WorldSpec& spec, const std::vector<TopicWriter>& writers,
                    std::vector<SuspectSetting>& suspects) {
  if (any_writer(writers, [](const TopicWriter& w) { return w.topic.replication_factor == 1 && w.brokers > 1; }))
    suspects.push_back({
        .claims = claims_of_loss(),
        .what = "a topic had a replication factor of 1, so only one broker had each record",
        .cure = "copies on other brokers",
        .otherwise = with_topics([](NewTopic& topic, std::int64_t brokers) {
          if (topic.replication_factor == 1) topic.replication_factor = std::min(brokers, kUsualCopies);
        }),
    });
  if (any_writer(writers, [](const TopicWriter& w) {
        return w.topic.replication_factor > 1 && w.topic.config.min_insync_replicas == 1;
      }))
    suspects.push_back({
        .claims = claims_of_loss(),
        .what = "a topic had min.insync.replicas=1, so a leader that was alone in the ISR could commit records",
        .cure = "min.insync.replicas=2",
        .otherwise = with_topics([](NewTopic& topic, std::int64_t) {
          if (topic.replication_factor > 1 && topic.config.min_insync_replicas == 1)
            topic.config.min_insync_replicas = 2;
        }),
    });
  if (!any_writer(writers, [](const TopicWriter& w) { return w.topic.config.unclean_leader_election; })) return;
  for_each_of<Controller>(spec, [&](NodeId id, const Controller&) {
    suspects.push_back({
        .node = id,
        .claims = claims_of_loss(),
        .sign = "unclean election",
        .what = called(id) + " elected a leader that was not in sync",
        .cure = "unclean.leader.election.enable=false",
        .otherwise = with_topics([](NewTopic& topic, std::int64_t) { topic.config.unclean_leader_election = false; }),
    });
  });
}

void suspect_retries(const std::vector<TopicWriter>& writers, std::vector<SuspectSetting>& suspects) {
  // With acks=0 no answer is waited for, so none is missed.
  const auto repeats = [](const TopicWriter& w) {
    return !w.settings.idempotent() && w.settings.retries > 0 && w.settings.acks != Acks::none;
  };
  if (!any_writer(writers, repeats)) return;
  SuspectSetting suspect{
      .claims = claim_names({&kWrittenOnce, &kProcessedOnce}),
      .what = "a producer had retries without idempotence, so the leader could not tell a retry from a new batch",
      .cure = "enable.idempotence=true and acks=all",
      .otherwise = with_producers([](ProducerSettings& p) {
        if (p.retries == 0 || p.acks == Acks::none) return;
        p.enable_idempotence = true;
        p.acks = Acks::all;
        p.max_in_flight = std::min(p.max_in_flight, as_number(kBatchesRemembered));
      }),
  };
  suspects.push_back(suspect);
  if (!any_writer(writers, [&](const TopicWriter& w) { return repeats(w) && w.settings.max_in_flight > 1; })) return;
  suspect.claims = claim_names({&kInOrderWithinAKey});
  suspect.what = "a producer had retries without idempotence, so a later batch could overtake one that had failed";
  suspects.push_back(std::move(suspect));
}

void suspect_consumer(const ConsumerConfig& config, bool transactions, std::vector<SuspectSetting>& suspects) {
  const ConsumerSettings& settings = config.consumer;
  if (transactions && !settings.read_committed)
    suspects.push_back({
        .claims = claim_names({&kNoAbortedRead}),
        .what = "a consumer had isolation.level=read_uncommitted, so it did not wait for transactions to end",
        .cure = "isolation.level=read_committed",
        .otherwise = with_consumers([](ConsumerConfig& c) { c.consumer.read_committed = true; }),
    });
  if (settings.group.empty()) return;
  if (settings.reset == ConsumerSettings::Reset::latest)
    suspects.push_back({
        .claims = claim_names({&kNoRecordSkipped}),
        .what = "a consumer had auto.offset.reset=latest, so without a valid offset it went to the end of the log",
        .cure = "auto.offset.reset=earliest",
        .otherwise = with_consumers([](ConsumerConfig& c) {
          if (c.consumer.reset == ConsumerSettings::Reset::latest) c.consumer.reset = ConsumerSettings::Reset::earliest;
        }),
    });
  if (settings.auto_commit && !config.in_transactions())
    suspects.push_back({
        .claims = claim_names({&kProcessedOnce}),
        .what = "a consumer had enable.auto.commit=true, so its committed offsets lagged behind what it had processed",
        .cure = "a commit after the records of each poll",
        .otherwise = with_consumers([](ConsumerConfig& c) {
          if (std::exchange(c.consumer.auto_commit, false)) c.commit = ConsumerConfig::Commit::after;
        }),
    });
}

}  // namespace

void list_suspects(const WorldSpec& spec, std::vector<SuspectSetting>& suspects) {
  const std::vector<TopicWriter> writers = writers_in(spec);
  suspect_acks(writers, suspects);
  suspect_topics(spec, writers, suspects);
  suspect_retries(writers, suspects);
  const bool transactions = any_writer(writers, [](const TopicWriter& w) { return w.settings.transactional(); });
  for_each_of<Consumer>(spec, [&](NodeId, const Consumer& c) { suspect_consumer(c.config, transactions, suspects); });
}

}  // namespace netsplit::kafka
