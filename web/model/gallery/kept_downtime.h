#pragma once
#include <optional>
#include <string>

#include "core/base/leading_number.h"

namespace netsplit {

/// The key under which a player's least downtime is stored, as "1 SECONDS". The 1 is the version of the format.
inline std::string place_of_incident(const std::string& scenario) { return "incident/" + scenario; }

/// The seconds in such a text; nothing if it is empty, or from a newer release.
inline std::optional<int> kept_downtime(const std::string& kept) {
  return kept.starts_with("1 ") ? std::optional(leading_number(kept.substr(2))) : std::nullopt;
}

}  // namespace netsplit
