#include "core/protocols/kafka/clients.h"

#include "core/protocols/kafka/consumer.h"
#include "core/protocols/kafka/producer.h"
#include "core/protocols/kafka/share_consumer.h"
#include "core/protocols/kafka/shop.h"

namespace netsplit::kafka {

std::optional<ClientView> client_in(const Role& role) {
  if (const auto* producer = role.as<Producer>()) return ClientView{producer->config.client.servers, {}};
  if (const auto* consumer = role.as<Consumer>())
    return ClientView{consumer->config.client.servers, consumer->config.consumer.group};
  if (const auto* member = role.as<ShareConsumer>())
    return ClientView{member->config.client.servers, member->config.group};
  if (const auto* shop = role.as<Shop>()) return ClientView{shop->config.client.servers, {}};
  return std::nullopt;
}

}  // namespace netsplit::kafka
