#pragma once
#include "web/base/raster/surface.h"
#include "web/base/render/painter.h"

namespace netsplit::raster {

/// Paints what the shaders would, at `pixel` device pixels per unit. tests/browser/raster.test.mjs compares the two.
void paint_marks(const Surface& surface, const Painter& painter, float pixel);

}  // namespace netsplit::raster
