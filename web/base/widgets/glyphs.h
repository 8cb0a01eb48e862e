#pragma once
#include <string_view>

namespace netsplit {

/// A role with this glyph reads logs, and the stage draws it behind them.
inline constexpr std::string_view kReaderGlyph = "reader";

/// The icon for a node's standing, or for its role when the standing has none.
const char* node_glyph(std::string_view standing, std::string_view role_glyph);

}  // namespace netsplit
