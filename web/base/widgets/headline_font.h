#pragma once
#include "imgui.h"

namespace netsplit {

/// The large font of the home screen's headline. REQUIRES: load_fonts has filled the current atlas.
ImFont* headline_font();

}  // namespace netsplit
