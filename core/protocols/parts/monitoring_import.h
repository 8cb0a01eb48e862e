#pragma once
#include <optional>
#include <string>
#include <utility>

#include "core/protocols/monitoring.h"
#include "core/protocols/parts/alerting.h"

// What the importers of monitoring systems' files share.
namespace netsplit::parts {

/// The "line N" at the start of a message becomes the path of the error.
inline InputError error_with_line(const std::string& message) {
  const std::size_t colon = message.starts_with("line ") ? message.find(": ") : std::string::npos;
  if (colon == std::string::npos) return {"line 1", message};
  return {message.substr(0, colon), message.substr(colon + 2)};
}

/// How a label whose value was left out stands in an imported rule.
inline std::string redacted_label(const std::string& name) {
  return "'" + name + "': '" + std::string(alerting::kRedacted) + "'";
}

/// Adds monitoring if the scenario has none.
inline std::optional<InputError> ensure_monitoring(Imported& into) {
  Expected<Imported> monitored = with_monitoring(into.scenario);
  if (auto* error = std::get_if<InputError>(&monitored)) return std::move(*error);
  auto& added = std::get<Imported>(monitored);
  into.scenario = std::move(added.scenario);
  into.changes.insert(into.changes.end(), added.changes.begin(), added.changes.end());
  into.assumed.insert(into.assumed.end(), added.assumed.begin(), added.assumed.end());
  return std::nullopt;
}

}  // namespace netsplit::parts
