#include "core/protocols/datadog/suspects.h"

#include <algorithm>
#include <optional>
#include <string>

#include "core/protocols/datadog/agent.h"
#include "core/protocols/datadog/backend.h"
#include "core/protocols/datadog/claims.h"
#include "core/protocols/parts/cures.h"

namespace netsplit::datadog {
namespace {

/// Suspects a flag of the monitors, if one of them has it set to `value`.
void suspect_flag(const WorldSpec& spec, bool MonitorConfig::*flag, bool value, const char* what, const char* cure,
                  std::vector<SuspectSetting>& suspects) {
  const auto flip = [flag, value](BackendConfig& config) {
    for (MonitorConfig& monitor : config.monitors) monitor.*flag = !value;
  };
  for_each_of<Backend>(spec, [&](NodeId node, const Backend& backend) {
    const std::vector<MonitorConfig>& monitors = backend.config.monitors;
    if (std::none_of(monitors.begin(), monitors.end(), [&](const MonitorConfig& m) { return m.*flag == value; }))
      return;
    suspects.push_back({.node = node,
                        .claims = {std::string(kMonitorTriggered.name)},
                        .what = "a monitor of " + called(node) + what,
                        .cure = cure,
                        .otherwise = parts::reconfigured<Backend>(flip)});
  });
}

}  // namespace

void list_suspects(const WorldSpec& spec, std::vector<SuspectSetting>& suspects) {
  for_each_of<Agent>(spec, [&](NodeId node, const Agent& agent) {
    suspects.push_back({.node = node,
                        .claims = {std::string(kMonitorTriggered.name)},
                        .sign = kBufferFull.name,
                        .what = called(node) + " dropped datagrams, because its receive_buffer was full",
                        .cure = "a larger receive buffer",
                        .otherwise = parts::reconfigured<Agent>([](AgentConfig& c) { c.receive_buffer = 1'000'000; })});
    if (agent.config.expiry_seconds == 0) return;
    suspects.push_back({.node = node,
                        .claims = {std::string(kMonitorTriggered.name)},
                        .what = called(node) + " reports an idle count as 0 for {} (dogstatsd_expiry_seconds), so no "
                                               "data was missing",
                        .cure = "no zeros for idle counts",
                        .otherwise = parts::reconfigured<Agent>([](AgentConfig& c) { c.expiry_seconds = 0; }),
                        .limit = std::chrono::seconds{agent.config.expiry_seconds}});
  });
  suspect_flag(spec, &MonitorConfig::notify_no_data, false, " says nothing when its data stops (notify_no_data: false)",
               "a page for missing data", suspects);
  suspect_flag(spec, &MonitorConfig::require_full_window, true, " skips windows with gaps (require_full_window: true)",
               "monitors that evaluate sparse data", suspects);
}

void list_remedies(std::string_view scenario, const WorldSpec&, std::vector<Remedy>& remedies) {
  Remedy no_data{"monitors that page when their data stops", "a page when only the agent is down", {}};
  Remedy sparse{"monitors that evaluate sparse data", "a single point can trigger them", {}};
  parts::for_each_config(scenario, "datadog.backend", [&](const std::string& path, const std::optional<Json>& config) {
    const std::optional<Json> monitors = json_field(config, "monitors");
    if (!monitors) return;
    std::size_t index = 0;
    monitors->for_each([&](Json monitor) {
      const std::string at = path_to(path + "/monitors", index++);
      const auto is_on = [&](std::string_view flag) {
        const std::optional<Json> value = json_field(monitor, flag);
        return value && value->text() == "true";
      };
      if (!is_on("notify_no_data")) no_data.changes.push_back({at + "/notify_no_data", "true"});
      if (is_on("require_full_window")) sparse.changes.push_back({at + "/require_full_window", "false"});
    });
  });
  for (const Remedy& remedy : {no_data, sparse})
    if (!remedy.changes.empty()) remedies.push_back(remedy);
}

}  // namespace netsplit::datadog
