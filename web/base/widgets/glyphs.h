#pragma once
#include <string_view>

namespace netsplit {

/// The icon for a node's standing, or for its role when the standing has none.
const char* node_glyph(std::string_view standing, std::string_view role_glyph);

}  // namespace netsplit
