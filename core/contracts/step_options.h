#pragma once
#include <array>
#include <string_view>

// How request steps are written in a scenario.
namespace netsplit {

/// The option in which a role lists its request steps, and the field in which a step names its action.
inline constexpr std::string_view kStepsOption = "steps";
inline constexpr std::string_view kStepActionField = "do";
/// The actions that call another node.
inline constexpr std::array<std::string_view, 6> kCallingActions{"call", "read", "write", "publish", "begin", "lock"};
/// The option in which a service lists its routes, each of which has kStepsOption.
inline constexpr std::string_view kRoutesOption = "routes";

}  // namespace netsplit
