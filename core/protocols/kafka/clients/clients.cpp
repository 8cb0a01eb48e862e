#include "core/protocols/kafka/clients/clients.h"

#include "core/protocols/kafka/clients/consumer.h"
#include "core/protocols/kafka/clients/producer.h"
#include "core/protocols/kafka/clients/shop.h"
#include "core/protocols/kafka/groups/share_consumer.h"

namespace netsplit::kafka {

std::optional<ClientView> client_in(const Role& role) {
  const auto writer = [](const auto& config, std::string_view group) {
    return ClientView{config.client.servers, group, config.producer.ignore_keys};
  };
  if (const auto* producer = role.as<Producer>()) return writer(producer->config, {});
  if (const auto* consumer = role.as<Consumer>()) return writer(consumer->config, consumer->config.consumer.group);
  if (const auto* member = role.as<ShareConsumer>())
    return ClientView{member->config.client.servers, member->config.group};
  if (const auto* shop = role.as<Shop>()) return writer(shop->config, {});
  return std::nullopt;
}

}  // namespace netsplit::kafka
