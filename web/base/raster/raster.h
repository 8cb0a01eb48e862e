#pragma once
#include <span>

#include "imgui.h"

// A software renderer. A browser without a graphics card emulates all of one for every pixel. This does only what the
// page needs, in a fraction of the time.
namespace netsplit::raster {

/// Paints a frame over its ground: Dear ImGui's triangles with the current fonts, grounds, and the marks of painters. `pixels` are
/// device pixels, `width` in a row, from the top; all come out opaque. REQUIRES: width > 0.
void paint(const ImDrawData& frame, ImU32 ground, std::span<ImU32> pixels, int width);

}  // namespace netsplit::raster
