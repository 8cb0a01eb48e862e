#include "core/protocols/kafka/properties/importer.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <bit>
#include <utility>

#include "core/base/label.h"
#include "core/protocols/kafka/properties/config.h"
#include "core/protocols/kafka/properties/unused.h"
#include "core/sim/role.h"
#include "core/text/json_text.h"
#include "core/text/refusal.h"

namespace netsplit::kafka {
namespace {

/// The roles that a file is for: those that have all its settings. If it joins several files, those that are alone in having one.
Owners owners_of_file(const std::vector<Property>& properties) {
  Owners of_all = kOfAll;
  Owners of_some = 0;
  for (const Property& property : properties) {
    const Owners known = known_to(property.key);
    if (known != 0) of_all &= known;
    if (known == kOfServers || std::has_single_bit(known)) of_some |= known;
  }
  if (of_all == 0) return of_some;
  return (of_all & kOfClients) != 0 ? of_all & kOfClients : of_all;
}

/// Gives the lines of one file to the readers of a scenario.
class PropertyRouter {
 public:
  PropertyRouter(Imported& into, std::vector<PropertyReader> readers, Owners file)
      : into_(into), readers_(std::move(readers)), file_(file), taken_(readers_.size()), names_(readers_.size()) {}

  /// The roles for which the file sets this key, whether they model it or not.
  Owners meant_for(std::string_view key) const {
    const Owners known = known_to(key);
    const Owners here = known == 0 ? file_ : known & file_;
    return here != 0 ? here : known;
  }

  void give(const PropertyValue& value) {
    const std::vector<std::size_t> takers = readers_of(modelled_by(value.from.key) & meant_for(value.from.key));
    if (takers.empty()) return keep_name(value.from);
    std::string json = value.json;
    const bool several = takers.size() > 1 || readers_[takers.front()].nodes.find("..") != std::string::npos;
    if (several && is_unique_to_node(value.option) && !value.from.value.empty() &&
        json.find("{node}") == std::string::npos) {
      json.insert(json.size() - 1, "-{node}");
      into_.assumed.push_back(fmt::format("Each node adds its number to {}, which must be unique.", value.option));
    }
    for (const std::size_t i : takers) {
      set(path_to(readers_[i].config.path, value.option), json);
      taken_[i].push_back(value.from.key);
    }
  }

  /// Keeps only the name of a line, in a role that doesn't model it: if possible one that it was meant for, or else a broker.
  void keep_name(const Property& property) {
    const std::string line = std::string(displayable_key(property)) + '=';
    const Owners meant = meant_for(property.key);
    for (const Owners owners : {meant & kOfBrokers, meant, kOfBrokers, kOfAll})
      for (const std::size_t i : readers_of(owners))
        if ((modelled_by(property.key) & readers_[i].owners) == 0) return names_[i].push_back(line);
  }

  void finish() {
    const std::size_t taken_before = into_.taken.size();
    for (std::size_t i = 0; i < readers_.size(); ++i) {
      if (!taken_[i].empty())
        into_.taken.push_back(fmt::format("{}: {}", readers_[i].nodes, fmt::join(taken_[i], ", ")));
      if (names_[i].empty()) continue;
      std::vector<std::string> lines = property_texts(readers_[i].config);
      for (const std::string& name : names_[i])
        if (std::find(lines.begin(), lines.end(), name) == lines.end()) lines.push_back(name);
      JsonText list;
      list.array();
      for (const std::string& line : lines) list.put({}, line);
      set(path_to(readers_[i].config.path, kPropertiesOption), spaced_json(std::move(list.end()).take()));
    }
    if (into_.taken.size() > taken_before) into_.drop_expected_failures();
  }

 private:
  std::vector<std::size_t> readers_of(Owners owners) const {
    std::vector<std::size_t> found;
    for (std::size_t i = 0; i < readers_.size(); ++i)
      if ((readers_[i].owners & owners) != 0) found.push_back(i);
    return found;
  }
  void set(const std::string& path, const std::string& json) {
    if (!into_.set(path, json))
      refuse(path, "found a scenario that has no room for this, expected a shorter one, or fewer settings");
  }

  Imported& into_;
  std::vector<PropertyReader> readers_;
  Owners file_;
  std::vector<std::vector<std::string>> taken_;  ///< keys, by reader
  std::vector<std::vector<std::string>> names_;  ///< lines without their values, by reader
};

bool looks_like_properties(std::string_view text) {
  const std::size_t first = text.find_first_not_of(" \t\r\n");
  if (text.size() > kLongestText || first == std::string_view::npos || text[first] == '{' || text[first] == '[')
    return false;
  const auto parsed = parse_properties(text);
  const auto* lines = std::get_if<std::vector<Property>>(&parsed);
  if (!lines) {
    // A Windows path such as c:\users is a bad escape. The file is still meant as properties, and gets that error.
    std::string plain(text);
    return std::erase(plain, '\\') > 0 && looks_like_properties(plain);
  }
  const auto is_known = [](const Property& p) { return known_to(p.key) != 0; };
  const auto is_setting = [](const Property& p) {
    return p.assigns && displayable_key(p) != "?" && !p.value.starts_with("//");
  };
  return std::any_of(lines->begin(), lines->end(), is_known) ||
         (!lines->empty() && std::all_of(lines->begin(), lines->end(), is_setting) &&
          std::any_of(lines->begin(), lines->end(), [](const auto& p) { return !setting_meant_by(p.key).empty(); }));
}

template <class T>
T or_refuse(Expected<T> read) {
  if (const auto* error = std::get_if<InputError>(&read)) throw Refusal{*error};
  return std::get<T>(std::move(read));
}

void add_properties(std::string_view file, Imported& into) {
  if (file.size() > kLongestText)
    refuse({}, fmt::format("found more than {} KiB, expected a file of settings", kLongestText / 1024));
  const std::vector<Property> properties = or_refuse(parse_properties(file));
  if (std::all_of(properties.begin(), properties.end(), [](const Property& p) { return displayable_key(p) == "?"; }))
    refuse("line 1", "found no setting, expected lines such as acks=all");
  const auto tree = JsonTree::parse(into.scenario);
  PropertyRouter router(into, property_readers(tree), owners_of_file(properties));
  std::vector<Property> modelled;
  for (const Property& property : properties)
    if ((modelled_by(property.key) & router.meant_for(property.key)) != 0)
      modelled.push_back(property);
    else
      router.keep_name(property);
  for (const PropertyValue& value : or_refuse(values_of(modelled, kOfAll))) router.give(value);
  router.finish();
}

}  // namespace

constinit const Importer kPropertiesImporter{
    .name = kPropertiesOption,
    .help = "The .properties file of a Kafka broker, producer or consumer",
    .form = Importer::Form::lines,
    .scenario = "kafka/your_settings",
    .needs = "Kafka",
    // Never certain: other files may contain such lines, as a ConfigMap does.
    .recognise =
        [](std::string_view file) {
          return looks_like_properties(file) ? Importer::Match::likely : Importer::Match::no;
        },
    .accepts = [](std::string_view scenario) { return !property_readers(JsonTree::parse(scenario)).empty(); },
    .add = [](std::span<const std::string> files, Imported& into) { return add_each(files, into, &add_properties); },
    .ignored = [](std::string_view scenario, std::span<const Role>) { return unused_settings(scenario); },
    .title = told_as("A new run with your settings"),
    .title_unchanged = told_as("None of these settings changes the run"),
    .ignored_heading = told_as("Settings without effect"),
    .ignored_field = "unused_settings",
    .visit_options = &visit_with_properties,
    .origin = &property_origin,
};

}  // namespace netsplit::kafka
