#include "core/scenario/properties.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <bit>
#include <utility>

#include "core/link/source.h"
#include "core/protocols/catalog.h"
#include "core/scenario/fields/read_fields.h"
#include "core/scenario/fields/read_values.h"
#include "core/scenario/property_names.h"
#include "core/text/in_place.h"
#include "core/text/json_edit.h"
#include "core/text/json_text.h"

namespace netsplit {
namespace {

constexpr std::string_view kProperties = "properties";

/// The texts in a config's "properties".
std::vector<std::string> property_texts(const PendingOptions& config) {
  std::vector<std::string> texts;
  const auto field = field_of_config(config.json, kProperties);
  const auto add = [&](Json text) {
    expect_kind(text, path_to(config.path, kProperties), Json::Kind::string, "a text, or an array of its lines");
    texts.emplace_back(text.text());
  };
  if (field && field->is(Json::Kind::array))
    field->for_each(add);
  else if (field)
    add(*field);
  return texts;
}

template <class T>
T or_refuse_line(Expected<T> read, const PendingOptions& config) {
  if (const auto* error = std::get_if<InputError>(&read)) refuse(path_to(config.path, kProperties), error->line());
  return std::get<T>(std::move(read));
}

std::vector<Property> properties_of(const PendingOptions& config) {
  return or_refuse_line(parse_properties(fmt::format("{}", fmt::join(property_texts(config), "\n"))), config);
}

std::vector<PropertyValue> property_values(Owners owners, const PendingOptions& config) {
  return or_refuse_line(values_of(properties_of(config), owners), config);
}

/// Puts values in the place of defaults, and passes all on to the reader `to`.
class WithProperties final : public Options {
 public:
  WithProperties(Options& to, std::vector<PropertyValue> values) : to_(to), values_(std::move(values)) {}

  void integer(std::string_view n, std::int64_t& v, std::int64_t lo, std::int64_t hi, std::string_view doc) override {
    if (const PropertyValue* p = find(n)) v = p->number;
    to_.integer(n, v, lo, hi, doc);
  }
  void ratio(std::string_view n, Ratio& v, std::string_view doc) override {
    if (const PropertyValue* p = find(n)) v.ppb = static_cast<decltype(v.ppb)>(p->number);
    to_.ratio(n, v, doc);
  }
  void flag(std::string_view n, bool& v, std::string_view doc) override {
    if (const PropertyValue* p = find(n)) v = p->number != 0;
    to_.flag(n, v, doc);
  }
  void text(std::string_view n, std::string& v, std::size_t longest, std::string_view doc) override {
    if (const PropertyValue* p = find(n)) v = p->from.value;
    to_.text(n, v, longest, doc);
  }
  void choice(std::string_view n, int& v, std::span<const std::string_view> names, std::string_view doc) override {
    if (const PropertyValue* p = find(n)) v = static_cast<int>(p->number);
    to_.choice(n, v, names, doc);
  }
  void duration(std::string_view n, Duration& v, Duration lo, Duration hi, std::string_view doc) override {
    to_.duration(n, v, lo, hi, doc);
  }
  void distribution(std::string_view n, Distribution& v, std::string_view doc) override { to_.distribution(n, v, doc); }
  void node(std::string_view n, NodeId& v, std::string_view doc) override { to_.node(n, v, doc); }
  void nodes(std::string_view n, std::vector<NodeId>& v, std::string_view doc) override { to_.nodes(n, v, doc); }
  /// An item begins as a copy of what its role has for all of them, and so has these values already.
  void items(std::string_view n, std::size_t longest, const std::function<void(Options&)>& item,
             std::string_view doc) override {
    to_.items(n, longest, item, doc);
  }
  bool reading() const override { return to_.reading(); }

