#pragma once
#include <span>
#include <string>
#include <string_view>

namespace netsplit {

/// did_you_mean for candidates that may be roles: it also knows the synonyms that the families list.
std::string did_you_mean_role(std::string_view found, std::span<const std::string_view> candidates);

}  // namespace netsplit
