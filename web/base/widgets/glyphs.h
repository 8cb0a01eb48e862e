#pragma once
#include <string_view>

namespace netsplit {

/// A role with this glyph reads logs, and the stage draws it behind them.
inline constexpr std::string_view kReaderGlyph = "reader";

/// The icon of what a node is at the moment; where that word has none of its own, of what its role is.
const char* node_glyph(std::string_view standing, std::string_view role_glyph);

}  // namespace netsplit