 private:
  const PropertyValue* find(std::string_view option) const {
    const auto at = std::find_if(values_.begin(), values_.end(), [&](const auto& v) { return v.option == option; });
    return at == values_.end() ? nullptr : &*at;
  }
  Options& to_;
  std::vector<PropertyValue> values_;
};

/// An entry of a scenario's nodes that reads properties.
struct PropertyReader {
  std::string nodes;
  Owners owners = 0;
  PendingOptions config;
};

std::vector<PropertyReader> property_readers(const Expected<JsonTree>& scenario) {
  std::vector<PropertyReader> readers;
  const auto* tree = std::get_if<JsonTree>(&scenario);
  const auto nodes = tree ? field_of_config(tree->root(), "nodes") : std::nullopt;
  if (!nodes || !nodes->is(Json::Kind::array)) return readers;
  std::size_t index = 0;
  nodes->for_each([&](Json entry) {
    const auto name = field_of_config(entry, "name");
    const auto role = field_of_config(entry, "role");
    const PendingOptions config{field_of_config(entry, "config"), fmt::format("/nodes/{}/config", index++)};
    const Owners owners = name && role ? owners_of_role(role->text(), config.json) : 0;
    if (owners != 0) readers.push_back({std::string(name->text()), owners, config});
  });
  return readers;
}

UnusedSetting unused_setting(const PropertyReader& reader, const Property& property) {
  UnusedSetting unused{reader.nodes, std::string(harmless_key(property)), UnusedSetting::kUnknown};
  const Owners known = known_to(unused.name);
  const Owners modelled = modelled_by(unused.name);
  // Servers read one kind of file. Clients have some names in common with them.
  const Owners others = (known & reader.owners) == 0 ? modelled : modelled & property_names().servers;
  if (others != 0) {
    unused.why = UnusedSetting::kOfAnother;
    unused.hint = role_of_owners(others);
  } else if (known != 0) {
    unused.why = UnusedSetting::kNotModelled;
  } else if (unused.name != "?") {
    unused.hint = setting_meant_by(unused.name);
  }
  return unused;
}

/// Those who have all of its settings. Lines of several files may stand together: then all who have one of them alone.
Owners owners_of_file(const std::vector<Property>& properties) {
  const PropertyNames& names = property_names();
  Owners of_all = names.all();
  Owners of_some = 0;
  for (const Property& property : properties) {
    const Owners known = known_to(property.key);
    if (known != 0) of_all &= known;
    if (known == names.servers || std::has_single_bit(known)) of_some |= known;
  }
  if (of_all == 0) return of_some;
  return (of_all & names.clients()) != 0 ? of_all & names.clients() : of_all;
}

/// Gives the lines of one file to the readers of a scenario.
class Paste {
 public:
  Paste(std::string_view scenario, std::vector<PropertyReader> readers, Owners file)
      : readers_(std::move(readers)), file_(file), taken_(readers_.size()), names_(readers_.size()) {
    pasted_.scenario = scenario;
  }

  /// Those for whom the file sets it, whether they model it or not.
  Owners meant_for(std::string_view key) const {
    const Owners known = known_to(key);
    const Owners here = known == 0 ? file_ : known & file_;
    return here != 0 ? here : known;
  }

  void give(const PropertyValue& value) {
    const std::vector<std::size_t> takers = readers_of(modelled_by(value.from.key) & meant_for(value.from.key));
    if (takers.empty()) return name(value.from);
    std::string json = value.json;
    const bool several = takers.size() > 1 || readers_[takers.front()].nodes.find("..") != std::string::npos;
    if (several && differs_by_node(value.option) && !value.from.value.empty() &&
        json.find("{node}") == std::string::npos)
      json.insert(json.size() - 1, "-{node}");
    for (const std::size_t i : takers) {
      set(path_to(readers_[i].config.path, value.option), json);
      taken_[i].push_back(value.from.key);
    }
  }

  /// Keeps its name with one who doesn't model it, if possible one for whom it was meant.
  void name(const Property& property) {
    const std::string line = std::string(harmless_key(property)) + '=';
    const Owners meant = meant_for(property.key);
    constexpr Owners kFirst = 1;
    for (const Owners owners : {meant & kFirst, meant, kFirst, property_names().all()})
      for (const std::size_t i : readers_of(owners))
        if ((modelled_by(property.key) & readers_[i].owners) == 0) return names_[i].push_back(line);
  }

  PastedProperties finish() && {
    for (std::size_t i = 0; i < readers_.size(); ++i) {
      if (!taken_[i].empty())
        pasted_.told.push_back(fmt::format("{}: {}", readers_[i].nodes, fmt::join(taken_[i], ", ")));
      if (names_[i].empty()) continue;
      std::vector<std::string> lines = property_texts(readers_[i].config);
      for (const std::string& name : names_[i])
        if (std::find(lines.begin(), lines.end(), name) == lines.end()) lines.push_back(name);
      JsonText list;
      list.array();
      for (const std::string& line : lines) list.put({}, line);
      set(path_to(readers_[i].config.path, kProperties), spaced_json(std::move(list.end()).take()));
    }
    constexpr std::string_view kMeantToBreak = "/expect/broken";
    if (!pasted_.told.empty() && !json_at(pasted_.scenario, kMeantToBreak).empty()) {
      pasted_.scenario = without_json(pasted_.scenario, kMeantToBreak);
      pasted_.changes.push_back({std::string(kMeantToBreak), {}});
    }
    return std::move(pasted_);
  }

 private:
  std::vector<std::size_t> readers_of(Owners owners) const {
    std::vector<std::size_t> found;
    for (std::size_t i = 0; i < readers_.size(); ++i)
      if ((readers_[i].owners & owners) != 0) found.push_back(i);
    return found;
  }
  void set(const std::string& path, const std::string& json) {
    auto changed = with_value_at(pasted_.scenario, path, json);
    if (!changed || changed->size() > kLongestText)
      refuse(path, "found a scenario that has no room for this, expected a shorter one, or fewer settings");
    pasted_.scenario = std::move(*changed);
    pasted_.changes.push_back({path, json});
  }

