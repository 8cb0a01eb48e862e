#include "core/protocols/kafka/properties/cluster_shape.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "core/protocols/kafka/clients/writers.h"
#include "core/protocols/kafka/properties/config.h"
#include "core/protocols/kafka/properties/translation.h"
#include "core/protocols/kafka/types.h"
#include "core/text/json_edit.h"
#include "core/text/json_text.h"
#include "core/text/plain_text.h"
#include "core/text/refusal.h"

namespace netsplit::kafka {
namespace {

constexpr std::size_t kMostKindsOfTopics = 8;
constexpr std::int64_t kMostPartitionsOfTopic = 12;

/// `count` is 0 to keep the number of nodes. Neighbours share a zone, which is the worst case for brokers without a rack.
void shape_servers(Owners owners, std::string_view what, std::int64_t count, std::int64_t zones, Imported& into) {
  if (count == 0 && zones == 0) return;
  const auto tree = JsonTree::parse(into.scenario);
  std::vector<PropertyReader> entries = property_readers(tree);
  std::erase_if(entries, [&](const PropertyReader& r) { return r.owners != owners; });
  if (entries.size() != 1)
    return add_notes(into,
                     {{ImportNote::Kind::unsupported,
                       fmt::format("the scenario's {} are not one entry, so they keep their number and zones", what)}});
  const PropertyReader& entry = entries.front();
  const std::string path = entry.config.path.substr(0, entry.config.path.rfind('/'));
  const auto before = static_cast<std::int64_t>(count_of_nodes(entry.nodes));
  if (count == 0) count = before;
  if (count != before) {
    const std::string stem = entry.nodes.substr(0, entry.nodes.find_first_of("0123456789"));
    set_or_refuse(into, path + "/name",
                  quoted_json(count == 1 ? stem + "1" : fmt::format("{0}1..{0}{1}", stem, count)));
  }
  zones = std::min(zones, count);
  into.taken.push_back(fmt::format("{}: {}{}", what, count, zones > 1 ? fmt::format(", in {} zones", zones) : ""));
  if (zones == 0 || count > std::int64_t{kMostServers}) return;
  std::vector<std::string> names;
  for (std::int64_t i = 0; i < count; ++i) names.push_back(fmt::format("\"z{}\"", i * zones / count + 1));
  into.remove(path + "/zone");
  set_or_refuse(into, path + "/zones", fmt::format("[{}]", fmt::join(names, ", ")));
  into.assume("even-zones");
}

/// Sends the scenario's clients and faults to another topic.
void rename_topic(std::string_view from, const std::string& to, Imported& into) {
  const auto tree = JsonTree::parse(into.scenario);
  for (const PropertyReader& reader : property_readers(tree)) {
    const char* const option = (reader.owners & kOfConsumers) != 0 ? "topics" : "topic";
    const auto field = json_field(reader.config.json, option);
    if ((reader.owners & kOfClients) != 0 && (field ? field->text() : "orders") == from)
      set_or_refuse(into, path_to(reader.config.path, option), quoted_json(to));
  }
  const std::string post = fmt::format("\"the leader of {}-0\"", from);
  for (std::size_t i = 0; i < json_size(into.scenario, "/faults"); ++i)
    if (const std::string path = fmt::format("/faults/{}/node", i); json_at(into.scenario, path) == post)
      set_or_refuse(into, path, quoted_json(fmt::format("the leader of {}-0", to)));
}

std::string with_topic_settings(std::string json, const SettingsFile& topic, Imported& into) {
  const auto values = values_of(topic.properties, kOfBrokers);
  for (const PropertyValue& value : std::get<std::vector<PropertyValue>>(values)) {
    const bool too_many = value.option == "num.partitions" && value.number > kMostPartitionsOfTopic;
    if (too_many) into.note(fmt::format("A topic has at most {} partitions here.", kMostPartitionsOfTopic));
    json = with_json(json, path_to("", name_in_topic(value.option)),
                     too_many ? std::to_string(kMostPartitionsOfTopic) : value.json);
  }
  return json;
}

/// One of each kind.
std::vector<SettingsFile> topics_to_run(const Inputs& inputs, Imported& into) {
  std::vector<SettingsFile> kinds;
  for (SettingsFile& topic : topics_in(inputs)) {
    const auto same =
        std::find_if(kinds.begin(), kinds.end(), [&](const auto& kind) { return are_alike(kind, topic); });
    const bool in_scenario = into.scenario.find(quoted_json(topic.topic)) != std::string::npos;
    if (same != kinds.end() && !in_scenario)
      into.assume("alike-topics", {same->topic}, same->topic);
    else if (kinds.size() < kMostKindsOfTopics)
      kinds.push_back(std::move(topic));
    else
      add_notes(into, {{ImportNote::Kind::unsupported,
                        fmt::format("only the first {} kinds of topics are in the run", kMostKindsOfTopics)}});
  }
  return kinds;
}

}  // namespace

void shape_cluster(const Inputs& inputs, Imported& into) {
  shape_servers(kOfServers & ~kOfBrokers, "controllers", inputs.controllers, inputs.zones, into);
  shape_servers(kOfBrokers, "brokers", inputs.brokers, inputs.zones, into);
  if (inputs.brokers == 0 || stated_value(into.overrides, "brokers")) into.assume("brokers");
  if (stated_value(into.overrides, "zones")) into.assume("zones");
  const auto tree = JsonTree::parse(into.scenario);
  for (const PropertyReader& reader : property_readers(tree)) {
    if ((reader.owners & kOfConsumers) == 0) continue;
    if (!inputs.process_time || stated_value(into.overrides, "process.time")) into.assume("process.time");
    if (!inputs.process_time) return;
    set_or_refuse(into, path_to(reader.config.path, "processing"), quoted_json(format_duration(*inputs.process_time)));
    into.taken.push_back(reader.nodes + ": processing");
  }
  if (inputs.process_time) add_notes(into, {{ImportNote::Kind::processing_stated}});
}

void add_topics(const Inputs& inputs, Imported& into) {
  const std::vector<SettingsFile> topics = topics_to_run(inputs, into);
  if (topics.empty()) return;
  const auto tree = JsonTree::parse(into.scenario);
  // Clients that the importer cannot send elsewhere, such as request steps, name their topic.
  const bool first_import = noted(property_readers(tree), ImportNote::Kind::topic).empty() &&
                            written_publishes(std::get<JsonTree>(tree)).empty();
  for (const PropertyReader& reader : property_readers(tree)) {
    if (reader.owners != kOfBrokers) continue;
    const std::string path = path_to(reader.config.path, "topics");
    std::string list(json_at(into.scenario, path));
    if (!list.starts_with('[')) list = "[]";
    const auto lists = [&](const SettingsFile& t) { return json_at(list, "/0/name") == quoted_json(t.topic); };
    const auto field = json_field(reader.config.json, "topics");
    if (first_import && json_size(list, "") == 1 && std::none_of(topics.begin(), topics.end(), lists))
      field->for_each([&](Json topic) {
        if (const auto name = json_field(topic, "name")) rename_topic(name->text(), topics.front().topic, into);
        list = "[]";
      });
    for (const SettingsFile& topic : topics) {
      std::size_t i = 0;
      while (i < json_size(list, "") && json_at(list, fmt::format("/{}/name", i)) != quoted_json(topic.topic)) ++i;
      if (i == json_size(list, ""))
        list = with_json(list, "/-", fmt::format("{{\"name\": {}}}", quoted_json(topic.topic)));
      const std::string place = fmt::format("/{}", i);
      list = with_json(list, place, with_topic_settings(std::string(json_at(list, place)), topic, into));
    }
    set_or_refuse(into, path, list);
  }
  for (const SettingsFile& topic : topics) {
    std::vector<std::string_view> keys;
    for (const Property& p : topic.properties) keys.push_back(name_in_topic(p.key));
    into.taken.push_back(fmt::format("topic {}: {}", one_line(topic.topic, 60), fmt::join(keys, ", ")));
    std::vector<ImportNote> notes{{ImportNote::Kind::topic, topic.topic}};
    for (const Property& p : topic.properties) notes.push_back({ImportNote::Kind::imported, p.key, as_number(p.line)});
    add_notes(into, notes);
  }
}

}  // namespace netsplit::kafka
