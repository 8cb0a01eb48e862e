#pragma once
#include "web/base/render/painter.h"
#include "web/views/export/svg_document.h"

namespace netsplit {

/// What the shaders make of these marks (shaders/*.glsl), as shapes. `pixel` is device pixels a pixel: a few of their
/// lengths are in device pixels.
void write_marks(SvgDocument& out, const Painter& painter, float pixel);

}  // namespace netsplit