  std::vector<PropertyReader> readers_;
  Owners file_;
  std::vector<std::vector<std::string>> taken_;  ///< keys, by reader
  std::vector<std::vector<std::string>> names_;  ///< lines without their values, by reader
  PastedProperties pasted_;
};

}  // namespace

void visit_config(std::string_view role, RoleDraft& draft, const PendingOptions& config, Options& o) {
  const Owners owners = owners_of_role(role, config.json);
  if (owners == 0) return draft.options(o);
  WithProperties pasted(o, property_values(owners, config));
  draft.options(pasted);
  std::string declared;
  if (!o.reading())
    o.text(kProperties, declared, kLongestText,
           "The text of a .properties file, or an array of its lines. The other options win over it.");
}

InputError problem_in_config(std::string_view role, const PendingOptions& config, const std::string& option,
                             const std::string& message) {
  const Owners owners = owners_of_role(role, config.json);
  if (owners != 0 && !field_of_config(config.json, option))
    for (const PropertyValue& value : property_values(owners, config))
      if (value.option == option)
        return {path_to(config.path, kProperties),
                fmt::format("line {}, {}: {}", value.from.line, value.from.key, message)};
  return {config.path + "/" + option, message};
}

std::vector<UnusedSetting> unused_settings_in(std::string_view text) {
  std::vector<UnusedSetting> unused;
  const auto scenario = JsonTree::parse(text);
  try {
    for (const PropertyReader& reader : property_readers(scenario))
      for (const Property& property : properties_of(reader.config))
        if ((modelled_by(property.key) & reader.owners) == 0) unused.push_back(unused_setting(reader, property));
  } catch (const Refusal&) {
    unused.clear();
  }
  return unused;
}

std::vector<std::string> unused_settings_text(const std::vector<UnusedSetting>& unused) {
  std::vector<std::string> doubtful;
  std::vector<std::string> lists;
  std::string_view listed_of;
  for (const UnusedSetting& u : unused) {
    if (u.why == UnusedSetting::kNotModelled) {
      const bool first = std::exchange(listed_of, u.nodes) != u.nodes;
      (first ? lists.emplace_back(u.nodes + ": not modelled: ") : lists.back() += ", ") += u.name;
      continue;
    }
    std::string what = u.name + (u.why == UnusedSetting::kOfAnother ? " belongs to " : " is unknown");
    if (u.name == "?") what = "a line is no setting; does the one before it lack its \\ at the end?";
    if (u.why == UnusedSetting::kOfAnother)
      what += u.hint;
    else if (!u.hint.empty())
      what += fmt::format("; did you mean \"{}\"?", u.hint);
    const std::string line = u.nodes + ": " + what;
    if (doubtful.empty() || doubtful.back() != line) doubtful.push_back(line);
  }
  doubtful.insert(doubtful.end(), lists.begin(), lists.end());
  return doubtful;
}

bool looks_like_properties(std::string_view text) {
  const std::size_t first = text.find_first_not_of(" \t\r\n");
  if (text.size() > kLongestText || first == std::string_view::npos || text[first] == '{' || text[first] == '[')
    return false;
  const auto parsed = parse_properties(text);
  const auto* lines = std::get_if<std::vector<Property>>(&parsed);
  if (!lines) {
    // It is one all the same, if it is without its backslashes.
    std::string plain(text);
    return std::erase(plain, '\\') > 0 && looks_like_properties(plain);
  }
  const auto is_known = [](const Property& p) { return known_to(p.key) != 0; };
  const auto is_setting = [](const Property& p) {
    return p.assigns && harmless_key(p) != "?" && !is_link(p.key + p.value) && !p.value.starts_with("//");
  };
  return std::any_of(lines->begin(), lines->end(), is_known) ||
         (!lines->empty() && std::all_of(lines->begin(), lines->end(), is_setting) &&
          std::any_of(lines->begin(), lines->end(), [](const auto& p) { return !setting_meant_by(p.key).empty(); }));
}

bool takes_properties(std::string_view scenario) { return !property_readers(JsonTree::parse(scenario)).empty(); }

std::string_view scenario_for_properties() { return property_names().scenario; }

Expected<PastedProperties> paste_properties(std::string_view scenario, std::string_view file) {
  const auto tree = JsonTree::parse(scenario);
  auto readers = property_readers(tree);
  if (readers.empty())
    return InputError{"/nodes", fmt::format("found a scenario without {}, expected one such as {}",
                                            property_names().system, scenario_for_properties())};
  const auto parsed = parse_properties(file);
  if (const auto* error = std::get_if<InputError>(&parsed)) return *error;
  const auto& properties = std::get<std::vector<Property>>(parsed);
  if (std::all_of(properties.begin(), properties.end(), [](const Property& p) { return harmless_key(p) == "?"; }))
    return InputError{"line 1", fmt::format("found no setting, expected lines such as {}", property_names().example)};
  Paste paste(scenario, std::move(readers), owners_of_file(properties));
  std::vector<Property> modelled;
  for (const Property& property : properties)
    if ((modelled_by(property.key) & paste.meant_for(property.key)) != 0)
      modelled.push_back(property);
    else
      paste.name(property);
  const auto values = values_of(modelled, property_names().all());
  if (const auto* error = std::get_if<InputError>(&values)) return *error;
  try {
    for (const PropertyValue& value : std::get<std::vector<PropertyValue>>(values)) paste.give(value);
    return std::move(paste).finish();
  } catch (const Refusal& refusal) {
    return refusal.error;
  }
}

}  // namespace netsplit
