#include "core/protocols/kafka/cluster.h"

namespace netsplit::kafka {

void Cluster::start(std::uint8_t client, Turn& turn) {
  calls.client = client;
  next = static_cast<std::uint32_t>(turn.out.pick(1000));
}

const Topic* Cluster::topic(std::string_view name) {
  const Topic* known = image().topic(name);
  if (known) return known;
  stale = true;
  if (!has(topics, std::string(name))) topics.emplace_back(name);
  return nullptr;
}

NodeId Cluster::leader(PartitionId id) {
  const NodeId known = id < image().partitions.size() ? image().partitions[id].leader : kNobody;
  if (known == kNobody) stale = true;
  return known;
}

NodeId Cluster::coordinator(std::string_view internal, std::string_view key) {
  return topic(internal) ? leader(*image().home_of(internal, key)) : kNobody;
}

NodeId Cluster::any_broker(const ClientSettings& settings) const {
  std::vector<NodeId> brokers;
  for (const Registration& r : image().brokers)
    if (!r.fenced && r.broker != suspect) brokers.push_back(r.broker);
  if (brokers.empty() || in_vain > 10) brokers = settings.servers;  // metadata.recovery.strategy=rebootstrap
  return brokers.empty() ? kNobody : brokers[next % brokers.size()];
}

bool Cluster::receive(const Value& message, const ClientSettings& settings, Turn& turn, std::vector<Ended>& ended) {
  if (!message)
    calls.expire(turn, ended);
  else if (!calls.receive(message, turn, ended))
    return false;
  std::erase_if(ended, [&](const Ended& e) {
    if (e.error == Error::network_exception) suspect = e.server;
    if (coordinator_moved(e.error)) stale = true;
    if (!e.request.as<Metadata>()) return !e.request;
    const auto* response = e.response.as<MetadataResponse>();
    const bool news = response && image_in(response->image).follows(image());
    if (news) calls.names.value = metadata = response->image;
    if (response) stale = false;
    if (response) renewed = turn.now;
    in_vain = news ? 0 : in_vain + 1;
    if (!news) ++next;
    ask_after = turn.now + settings.backoff(response ? in_vain : 1);
    return true;
  });
  return true;
}

void Cluster::advance(const ClientSettings& settings, Turn& turn) {
  if (calls.busy(Lane::metadata) || (!stale && !turn.passed(renewed + settings.metadata_max_age)) ||
      !turn.passed(ask_after))
    return;
  std::erase_if(topics, [&](const std::string& name) { return image().topic(name); });
  if (const NodeId broker = any_broker(settings); broker != kNobody)
    calls.send(broker, Lane::metadata, Metadata{.topics = topics}, {settings.request_timeout}, turn);
}

}  // namespace netsplit::kafka
