#include "core/protocols/kafka/properties/unused.h"

#include <fmt/format.h>

#include <utility>

#include "core/protocols/kafka/properties/config.h"
#include "core/text/json_text.h"
#include "core/text/refusal.h"

namespace netsplit::kafka {
namespace {

struct UnusedSetting {
  static constexpr std::string_view kNotModelled = "not modelled";
  static constexpr std::string_view kUnknown = "unknown";
  static constexpr std::string_view kOfAnother = "of another role";
  std::string nodes;  ///< "b1..b3"
  std::string name;   ///< "?" for a line that doesn't look like a setting
  std::string_view why;
  std::string_view hint;  ///< the name that may be meant, or the other role
};

UnusedSetting unused_setting(const PropertyReader& reader, const Property& property) {
  UnusedSetting unused{reader.nodes, std::string(displayable_key(property)), UnusedSetting::kUnknown};
  const Owners known = known_to(unused.name);
  const Owners modelled = modelled_by(unused.name);
  // Servers read one kind of file. Clients have some names in common with them.
  const Owners others = (known & reader.owners) == 0 ? modelled : modelled & kOfServers;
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

std::string warning_about(const UnusedSetting& u) {
  if (u.why == UnusedSetting::kOfAnother) return fmt::format("{}: {} belongs to {}", u.nodes, u.name, u.hint);
  if (u.name == "?") return u.nodes + ": a line is no setting; does the one before it lack its \\ at the end?";
  return fmt::format("{}: {} is unknown{}", u.nodes, u.name,
                     u.hint.empty() ? "" : fmt::format("; did you mean \"{}\"?", u.hint));
}

std::string unused_json(const std::vector<UnusedSetting>& unused) {
  JsonText json;
  json.array();
  for (const UnusedSetting& u : unused) {
    json.object().put("nodes", u.nodes).put("name", u.name).put("why", u.why);
    if (!u.hint.empty()) json.put(u.why == UnusedSetting::kOfAnother ? "role" : "did_you_mean", u.hint);
    json.end();
  }
  return std::move(json.end()).take();
}

}  // namespace

IgnoredInput unused_settings(std::string_view scenario) {
  const std::vector<UnusedSetting> unused = unused_settings_in(scenario);
  IgnoredInput ignored;
  std::vector<std::string> lists;
  std::string_view listed_nodes;
  for (const UnusedSetting& u : unused) {
    if (u.why == UnusedSetting::kNotModelled) {
      const bool first = std::exchange(listed_nodes, u.nodes) != u.nodes;
      (first ? lists.emplace_back(u.nodes + ": not modelled: ") : lists.back() += ", ") += u.name;
      ++ignored.not_modelled;
    } else if (std::string line = warning_about(u); ignored.warnings.empty() || ignored.warnings.back() != line) {
      ignored.warnings.push_back(std::move(line));
    }
  }
  ignored.lines = ignored.warnings;
  ignored.lines.insert(ignored.lines.end(), lists.begin(), lists.end());
  ignored.json = unused_json(unused);
  return ignored;
}

}  // namespace netsplit::kafka
