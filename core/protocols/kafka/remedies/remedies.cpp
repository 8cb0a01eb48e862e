#include "core/protocols/kafka/remedies/remedies.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/protocols/kafka/broker.h"
#include "core/protocols/kafka/consumer.h"
#include "core/protocols/kafka/controller.h"
#include "core/protocols/kafka/poll_time.h"
#include "core/protocols/kafka/producer.h"
#include "core/protocols/kafka/remedies/builder.h"
#include "core/protocols/kafka/share_consumer.h"
#include "core/protocols/kafka/shop.h"
#include "core/protocols/kafka/writers.h"
#include "core/text/plain_text.h"

namespace netsplit::kafka {
namespace {

using NodeEntry = RemedyBuilder::Entry;

std::optional<std::string> value_if(bool needed, const char* value) {
  return needed ? std::optional<std::string>(value) : std::nullopt;
}

/// Calls f(entry, settings) for each entry that writes.
template <class F>
void each_writer(const RemedyBuilder& b, const F& f) {
  const auto visit = [&](const NodeEntry& entry, const auto& config) { f(entry, config.producer); };
  b.each<Producer>(visit);
  b.each<Shop>(visit);
  b.each_step(visit);
  b.each<Consumer>([&](const NodeEntry& entry, const ConsumerConfig& c) {
    if (!c.output.empty() || c.on_failure == ConsumerConfig::OnFailure::dead_letter) visit(entry, c);
  });
}

/// Calls f(entry, config) for each entry that has a producer or a consumer.
template <class F>
void each_client(const RemedyBuilder& b, const F& f) {
  b.each<Producer>(f);
  b.each<Shop>(f);
  b.each_step(f);
  b.each<Consumer>(f);
}

/// Calls f(entry, config) for each entry of consumers that have a group.
template <class F>
void each_member(const RemedyBuilder& b, const F& f) {
  b.each<Consumer>([&](const NodeEntry& entry, const ConsumerConfig& c) {
    if (!c.consumer.group.empty()) f(entry, c);
  });
}

/// Adds brokers to a cluster that has too few for the usual number of copies.
void add_brokers(RemedyBuilder& b) {
  b.each<Broker>([&](const NodeEntry& entry, const BrokerConfig& c) {
    std::size_t later = 0;
    b.each<Broker>([&](const NodeEntry& other, const BrokerConfig& o) {
      later += other.role > entry.role && o.members == c.members ? 1 : 0;
    });
    if (later == 0) b.add_nodes(entry, kUsualCopies - std::ssize(c.members), "broker");
  });
}

void wait_for_all(RemedyBuilder& b, bool idempotent) {
  each_writer(b, [&](const NodeEntry& entry, const ProducerSettings& p) {
    if (idempotent ? p.idempotent() : p.acks == Acks::all) return;
    if (p.acks != Acks::all) b.set(entry, "acks", "all");
    if (idempotent && !p.enable_idempotence) b.set(entry, "enable.idempotence", "true");
    if (idempotent && p.retries == 0) b.set(entry, "retries", ProducerSettings{}.retries);
    if ((idempotent || p.enable_idempotence) && p.max_in_flight > as_number(kBatchesRemembered))
      b.set(entry, "max.in.flight.requests.per.connection", as_number(kBatchesRemembered));
  });
}

void keep_three_copies(RemedyBuilder& b) {
  add_brokers(b);
  b.set_in_topics("default.replication.factor", "replication.factor",
                  [](const NewTopic& t) { return value_if(t.replication_factor < kUsualCopies, "3"); });
  b.set_in_topics("min.insync.replicas", "min.insync.replicas", [](const NewTopic& t) {
    const std::int64_t least = t.config.min_insync_replicas;
    return value_if(least < 2 || least >= std::max(kUsualCopies, t.replication_factor), "2");
  });
  // min.insync.replicas holds for __consumer_offsets, too.
  b.each<Broker>([&](const NodeEntry& entry, const BrokerConfig& c) {
    if (c.offsets_replication_factor == 2) b.set(entry, "offsets.topic.replication.factor", kUsualCopies);
  });
}

void copy_coordinators_topics(RemedyBuilder& b) {
  bool groups = false;
  bool transactions = false;
  each_member(b, [&](const NodeEntry&, const ConsumerConfig&) { groups = true; });
  each_writer(b,
              [&](const NodeEntry&, const ProducerSettings& p) { transactions = transactions || p.transactional(); });
  b.each<Broker>([&](const NodeEntry& entry, const BrokerConfig& c) {
    const bool offsets = groups && c.offsets_replication_factor < kUsualCopies;
    const bool states = transactions && (c.transaction_replication_factor < kUsualCopies || c.transaction_min_isr != 2);
    if (offsets) b.set(entry, "offsets.topic.replication.factor", kUsualCopies);
    if (states) b.set(entry, "transaction.state.log.replication.factor", kUsualCopies);
    if (states) b.set(entry, "transaction.state.log.min.isr", 2);
    if (offsets || states) add_brokers(b);
  });
}

void elect_cleanly(RemedyBuilder& b) {
  b.set_in_topics("unclean.leader.election.enable", "unclean.leader.election.enable",
                  [](const NewTopic& t) { return value_if(t.config.unclean_leader_election, "false"); });
}

void offer_durability(RemedyBuilder& b) {
  wait_for_all(b, false);
  b.offer("acks=all", "a record waits for the followers");
  wait_for_all(b, true);
  b.offer("an idempotent producer", "at most five requests are in flight");
  keep_three_copies(b);
  b.offer("three copies, two of them in sync", "three times the disk, and no writes while two brokers are away");
  elect_cleanly(b);
  b.offer("no unclean elections", "a partition waits until a replica that was in sync is back");
  wait_for_all(b, true);
  keep_three_copies(b);
  elect_cleanly(b);
  b.offer("all the safe settings", "three times the disk, and a record waits for a follower");
  b.set_in_topics("log.flush.interval.messages", "flush.messages",
                  [](const NewTopic& t) { return value_if(t.config.flush_messages > 1, "1"); });
  b.offer("a flush after each record", "each batch waits for the disk");
  each_writer(b, [&](const NodeEntry& entry, const ProducerSettings& p) {
    if (p.ignore_keys) b.set(entry, "partitioner.ignore.keys", "false");
  });
  b.offer("one partition for each key", "a busy key makes a busy partition");
}

void offer_cluster_features(RemedyBuilder& b) {
  b.each<Controller>([&](const NodeEntry& entry, const ControllerConfig& c) {
    if (c.elr_version == 0) b.set(entry, "eligible.leader.replicas.version", 1);
  });
  b.offer("eligible leader replicas", "Kafka 4.0 or later, and a partition may wait longer for a leader");
  b.each<Controller>([&](const NodeEntry& entry, const ControllerConfig& c) {
    if (c.transaction_version == 1) b.set(entry, "transaction.version", 2);
  });
  b.offer("a new epoch for each transaction", "Kafka 4.0 or later");
  b.each<Broker>([&](const NodeEntry& entry, const BrokerConfig& c) {
    if (!c.verify_transactions) b.set(entry, "transaction.partition.verification.enable", "true");
  });
  b.offer("verification of transactions", "the first write of a transaction waits for its coordinator");
}

void offer_availability(RemedyBuilder& b, const WorldSpec& spec) {
  copy_coordinators_topics(b);
  b.offer("three copies of the coordinators' topics", "each commit waits for the followers");
  keep_three_copies(b);
  copy_coordinators_topics(b);
  b.offer("three copies of every topic, the coordinators' included",
          "three times the disk, and no writes while two brokers are away");
  wait_for_all(b, true);
  keep_three_copies(b);
  elect_cleanly(b);
  copy_coordinators_topics(b);
  b.offer("all the safe settings, and three copies of the coordinators' topics",
          "three times the disk, and records and commits wait for a follower");
  b.each<Broker>([&](const NodeEntry& entry, const BrokerConfig& c) {
    if (c.rack.empty()) b.set_racks(entry);
  });
  b.offer("replicas in different zones", "replication crosses zones");
  b.each<Controller>([&](const NodeEntry& entry, const ControllerConfig& c) {
    b.add_nodes(entry, kUsualCopies - std::ssize(c.members), "controller");
  });
  b.offer("three controllers", "more machines");
  b.each<Controller>([&](const NodeEntry& entry, const ControllerConfig& c) {
    const Duration usual = ControllerConfig{}.broker_session_timeout;
    if (c.broker_session_timeout > usual) b.set(entry, "broker.session.timeout.ms", usual / 1ms);
  });
  b.each<Broker>([&](const NodeEntry& entry, const BrokerConfig& c) {
    if (c.replica_lag_time_max > 5s && c.members.size() > 1) b.set(entry, "replica.lag.time.max.ms", 5000);
  });
  b.offer("give up on a silent replica sooner", "a short hiccup shrinks the ISR");
  // Just longer than a broker's usual session: a client that asks for metadata any sooner is sent back to the dead leader.
  const auto give_up_sooner = [&] {
    each_client(b, [&](const NodeEntry& entry, const auto& config) {
      if (config.client.request_timeout > 10s) b.set(entry, "request.timeout.ms", 10'000);
    });
  };
  give_up_sooner();
  b.offer("give up on a silent broker sooner", "a slow answer causes a retry");
  // Where one lost broker stops the writes, neither half shortens an outage by itself, so a search does not put them together.
  const std::vector<TopicWriter> writers = writers_in(spec.roles);
  const auto needs_every_replica = [](const TopicWriter& w) {
    return w.topic.config.min_insync_replicas >= w.topic.replication_factor;
  };
  if (std::none_of(writers.begin(), writers.end(), needs_every_replica)) return;
  keep_three_copies(b);
  give_up_sooner();
  b.offer("three copies, and give up on a silent broker sooner",
          "three times the disk, and a slow answer causes a retry");
  keep_three_copies(b);
  wait_for_all(b, true);
  elect_cleanly(b);
  copy_coordinators_topics(b);
  give_up_sooner();
  b.offer("all the safe settings, and give up on a silent broker sooner",
          "three times the disk, records and commits wait for a follower, and a slow answer causes a retry");
}

/// Goes back to Kafka's defaults for waits that look like an outage, and for limits that end before a failover does.
void offer_usual_waits(RemedyBuilder& b) {
  const ProducerSettings usual;
  each_writer(b, [&](const NodeEntry& entry, const ProducerSettings& p) {
    if (p.linger > ordinary_linger(entry.step)) b.set(entry, "linger.ms", usual.linger / 1ms);
  });
  b.offer("a short linger.ms", "smaller batches and more requests");
  each_client(b, [&](const NodeEntry& entry, const auto& config) {
    if (config.client.request_timeout >= kOrdinaryRequestTimeout) return;
    b.set(entry, "request.timeout.ms", 10'000);
    if (config.producer.delivery_timeout < usual.delivery_timeout)
      b.set(entry, "delivery.timeout.ms", usual.delivery_timeout / 1ms);
  });
  b.offer("a request.timeout.ms of some seconds", "a silent broker is noticed later");
  each_client(b, [&](const NodeEntry& entry, const auto& config) {
    if (config.client.retry_backoff > kOrdinaryBackoff)
      b.set(entry, "retry.backoff.ms", ClientSettings{}.retry_backoff / 1ms);
    if (config.client.retry_backoff_max > kOrdinaryBackoff)
      b.set(entry, "retry.backoff.max.ms", ClientSettings{}.retry_backoff_max / 1ms);
  });
  b.offer("short pauses before retries", "more requests while a broker is away");
  each_writer(b, [&](const NodeEntry& entry, const ProducerSettings& p) {
    if (p.delivery_timeout < usual.delivery_timeout) b.set(entry, "delivery.timeout.ms", usual.delivery_timeout / 1ms);
    if (p.retries < usual.retries && p.acks != Acks::none) b.set(entry, "retries", usual.retries);
  });
  b.offer("retries that outlast a failover", "the application learns later that a record has failed");
  b.each<Consumer>([&](const NodeEntry& entry, const ConsumerConfig& c) {
    if (c.consumer.fetch_wait > kOrdinaryFetchWait)
      b.set(entry, "fetch.max.wait.ms", ConsumerSettings{}.fetch_wait / 1ms);
  });
  b.offer("a short fetch.max.wait.ms", "smaller fetches and more requests");
  b.each<Broker>([&](const NodeEntry& entry, const BrokerConfig& c) {
    if (c.initial_rebalance_delay > kOrdinaryRebalanceDelay)
      b.set(entry, "group.initial.rebalance.delay.ms", BrokerConfig{}.initial_rebalance_delay / 1ms);
  });
  b.offer("a short delay of the first rebalance", "members that start late cause further rebalances");
}

void offer_step_changes(RemedyBuilder& b) {
  b.each_step([&](const NodeEntry& entry, const PublishSettings&) {
    if (!entry.step->topic.confirm) b.set(entry, "confirm", "true");
  });
  b.offer("wait for the acknowledgement of each record", "requests fail while a partition takes no writes");
  b.each_step([&](const NodeEntry& entry, const PublishSettings&) {
    if (entry.step->call.attempts > 1) b.set(entry, "attempts", 1);
  });
  b.offer("leave retries to the producer", "a request may fail although its record is written later");
  b.each_step([&](const NodeEntry& entry, const PublishSettings&) {
    if (entry.step->topic.confirm) b.set(entry, "confirm", "false");
  });
  b.offer("publish without waiting for the acknowledgement",
          "records in the producer's buffer are lost if the process ends");
  b.each_step([&](const NodeEntry& entry, const PublishSettings& s) {
    const std::int64_t usual = ProducerSettings{}.buffer_memory;
    if (s.producer.buffer_memory < usual) b.set(entry, "buffer.memory", usual);
  });
  b.offer("a larger buffer.memory", "more memory, and more records that a crash can lose");
  b.each_step([&](const NodeEntry& entry, const PublishSettings&) {
    if (entry.step->call.timeout > 1s) b.set(entry, "timeout", "500ms");
  });
  b.offer("a short timeout for publishing", "requests fail during a failover, and their records may be written later");
  b.each_step([&](const NodeEntry& entry, const PublishSettings&) {
    if (entry.step->call.timeout > 1s && entry.step->call.concurrent == 0) b.set(entry, "concurrent", 4);
  });
  b.offer("a bulkhead for publishing", "requests that publish fail at once while it is full");
}

void offer_offsets(RemedyBuilder& b) {
  b.each<Consumer>([&](const NodeEntry& entry, const ConsumerConfig& c) {
    if (c.consumer.reset != ConsumerSettings::Reset::earliest) b.set(entry, "auto.offset.reset", "earliest");
  });
  b.offer("auto.offset.reset=earliest", "a group without offsets processes the whole log again");
  each_member(b, [&](const NodeEntry& entry, const ConsumerConfig& c) {
    if (c.in_transactions()) return;
    if (c.consumer.auto_commit) b.set(entry, "enable.auto.commit", "false");
    if (c.commit != ConsumerConfig::Commit::after) b.set(entry, "commit", "after");
  });
  b.offer("a commit after the records of each poll", "each poll waits for the coordinator");
  bool transactions = false;
  each_writer(b,
              [&](const NodeEntry&, const ProducerSettings& p) { transactions = transactions || p.transactional(); });
  b.each<Consumer>([&](const NodeEntry& entry, const ConsumerConfig& c) {
    if (transactions && !c.consumer.read_committed) b.set(entry, "isolation.level", "read_committed");
  });
  b.offer("isolation.level=read_committed", "an open transaction holds up the consumers");
  b.each<Broker>([&](const NodeEntry& entry, const BrokerConfig& c) {
    const std::int64_t usual = BrokerConfig{}.offsets_retention_minutes;
    if (c.offsets_retention_minutes < usual) b.set(entry, "offsets.retention.minutes", usual);
  });
  b.offer("keep the offsets of an empty group for a week", "the coordinator remembers abandoned groups");
  b.set_in_topics("log.cleaner.delete.retention.ms", "delete.retention.ms", [](const NewTopic& t) {
    return value_if(t.config.delete_retention_ms < TopicConfig{}.delete_retention_ms, "86400000");
  });
  b.offer("keep tombstones for a day", "deleted keys take disk space for longer");
}

void offer_poll_limits(RemedyBuilder& b) {
  each_member(b, [&](const NodeEntry& entry, const ConsumerConfig& c) {
    // The time that calls and providers take is unknown, so try a tenth of the records.
    const std::int64_t records = c.consumer.max_poll_records;
    const std::int64_t fewer =
        std::min(safe_poll_records(c), c.handler.does_anything() ? std::max<std::int64_t>(1, records / 10) : records);
    if (fewer < records) b.set(entry, "max.poll.records", fewer);
  });
  b.offer("fewer records in each poll", "more polls and more commits");
  Duration longest_transaction{};
  const auto allow_transaction = [&](const NodeEntry& entry, const ProducerSettings& p, Duration needed) {
    if (!p.transactional() || needed <= p.transaction_timeout) return;
    b.set(entry, "transaction.timeout.ms", needed / 1ms);
    longest_transaction = std::max(longest_transaction, needed);
  };
  each_member(b, [&](const NodeEntry& entry, const ConsumerConfig& c) {
    const Duration needed = ample_poll_time(c);
    if (needed > c.consumer.max_poll_interval) b.set(entry, "max.poll.interval.ms", needed / 1ms);
    allow_transaction(entry, c.producer, needed);
  });
  b.each<Producer>([&](const NodeEntry& entry, const ProducerConfig& c) {
    if (c.rate > 0)
      allow_transaction(entry, c.producer, std::min(kLongestSetting, Duration{2s} * c.per_transaction / c.rate));
  });
  b.each<Broker>([&](const NodeEntry& entry, const BrokerConfig& c) {
    if (longest_transaction > c.transaction_max_timeout)
      b.set(entry, "transaction.max.timeout.ms", longest_transaction / 1ms);
  });
  b.offer("a timeout that is long enough for the work", "a client that hangs is noticed later");
}

void offer_group_settings(RemedyBuilder& b) {
  const auto each_classic = [&](const auto& f) {
    each_member(b, [&](const NodeEntry& entry, const ConsumerConfig& c) {
      if (c.consumer.protocol == GroupProtocol::classic) f(entry, c.consumer);
    });
  };
  each_classic([&](const NodeEntry& entry, const ConsumerSettings& s) {
    if (s.session_timeout > 10s && s.heartbeat_interval < 10s) b.set(entry, "session.timeout.ms", 10'000);
  });
  b.offer("a shorter session", "a long pause causes a rebalance");
  each_classic([&](const NodeEntry& entry, const ConsumerSettings& s) {
    if (s.instance.empty()) b.set(entry, "group.instance.id", "member-{node}");
  });
  b.offer("static members", "the partitions of a stopped member wait until it is back");
  each_classic([&](const NodeEntry& entry, const ConsumerSettings& s) {
    if (s.assignors() != std::vector{Assignor::cooperative})
      b.set(entry, "partition.assignment.strategy", "org.apache.kafka.clients.consumer.CooperativeStickyAssignor");
  });
  b.offer("cooperative rebalances", "a partition that moves needs two rebalances");
}

/// For groups whose members take time for a record. A partition has only one reader in a group.
void offer_more_consumers(RemedyBuilder& b, const WorldSpec& spec) {
  const auto each_slow = [&](const auto& f) {
    each_member(b, [&](const NodeEntry& entry, const ConsumerConfig& c) {
      if (mean_of(c.processing) <= ConsumerConfig{}.processing.a && !c.handler.does_anything()) return;
      const auto in_group = [&](const Role& role) {
        return role.as<Consumer>() && role.as<Consumer>()->config.consumer.group == c.consumer.group;
      };
      f(entry, c, static_cast<std::int64_t>(std::count_if(spec.roles.begin(), spec.roles.end(), in_group)));
    });
  };
  const auto at_least = [&](std::int64_t partitions) {
    b.set_in_topics("num.partitions", "partitions", [&](const NewTopic& t) {
      return value_if(t.partitions < partitions, std::to_string(partitions).c_str());
    });
  };
  each_slow([&](const NodeEntry& entry, const ConsumerConfig& c, std::int64_t members) {
    const BrokerConfig& brokers = spec.roles[index_of(c.client.servers.front())].as<Broker>()->config;
    std::int64_t partitions = 0;
    for (const std::string& name : split_list(c.consumer.topics))
      if (const auto topic = brokers.topic(name)) partitions = std::max(partitions, topic->partitions);
    b.add_nodes(entry, std::min(partitions, 8 * members) - members, "consumer");
  });
  b.offer("more consumers, up to the partitions", "more machines");
  each_slow([&](const NodeEntry& entry, const ConsumerConfig&, std::int64_t) {
    b.add_nodes(entry, 3, "consumer");
    at_least(12);
  });
  b.offer("more consumers and partitions", "more machines, and keys move to other partitions");
  each_slow([&](const NodeEntry& entry, const ConsumerConfig&, std::int64_t members) {
    const std::int64_t wanted = std::max<std::int64_t>(12, 2 * members);
    b.add_nodes(entry, wanted - members, "consumer");
    at_least(wanted);
  });
  b.offer("many more consumers, each with a partition", "many more machines, and keys move to other partitions");
}

void offer_application_changes(RemedyBuilder& b) {
  b.each<Consumer>([&](const NodeEntry& entry, const ConsumerConfig& c) {
    if (!c.handler.idempotency_keys && (c.handler.provider != kNobody || c.handler.mailer != kNobody))
      b.set(entry, "idempotency_keys", "true");
  });
  b.offer("idempotency keys for the providers", "a provider has to remember the keys");
  each_member(b, [&](const NodeEntry& entry, const ConsumerConfig& c) {
    if (c.on_failure != ConsumerConfig::OnFailure::dead_letter) b.set(entry, "on_failure", "dead_letter");
  });
  b.offer("a dead-letter topic", "somebody has to look after the dead letters");
  b.each<Consumer>([&](const NodeEntry& entry, const ConsumerConfig& c) {
    if (!c.handler.steps.empty() && c.backoff > 10ms) b.set(entry, "backoff", "10ms");
  });
  b.offer("a short pause after a failed attempt", "a failing dependency gets more calls");
}

/// Calls f(entry, topics) for each entry of consumers, with the topics that it subscribes to.
template <class F>
void each_reader(const RemedyBuilder& b, const F& f) {
  b.each<Consumer>([&](const NodeEntry& entry, const ConsumerConfig& c) { f(entry, split_list(c.consumer.topics)); });
  b.each<ShareConsumer>([&](const NodeEntry& entry, const auto& c) { f(entry, split_list(c.topics)); });
}

/// Joins a topic that nobody reads with one that nobody writes. If the brokers declare only one of the names, that one is meant.
void offer_topic_names(RemedyBuilder& b, const WorldSpec& spec) {
  std::vector<std::string> written;
  std::vector<std::string> read;
  std::vector<std::string> declared;
  for (const TopicWriter& writer : writers_in(spec.roles))
    if (!has(written, writer.topic.name)) written.push_back(writer.topic.name);
  each_reader(b, [&](const NodeEntry&, const std::vector<std::string>& topics) {
    for (const std::string& topic : topics)
      if (!has(read, topic)) read.push_back(topic);
  });
  b.each<Broker>([&](const NodeEntry&, const BrokerConfig& c) {
    for (const NewTopic& topic : c.topics) declared.push_back(topic.name);
  });
  std::vector<std::string_view> unread;
  for (const std::string& topic : written)
    if (!has(read, topic)) unread.push_back(topic);
  for (const std::string& unwritten : read) {
    if (unread.empty() || has(written, unwritten)) continue;
    const std::string_view nearest = nearest_name(unwritten, unread);
    const std::string other(nearest.empty() ? unread.front() : nearest);
    if (has(declared, unwritten) || !has(declared, other)) {
      const auto rename = [&](const NodeEntry& entry, const auto& c) {
        if (c.topic == other) b.set(entry, "topic", unwritten);
      };
      b.each<Producer>(rename);
      b.each<Shop>(rename);
      b.each_step([&](const NodeEntry& entry, const PublishSettings&) {
        if (entry.step->topic.topic == other) b.set(entry, "topic", unwritten);
      });
      b.each<Consumer>([&](const NodeEntry& entry, const ConsumerConfig& c) {
        if (c.output == other) b.set(entry, "output", unwritten);
      });
      b.offer("write to the topic " + unwritten, "the records in " + other + " stay unread");
    }
    if (has(declared, unwritten) && !has(declared, other)) continue;
    each_reader(b, [&](const NodeEntry& entry, std::vector<std::string> topics) {
      if (!has(topics, unwritten)) return;
      std::replace(topics.begin(), topics.end(), unwritten, other);
      b.set(entry, "topics", fmt::format("{}", fmt::join(topics, ",")));
    });
    b.offer("subscribe to the topic " + other, "the consumers no longer read " + unwritten);
  }
}

}  // namespace

void list_remedies(std::string_view scenario, const WorldSpec& spec, std::vector<Remedy>& remedies) {
  if (std::none_of(spec.roles.begin(), spec.roles.end(), [](const Role& role) { return role.as<Broker>(); })) return;
  const auto parsed = JsonTree::parse(scenario);
  const auto* tree = std::get_if<JsonTree>(&parsed);
  if (!tree) return;
  RemedyBuilder builder(*tree, spec, remedies);
  offer_durability(builder);
  offer_cluster_features(builder);
  offer_availability(builder, spec);
  offer_usual_waits(builder);
  offer_step_changes(builder);
  offer_offsets(builder);
  offer_poll_limits(builder);
  offer_group_settings(builder);
  offer_more_consumers(builder, spec);
  offer_application_changes(builder);
  offer_topic_names(builder, spec);
}

}  // namespace netsplit::kafka
