#include "core/protocols/alertmanager/remedies.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "core/promql/format.h"
#include "core/protocols/alertmanager/claims.h"
#include "core/protocols/alertmanager/config_file.h"
#include "core/protocols/alertmanager/server.h"
#include "core/protocols/parts/cures.h"
#include "core/text/plain_text.h"
#include "core/text/yaml.h"

namespace netsplit::alertmanager {
namespace {

/// A wait of the routes, and the value to which it is cut.
struct ShorterWait {
  std::string_view option;
  Duration RouteOptions::*field;
  Duration most;
  std::string_view effect;
  std::string_view costs;
};

constexpr std::array kShorterWaits{
    ShorterWait{"group_wait", &RouteOptions::group_wait, 1s, "a new group of alerts waits up to {} before it notifies",
                "alerts that begin together come in separate pages, and an inhibiting alert may come too late"},
    ShorterWait{"group_interval", &RouteOptions::group_interval, 10s,
                "an alert that joins a group waits up to {} for the group's next flush", "more pages during an outage"},
};

Duration longest_wait(const Routing& routing, const ShorterWait& wait) {
  Duration longest{};
  for (const Route& route : routing.routes) longest = std::max(longest, route.options.*wait.field);
  return longest;
}

Routing with_shorter(Routing routing, const ShorterWait& wait) {
  for (Route& route : routing.routes) route.options.*wait.field = std::min(route.options.*wait.field, wait.most);
  return routing;
}

void drop_silences(WorldSpec& spec) {
  reconfigure<Server>(spec, [](ServerConfig& config) { config.silences.clear(); });
}

void drop_inhibit_rules(ServerConfig& config) {
  Routing routing = *config.routing;
  routing.inhibit_rules.clear();
  config.routing = SharedRouting(std::move(routing));
}

Remedy shorter_wait(std::string_view scenario, const ShorterWait& wait) {
  Remedy remedy{fmt::format("a {} of {}", wait.option, format_duration(wait.most)), std::string(wait.costs), {}};
  parts::for_each_config(scenario, kServerRole, [&](const std::string& path, const std::optional<Json>& config) {
    const std::optional<Json> file = json_field(config, kFileOption);
    const auto read = read_config_file(file ? yaml_text(*file, path) : "");
    if (const auto* routing = std::get_if<Routing>(&read)) {
      if (longest_wait(*routing, wait) <= wait.most) return;
      remedy.changes.push_back({path_to(path, kFileOption), write_config_file(with_shorter(*routing, wait))});
      remedy.lines = {fmt::format("{}: {}", wait.option, promql::format_millis(wait.most / 1ms))};
    } else if (parse_duration(parts::field_text(config, wait.option)).value_or(RouteOptions().*wait.field) >
               wait.most) {
      remedy.changes.push_back({path_to(path, wait.option), format_duration(wait.most)});
    }
  });
  return remedy;
}

}  // namespace

void list_suspects(const WorldSpec& spec, std::vector<SuspectSetting>& suspects) {
  if (!expects_a_page(spec.monitors)) return;
  const std::vector<std::string> claims{std::string(kPaged.name)};
  for_each_of<Server>(spec, [&](NodeId node, const Server& server) {
    if (!server.config.silences.empty())
      suspects.push_back({node,
                          claims,
                          kSilencedNote.name,
                          {},
                          called(node) + " muted an alert that matched a silence",
                          "no silences",
                          &drop_silences});
    if (!server.config.routing->inhibit_rules.empty())
      suspects.push_back({node,
                          claims,
                          kInhibitedNote.name,
                          {},
                          called(node) + " muted an alert by an inhibit rule",
                          "no inhibit rules",
                          parts::reconfigured<Server>(&drop_inhibit_rules)});
    for (const ShorterWait& wait : kShorterWaits) {
      const Duration longest = longest_wait(*server.config.routing, wait);
      if (longest <= wait.most) continue;
      const auto shorten = [wait](ServerConfig& c) { c.routing = SharedRouting(with_shorter(*c.routing, wait)); };
      suspects.push_back({node,
                          claims,
                          {},
                          {},
                          fmt::format("{} ({})", wait.effect, wait.option),
                          fmt::format("a shorter {}", wait.option),
                          parts::reconfigured<Server>(shorten),
                          longest});
    }
  });
}

void list_remedies(std::string_view scenario, const WorldSpec& spec, std::vector<Remedy>& remedies) {
  if (!expects_a_page(spec.monitors)) return;
  for (const ShorterWait& wait : kShorterWaits) remedies.push_back(shorter_wait(scenario, wait));
  Remedy unsilenced{"no silences", "pages for what was silenced on purpose", {}};
  parts::for_each_config(scenario, kServerRole, [&](const std::string& path, const std::optional<Json>& config) {
    if (const auto silences = json_field(config, "silences"); silences && silences->size() > 0)
      unsilenced.changes.push_back({path + "/silences", "[]"});
  });
  remedies.push_back(std::move(unsilenced));
}

}  // namespace netsplit::alertmanager
