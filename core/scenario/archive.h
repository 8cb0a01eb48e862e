#pragma once
#include <cstdint>
#include <string_view>

// Lessons and exercises as they were released, before their corrections. Only links, homework and progress of those
// releases read them. A correction keeps each step, question, choice and goal in its place.
namespace netsplit {

/// A link with these rules or earlier ones means the archived lesson when it names one.
inline constexpr std::uint32_t kRulesOfArchive = 4;

/// The text in core/scenario/archive; empty for a scenario that has none there.
std::string_view archived_text(std::string_view scenario);

}  // namespace netsplit
