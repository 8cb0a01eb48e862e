#include "core/protocols/kafka/clients/writers.h"

#include "core/protocols/kafka/broker.h"
#include "core/protocols/kafka/clients/consumer.h"
#include "core/protocols/kafka/clients/poll_time.h"
#include "core/protocols/kafka/clients/producer.h"
#include "core/protocols/kafka/clients/shop.h"

namespace netsplit::kafka {

std::vector<TopicWriter> writers_in(std::span<const Role> roles) {
  std::vector<TopicWriter> writers;
  const auto add_writer = [&](NodeId node, const auto& config, const std::string& name, std::int64_t bytes,
                              PublishStep step) {
    const std::vector<NodeId>& servers = config.client.servers;
    const Broker* broker = servers.empty() ? nullptr : roles[index_of(servers.front())].as<Broker>();
    if (!broker || name.empty()) return;
    if (const std::optional<NewTopic> topic = broker->config.topic(name))
      writers.push_back(
          {node, config.producer, *topic, servers.front(), std::ssize(broker->config.members), bytes, step});
  };
  for (std::size_t i = 0; i < roles.size(); ++i) {
    const auto add = [&](const auto& config, const std::string& name) {
      add_writer(node_id(i), config, name, config.record_bytes, {});
    };
    if (const auto* producer = roles[i].as<Producer>()) add(producer->config, producer->config.topic);
    if (const auto* shop = roles[i].as<Shop>()) add(shop->config, shop->config.topic);
    if (const auto* consumer = roles[i].as<Consumer>()) {
      const ConsumerConfig& c = consumer->config;
      add(c, c.output);
      if (c.on_failure == ConsumerConfig::OnFailure::dead_letter) add(c, c.dead_letters);
    }
  }
  for (const PublishStep& p : publish_steps_in(roles))
    add_writer(p.host.node, *publish_settings(*p.step), p.step->topic.topic, p.step->bytes, p);
  return writers;
}

Duration ordinary_linger(const service::Step* step) {
  if (!step || !step->topic.confirm) return kOrdinaryLinger;
  return std::clamp<Duration>(step->call.timeout / 2, ProducerSettings{}.linger, kOrdinaryLinger);
}

}  // namespace netsplit::kafka
