// The names and defaults of librdkafka, as its CONFIGURATION.md has them. The clients for Python, Go, .NET and Node.js build on it.
#include <algorithm>
#include <utility>

#include "core/base/ascii.h"
#include "core/protocols/kafka/properties/lookup.h"
#include "core/protocols/kafka/properties/translation.h"
#include "core/protocols/kafka/settings.h"

namespace netsplit::kafka {
namespace {

constexpr std::array kLibrdkafkaNames{
    MisplacedName{"request.required.acks", "acks"},
    MisplacedName{"message.send.max.retries", "retries"},
    MisplacedName{"max.in.flight", "max.in.flight.requests.per.connection"},
    MisplacedName{"message.timeout.ms", "delivery.timeout.ms"},
    MisplacedName{"queue.buffering.max.ms", "linger.ms"},
    MisplacedName{"compression.codec", "compression.type"},
    MisplacedName{"socket.timeout.ms", "request.timeout.ms"},
    MisplacedName{"topic.metadata.refresh.interval.ms", "metadata.max.age.ms"},
    MisplacedName{"fetch.wait.max.ms", "fetch.max.wait.ms"},
    MisplacedName{"fetch.message.max.bytes", "max.partition.fetch.bytes"},
    MisplacedName{"auto.commit.enable", "enable.auto.commit"},
};

/// Names that Java's clients don't have, and that concern addresses, security, monitoring, sizes or speed.
constexpr std::string_view kOnlyOfLibrdkafka =
    "api.version.* batch.num.messages broker.address.* broker.version.fallback builtin.features compression.level "
    "coordinator.query.interval.ms delivery.report.only.error enable.gapless.guarantee enable.partition.eof "
    "enable.random.seed enable.sasl.* enable.ssl.* fetch.error.backoff.ms fetch.queue.backoff.ms https.ca.* "
    "log.connection.close log.queue log.thread.name log_level message.copy.max.bytes metadata.broker.list "
    "offset.store.method partitioner plugin.library.paths queue.buffering.* queued.max.messages.kbytes "
    "queued.min.messages receive.message.max.bytes sasl.mechanisms sasl.password sasl.username socket.keepalive.enable "
    "socket.max.fails socket.nagle.disable ssl.ca.* ssl.certificate.* ssl.key.location statistics.interval.ms "
    "sticky.partitioning.linger.ms topic.metadata.*";
/// As harmless, but no sign of librdkafka.
constexpr std::string_view kOtherInLibrdkafka =
    "bootstrap.servers debug connections.max.idle.ms metadata.max.age.ms socket.receive.buffer.bytes "
    "socket.send.buffer.bytes";

std::string_view java_name(std::string_view key) {
  for (const MisplacedName& names : kLibrdkafkaNames)
    if (names.name == key) return names.meant;
  return {};
}

std::string java_value(std::string_view key, const std::string& value) {
  if (key == "auto.offset.reset") {
    if (matches_any("smallest beginning", value)) return "earliest";
    if (matches_any("largest end", value)) return "latest";
    if (value == "error") return "none";
  }
  if (key.starts_with("enable.") && matches_any("t 1", value)) return "true";
  if (key.starts_with("enable.") && matches_any("f 0", value)) return "false";
  if (key == "linger.ms") return value.substr(0, value.find('.'));
  if (key == "delivery.timeout.ms" && value == "0") return std::to_string(kLargestJavaInt);
  if (key != "partition.assignment.strategy") return value;
  std::string list;
  for (const std::string& name : split_list(value)) {
    list += list.empty() ? "" : ",";
    list += name == "range"                ? "RangeAssignor"
            : name == "roundrobin"         ? "RoundRobinAssignor"
            : name == "cooperative-sticky" ? "CooperativeStickyAssignor"
                                           : name;
  }
  return list;
}

/// A request waits no longer than its first record may, where Java's producer would not start.
void limit_request_timeout(SettingsFile& producer) {
  const auto number = [&](std::string_view key, std::int64_t otherwise) {
    const Property* property = find_property(producer.properties, key);
    const std::int64_t value = property ? whole_number_in(property->value).value_or(otherwise) : otherwise;
    return std::clamp<std::int64_t>(value, 0, kLargestJavaInt);
  };
  const std::int64_t left = number("delivery.timeout.ms", 300'000) - number("linger.ms", 5);
  if (left < 1 || number("request.timeout.ms", 30'000) <= left) return;
  std::erase_if(producer.properties, [](const Property& p) { return p.key == "request.timeout.ms"; });
  producer.defaults.push_back({"request.timeout.ms", std::to_string(left)});
}

/// Offsets are committed in the background, so with the defaults a record is committed before it is processed.
void note_offset_store(SettingsFile& consumer) {
  const Property* commits = find_property(consumer.properties, "enable.auto.commit");
  if (commits && lower_case(commits->value) == "false")
    std::erase_if(consumer.properties, [](const Property& p) { return p.key == "enable.auto.offset.store"; });
  else if (!find_property(consumer.properties, "enable.auto.offset.store"))
    consumer.properties.push_back({"enable.auto.offset.store", "true", 0, true});
}

}  // namespace

bool is_librdkafka(std::span<const Property> properties, std::string_view name) {
  bool marked = lower_case(name).find("rdkafka") != std::string::npos;
  bool of_kafka = false;
  for (const Property& p : properties) {
    if (matches_any("broker.id node.id log.dirs listeners zookeeper.connect key.serializer key.deserializer", p.key))
      return false;
    const bool own =
        !java_name(p.key).empty() || p.key == "enable.auto.offset.store" || p.key == "metadata.broker.list";
    marked = marked || own || matches_any(kOnlyOfLibrdkafka, p.key);
    of_kafka = of_kafka || own || modelled_by(p.key) != 0 || p.key == "bootstrap.servers";
  }
  return marked && of_kafka;
}

std::vector<SettingsFile> read_librdkafka(std::span<const Property> properties, Owners owners) {
  std::vector<Property> translated;
  Owners present = 0;
  for (Property p : properties) {
    p.written = p.key;
    if (p.key == "partitioner" && p.value == "random")
      p = {"partitioner.ignore.keys", "true", p.line, true};
    else if (p.key == "message.max.bytes")
      p.key = "max.request.size";
    else if (const std::string_view name = java_name(p.key); !name.empty())
      p.key = name;
    else if (matches_any(kOnlyOfLibrdkafka, p.key) || matches_any(kOtherInLibrdkafka, p.key))
      continue;
    p.value = java_value(p.key, p.value);
    const Owners known = known_to(p.key) & kOfClients;
    if (known != kOfClients && !matches_any("max.request.size enable.idempotence", p.key)) present |= known;
    std::erase_if(translated, [&](const Property& earlier) { return earlier.key == p.key; });
    translated.push_back(std::move(p));
  }
  if (present != 0) owners = present;
  // A file that producers and consumers share stays one when the drill's patch adds idempotence to it.
  if (find_property(translated, "enable.idempotence")) owners |= kOfProducers;
  std::vector<SettingsFile> files;
  for (const Owners role : {kOfProducers, kOfConsumers}) {
    if ((owners & role) == 0) continue;
    SettingsFile file{.owners = role, .form = FileForm::librdkafka};
    for (const Property& p : translated)
      if ((known_to(p.key) & role) != 0 || (known_to(p.key) & kOfClients) == 0) file.properties.push_back(p);
    if (role == kOfProducers) {
      file.defaults = {{"enable.idempotence", "false"},
                       {"max.in.flight.requests.per.connection", "1000000"},
                       {"delivery.timeout.ms", "300000"},
                       {"batch.size", "1000000"}};
      limit_request_timeout(file);
    } else {
      file.defaults = {{"isolation.level", "read_committed"},
                       {"partition.assignment.strategy", "RangeAssignor,RoundRobinAssignor"},
                       {"max.poll.records", "1"}};
      note_offset_store(file);
    }
    file.assume("librdkafka");
    files.push_back(std::move(file));
  }
  return files;
}

}  // namespace netsplit::kafka
