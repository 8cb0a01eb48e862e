#pragma once
#include "web/raster/surface.h"
#include "web/scene/painter.h"

namespace netsplit::raster {

/// Paints what the shaders would, at `pixel` device pixels a unit. tests/browser/raster.test.mjs holds the two together.
void paint_marks(const Surface& surface, const Painter& painter, float pixel);

}  // namespace netsplit::raster
