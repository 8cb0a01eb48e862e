#include "core/protocols/kafka/remedies/builder.h"

#include <fmt/format.h>

#include <charconv>
#include <utility>

#include "core/protocols/kafka/broker.h"
#include "core/protocols/kafka/clients/consumer.h"
#include "core/protocols/kafka/controller.h"
#include "core/protocols/kafka/properties/config.h"
#include "core/text/json_text.h"

namespace netsplit::kafka {
namespace {

std::string_view heading_for(const Role& role, std::string_view option) {
  if (role.as<Broker>()) return "# in the brokers' server.properties";
  if (role.as<Controller>())
    return option.ends_with(".version") ? "# with kafka-features upgrade --feature"
                                        : "# in the controllers' server.properties";
  return role.as<Consumer>() && (modelled_by(option) & kOfConsumers) != 0 ? "# in consumer.properties"
                                                                          : "# in producer.properties";
}

/// Whether a node in a step's "to" is known to be no broker.
bool names_other_role(Json step, const WorldSpec& spec) {
  std::string_view name;
  if (const auto to = json_field(step, "to")) {
    name = to->text();
    to->for_each([&](Json item) { name = item.text(); });
  }
  name = name.substr(0, name.find(".."));
  for (std::size_t i = 0; i < spec.hosts.size(); ++i)
    if (spec.hosts[i].name == name) return !spec.roles[i].as<Broker>();
  return false;
}

}  // namespace

RemedyBuilder::RemedyBuilder(advice::Remedies& remedies) : remedies_(remedies) {
  for (const advice::Remedies::Entry& entry : remedies.entries()) {
    const std::size_t i = index_of(entry.first);
    entries_.push_back({entry.path, entry.name, entry.config, &spec().hosts[i], &spec().roles[i], nullptr,
                        rack_of_entry(entry.json, i)});
  }
  find_steps(remedies.tree, spec());
}

/// A step may run on other nodes than the one where it is written, as those of a container's image do.
void RemedyBuilder::find_steps(const JsonTree& scenario, const WorldSpec& spec) {
  const std::vector<PublishStep> bound = publish_steps_in(spec.roles);
  for (const WrittenPublish& written : written_publishes(scenario)) {
    const auto entry =
        std::find_if(entries_.begin(), entries_.end(), [&](const Entry& e) { return e.name == written.nodes; });
    if (entry == entries_.end() || names_other_role(written.json, spec)) continue;
    const bool runs_here = entry_of(*entry->role).workflows != nullptr;
    const auto properties = json_field(written.json, kPropertiesOption);
    const auto same = std::find_if(bound.begin(), bound.end(), [&](const PublishStep& p) {
      return (!runs_here || &spec.roles[index_of(p.host.node)] == entry->role) &&
             (runs_here ? written.path == entry->path + "/config/" + p.step->bound.option
                        : written.path.ends_with('/' + p.step->bound.option)) &&
             p.step->topic.properties == (properties ? properties->text() : "");
    });
    if (same != bound.end())
      steps_.push_back({written.path, entry->name, written.json, entry->host, entry->role, same->step});
  }
}

void RemedyBuilder::add(std::string path, std::string value, std::string line, std::string_view heading) {
  if (std::none_of(remedies_.draft.patch.begin(), remedies_.draft.patch.end(),
                   [&](const auto& c) { return c.path == path; }))
    remedies_.draft.patch.push_back({std::move(path), std::move(value)});
  if (!line.empty() && !has(lines_[heading], line)) lines_[heading].push_back(std::move(line));
}

void RemedyBuilder::set(const Entry& entry, std::string_view option, const std::string& value) {
  const std::string line = fmt::format("{}={}", option, value);
  if (entry.step && modelled_by(option) == 0) return add(path_to(entry.path, option), value, "");
  if (entry.step) {
    const std::string path = path_to(entry.path, kPropertiesOption);
    std::string& text = properties_.try_emplace(path, entry.step->topic.properties).first->second;
    text = with_property(text, option, value);
    std::erase_if(remedies_.draft.patch, [&](const Setting& c) { return c.path == path; });
    return add(path, quoted_json(text), line, "# in producer.properties");
  }
  add(path_to(entry.path + "/config", option), value, modelled_by(option) != 0 ? line : "",
      heading_for(*entry.role, option));
}

void RemedyBuilder::set_racks(const Entry& entry) {
  constexpr std::string_view kRack = "broker.rack";
  if (entry.racks.empty()) return;
  add(path_to(entry.path + "/config", kRack), quoted_json(entry.racks), "broker.rack=<the broker's zone>",
      heading_for(*entry.role, kRack));
}

void RemedyBuilder::set_in_topics(std::string_view of_broker, std::string_view of_topic, const TopicChange& change) {
  each<Broker>([&](const Entry& entry, const BrokerConfig& config) {
    if (const auto value = change(config.usual)) set(entry, of_broker, *value);
    const auto topics = json_field(entry.config, "topics");
    if (!topics || topics->size() != config.topics.size()) return;
    std::size_t i = 0;
    topics->for_each([&](Json written) {
      const NewTopic& topic = config.topics[i];
      const std::string path = path_to(path_to(entry.path + "/config/topics", i++), of_topic);
      if (const auto value = json_field(written, of_topic) ? change(topic) : std::nullopt)
        add(path, *value, fmt::format("# for the topic {}: {}={}", topic.name, of_topic, *value));
    });
  });
}

void RemedyBuilder::add_nodes(const Entry& entry, std::int64_t more, std::string_view noun) {
  const std::string& name = entry.name;
  const std::size_t dots = name.find("..");
  const std::size_t digits = name.find_last_not_of("0123456789") + 1;
  std::int64_t last = 0;
  if (more <= 0) return;
  std::string line = fmt::format("# add {} {}{}", more, noun, more == 1 ? "" : "s");
  if (digits == name.size() && entry.role->as<Consumer>())
    return add(entry.path + "/name", fmt::format("{0}1..{0}{1}", name, 1 + more), std::move(line));
  if (std::from_chars(name.data() + digits, name.data() + name.size(), last).ec != std::errc{}) return;
  const std::size_t stem = dots == std::string::npos ? 0 : dots + 2;
  add(entry.path + "/name",
      fmt::format("{}..{}{}", name.substr(0, dots), name.substr(stem, digits - stem), last + more), std::move(line));
}

void RemedyBuilder::offer(advice::Message change, std::string costs) {
  advice::Remedy& remedy = remedies_.draft;
  properties_.clear();
  for (const auto& [heading, lines] : std::exchange(lines_, {})) {
    if (!heading.empty()) remedy.lines.emplace_back(heading);
    remedy.lines.insert(remedy.lines.end(), lines.begin(), lines.end());
  }
  remedy.change = std::move(change);
  remedy.costs = std::move(costs);
  remedies_.offer_draft();
}

}  // namespace netsplit::kafka
