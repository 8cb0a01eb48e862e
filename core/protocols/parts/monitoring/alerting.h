#pragma once
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/append_log.h"
#include "core/base/label.h"
#include "core/protocols/parts/monitoring/monitoring.h"

// What those who evaluate alerts and those who deliver them have in common.
namespace netsplit::alerting {

/// RoleEntry::contract of a role that takes PostAlerts.
inline constexpr std::string_view kContract = "alerts";

/// A caveat about this claim is a caveat about every page.
inline constexpr Label kPaged{"Paged", "Nobody was paged in time",
                              told_as("By a deadline, a page has reached the person on call.")};

/// Times are on the sender's wall clock.
struct PostedAlert {
  promql::Labels labels;  ///< With `alertname`.
  std::string summary;
  Time starts{};
  Time ends{};  ///< In the past if it is resolved. Otherwise it counts as resolved then, unless it is posted again.
  bool operator==(const PostedAlert&) const = default;
};

/// `POST /api/v2/alerts`. It has no reply: the sender repeats firing alerts.
struct PostAlerts {
  static constexpr std::string_view kName = "alerts";
  std::vector<PostedAlert> alerts;
  void describe(Describer& d) const { d.number("alerts", as_number(alerts.size())); }
  std::uint32_t wire_bytes() const { return static_cast<std::uint32_t>(200 + 400 * alerts.size()); }
  bool operator==(const PostAlerts&) const = default;
};

/// Keeps the AlertEvent and SamplesStored events of all nodes, for `alert_events` and `first_stored`. It makes no claim.
/// Each role that stores metrics lists one among its monitors.
struct AlertLog {
  AppendLog<AlertEvent> events;
  std::map<NodeId, AppendLog<Time>> stored;  ///< By target.

  static std::span<const Label* const> claims() { return {}; }
  void observe(NodeId changed, const Role& role, Emitted emitted, Time now, std::vector<Finding>& findings);
};

}  // namespace netsplit::alerting
