#pragma once
#include "web/base/text/fallback_glyphs.h"

namespace netsplit {

/// A GlyphPainter with the fonts that Fontconfig finds. It sets letters side by side, without shaping.
GlyphBitmap paint_with_installed_fonts(std::string_view cluster, float em, bool bold);

}  // namespace netsplit
