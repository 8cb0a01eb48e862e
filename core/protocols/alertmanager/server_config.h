#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/options.h"
#include "core/protocols/alertmanager/routing.h"
#include "core/protocols/alertmanager/silence.h"

namespace netsplit::alertmanager {

inline constexpr std::string_view kServerRole = "alertmanager.server";

enum class Mutation : std::uint8_t {
  none,
  skip_silences,
  skip_inhibition,
  skip_group_wait,
  skip_notification_log,
  log_before_delivery
};

/// A silence that exists when the run begins.
struct PlannedSilence {
  std::string name;
  std::string matchers;
  Time from{};
  Time until = kLongest;
  Matchers parsed;  ///< Set by the loader.
  void options(Options& o);
  bool operator==(const PlannedSilence&) const = default;
};

struct ServerConfig {
  std::string file;
  // Without a file, these make the only route.
  std::string group_by = "alertname";
  Duration group_wait = 30s;
  Duration group_interval = 5min;
  Duration repeat_interval = 4h;

  std::vector<PlannedSilence> silences;
  std::vector<NodeId> pagers;
  std::vector<NodeId> members;
  Duration peer_timeout = 15s;
  Mutation mutation = Mutation::none;

  // Set by the loader (setup.h).
  SharedRouting routing;
  std::vector<std::vector<NodeId>> on_call;  ///< The pagers of each receiver; none for one without an integration.

  const std::vector<NodeId>& pagers_of(std::size_t route) const {
    return on_call[routing->routes[route].options.receiver];
  }
  void options(Options& o);
  bool operator==(const ServerConfig&) const = default;
};

}  // namespace netsplit::alertmanager
