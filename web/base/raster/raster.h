#pragma once
#include <span>

#include "imgui.h"

// Frames painted without a graphics card. A browser that has none emulates one, with all that a card can do for every pixel; this
// does only what the page needs, in a fraction of the time.
namespace netsplit::raster {

/// Paints a frame over its ground: Dear ImGui's triangles with the current fonts, grounds, and the marks of painters. `pixels` are
/// device pixels, `width` in a row, from the top; all come out opaque. REQUIRES: width > 0.
void paint(const ImDrawData& frame, ImU32 ground, std::span<ImU32> pixels, int width);

}  // namespace netsplit::raster
