#include "core/protocols/kafka/metadata.h"

namespace netsplit::kafka {

void Image::apply(const MetadataChange& change) {
  if (change.cluster != 0) {
    cluster = change.cluster;
    elr = change.elr;
    epoch_per_transaction = change.epoch_per_transaction;
  }
  for (const Registration& fresh : change.brokers) {
    const auto at =
        std::find_if(brokers.begin(), brokers.end(), [&](const auto& r) { return r.broker >= fresh.broker; });
    if (at != brokers.end() && at->broker == fresh.broker)
      *at = fresh;
    else
      brokers.insert(at, fresh);
  }
  topics.insert(topics.end(), change.topics.begin(), change.topics.end());
  for (const auto& [id, state] : change.partitions) {
    if (id < partitions.size())
      partitions[id] = state;
    else
      partitions.push_back(state);
  }
}

const Registration* Image::registration(NodeId broker) const {
  const auto at =
      std::partition_point(brokers.begin(), brokers.end(), [&](const auto& r) { return r.broker < broker; });
  return at != brokers.end() && at->broker == broker ? &*at : nullptr;
}

bool Image::is_active(NodeId broker) const {
  const Registration* known = registration(broker);
  return known && !known->fenced;
}

const Topic* Image::topic(std::string_view name) const {
  const auto at = std::find_if(topics.begin(), topics.end(), [&](const Topic& t) { return t.name == name; });
  return at == topics.end() ? nullptr : &*at;
}

std::size_t Image::min_isr(const PartitionState& state) const {
  return std::min(static_cast<std::size_t>(topics[state.topic].config.min_insync_replicas), state.replicas.size());
}

std::string Image::name_of(PartitionId id) const {
  if (id >= partitions.size()) return "partition " + std::to_string(id);
  return topic_of(id).name + "-" + std::to_string(id - topic_of(id).first);
}

/// By Java's String.hashCode, so that a group is at home where it would be in Kafka.
std::optional<PartitionId> Image::home_of(std::string_view internal, std::string_view key) const {
  const Topic* known = topic(internal);
  if (!known) return std::nullopt;
  std::uint32_t hash = 0;
  for (const char c : key) hash = 31 * hash + static_cast<unsigned char>(c);
  const std::uint32_t size = hash >> 31 == 0 ? hash : (0 - hash) & 0x7fffffff;
  return known->first + size % known->count;
}

bool Image::follows(const Image& older) const {
  return offset > older.offset && (older.cluster == 0 || older.cluster == cluster) &&
         older.topics.size() <= topics.size() && std::equal(older.topics.begin(), older.topics.end(), topics.begin());
}

void Image::describe(Describer& d) const { d.number("metadata offset", offset); }

void MetadataChange::describe(Describer& d) const {
  for (const Registration& r : brokers) d.node(r.fenced ? "fenced" : "unfenced", r.broker);
  d.number("partitions", as_number(partitions.size()));
}

const Image& image_in(const Value& value) {
  static const Image kEmpty;
  const Image* image = value.as<Image>();
  return image ? *image : kEmpty;
}

/// Appleby's MurmurHash2 with Kafka's seed.
std::int32_t murmur2(std::string_view bytes) {
  constexpr std::uint32_t kMix = 0x5bd1e995;
  const auto little_endian = [](std::string_view few) {
    std::uint32_t word = 0;
    for (std::size_t i = 0; i < few.size(); ++i) word |= std::uint32_t{static_cast<unsigned char>(few[i])} << (8 * i);
    return word;
  };
  std::uint32_t hash = 0x9747b28c ^ static_cast<std::uint32_t>(bytes.size());
  for (; bytes.size() >= 4; bytes.remove_prefix(4)) {
    const std::uint32_t word = little_endian(bytes.substr(0, 4)) * kMix;
    hash = hash * kMix ^ (word ^ word >> 24) * kMix;
  }
  if (!bytes.empty()) hash = (hash ^ little_endian(bytes)) * kMix;
  hash = (hash ^ hash >> 13) * kMix;
  return static_cast<std::int32_t>(hash ^ hash >> 15);
}

std::uint32_t partition_of_key(std::string_view key, std::uint32_t partitions) {
  return (static_cast<std::uint32_t>(murmur2(key)) & 0x7fffffff) % partitions;
}

}  // namespace netsplit::kafka
