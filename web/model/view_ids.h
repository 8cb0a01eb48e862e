#pragma once
#include <string_view>

// The ids in links, embeds and lessons of what can be shown.
namespace netsplit {

inline constexpr std::string_view kStageView = "stage";
inline constexpr std::string_view kLessonView = "lesson";
inline constexpr std::string_view kInspectorView = "inspector";
inline constexpr std::string_view kAwsView = "aws";
inline constexpr std::string_view kConsoleView = "kubectl";
inline constexpr std::string_view kDashboardView = "dashboard";
inline constexpr std::string_view kLabView = "compare";
inline constexpr std::string_view kMeshView = "mesh";
inline constexpr std::string_view kTracesView = "traces";
inline constexpr std::string_view kWhyView = "why";

}  // namespace netsplit
