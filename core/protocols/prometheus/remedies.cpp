#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>

#include "core/promql/format.h"
#include "core/protocols/parts/cures.h"
#include "core/protocols/prometheus/claims.h"
#include "core/protocols/prometheus/health.h"
#include "core/protocols/prometheus/server.h"
#include "core/text/json_text.h"

namespace netsplit::prometheus {
namespace {

constexpr int kShortening = 4;

Duration longest_wait(const ServerConfig& config) {
  promql::Millis longest = 0;
  for (const promql::rules::RuleGroup& group : config.setup->rules.groups)
    for (const promql::rules::Rule& rule : group.rules) longest = std::max(longest, rule.pending_for);
  return ms(longest);
}

void shorten_waits(ServerConfig& config) {
  Setup setup = *config.setup.pointer;
  for (promql::rules::RuleGroup& group : setup.rules.groups)
    for (promql::rules::Rule& rule : group.rules) rule.pending_for /= kShortening;
  config.setup.pointer = std::make_shared<const Setup>(std::move(setup));
}

/// The same change in the text of rules, YAML or JSON. `lines` gets each distinct new line.
std::string with_shorter_waits(std::string text, std::vector<std::string>& lines) {
  for (std::size_t at = 0; (at = text.find("for", at)) != std::string::npos; at += 3) {
    const std::size_t colon = text.find_first_not_of('"', at + 3);
    if ((at > 0 && promql::is_name_character(text[at - 1])) || colon == std::string::npos || text[colon] != ':')
      continue;
    const std::size_t begin = std::min(text.find_first_not_of(" \"'", colon + 1), text.size());
    std::size_t end = begin;
    while (end < text.size() && promql::is_name_character(text[end])) ++end;
    const std::string old = text.substr(begin, end - begin);
    const std::optional<promql::Millis> wait = promql::parse_millis(old);
    if (!wait || *wait == 0) continue;
    const std::string shorter = promql::format_millis(*wait / kShortening);
    text.replace(begin, end - begin, shorter);
    const std::string line = fmt::format("for: {}  # instead of {}", shorter, old);
    if (std::find(lines.begin(), lines.end(), line) == lines.end()) lines.push_back(line);
  }
  return text;
}

}  // namespace

void list_suspects(const WorldSpec& spec, std::vector<SuspectSetting>& suspects) {
  for_each_of<Server>(spec, [&](NodeId node, const Server& server) {
    const ServerConfig& config = server.config;
    const auto add = [&](const char* what, const char* cure, Duration limit, void (*change)(ServerConfig&)) {
      for (const std::string_view claim : {kAlertFired.name, std::string_view("Paged")})
        suspects.push_back({node,
                            {std::string(claim)},
                            {},
                            {},
                            fmt::format("{} {}", called(node), what),
                            cure,
                            parts::reconfigured<Server>(change),
                            limit});
    };
    if (const Duration wait = longest_wait(config); wait > Duration::zero())
      add("fires only when a condition has held for up to {} (`for`)", "a quarter of that wait", wait, &shorten_waits);
    add("scrapes only every {} (`scrape_interval`)", "scrapes four times as often", config.scrape_interval,
        [](ServerConfig& c) { c.scrape_interval /= kShortening; });
    add("evaluates its rules only every {} (`evaluation_interval`)", "evaluations four times as often",
        config.evaluation_interval, [](ServerConfig& c) { c.evaluation_interval /= kShortening; });
  });
}

void list_remedies(std::string_view scenario, const WorldSpec&, std::vector<Remedy>& remedies) {
  Remedy shorter{"alerts that wait a quarter as long (`for`)", "pages for short disturbances", {}};
  parts::for_each_config(scenario, kServerRole, [&](const std::string& path, const std::optional<Json>& config) {
    const std::optional<Json> rules = json_field(config, "rules");
    if (!rules) return;
    JsonText json;
    json.put({}, *rules);
    const std::string before = std::move(json).take();
    if (std::string after = with_shorter_waits(before, shorter.lines); after != before)
      shorter.changes.push_back({path + "/rules", std::move(after)});
  });
  if (!shorter.changes.empty()) remedies.push_back(std::move(shorter));
}

}  // namespace netsplit::prometheus
