#include "web/platform/desktop/installed_fonts.h"

#include <fontconfig/fontconfig.h>

#include <algorithm>
#include <cmath>
#include <fstream>
#include <iterator>
#include <memory>

#include "web/base/text/scripts.h"

#define STBTT_STATIC
#define STB_TRUETYPE_IMPLEMENTATION
#include "imstb_truetype.h"

namespace netsplit {
namespace {

/// The installed fonts, the most similar to this one first. Each is read when it is first needed.
class FontList {
 public:
  explicit FontList(const char* name) {
    FcPattern* wanted = FcNameParse(reinterpret_cast<const FcChar8*>(name));
    FcConfigSubstitute(nullptr, wanted, FcMatchPattern);
    FcDefaultSubstitute(wanted);
    FcResult result{};
    sorted_.reset(FcFontSort(nullptr, wanted, FcFalse, nullptr, &result));
    FcPatternDestroy(wanted);
  }

  /// Null if no font has it.
  const stbtt_fontinfo* font_with(char32_t letter) {
    for (int i = 0; sorted_ && i < sorted_->nfont; ++i) {
      FcCharSet* letters = nullptr;
      if (FcPatternGetCharSet(sorted_->fonts[i], FC_CHARSET, 0, &letters) != FcResultMatch ||
          !FcCharSetHasChar(letters, letter))
        continue;
      const auto [face, is_new] = faces_.try_emplace(i);
      if (is_new) face->second.read(*sorted_->fonts[i]);
      if (face->second.usable) return &face->second.info;
    }
    return nullptr;
  }

 private:
  struct Face {
    std::vector<unsigned char> bytes;
    stbtt_fontinfo info{};
    bool usable = false;

    void read(const FcPattern& pattern) {
      FcChar8* path = nullptr;
      int index = 0;
      if (FcPatternGetString(&pattern, FC_FILE, 0, &path) != FcResultMatch) return;
      FcPatternGetInteger(&pattern, FC_INDEX, 0, &index);
      std::ifstream file(reinterpret_cast<const char*>(path), std::ios::binary);
      bytes.assign(std::istreambuf_iterator<char>(file), {});
      const int offset = bytes.empty() ? -1 : stbtt_GetFontOffsetForIndex(bytes.data(), index & 0xffff);
      usable = offset >= 0 && stbtt_InitFont(&info, bytes.data(), offset) != 0;
    }
  };
  std::unique_ptr<FcFontSet, void (*)(FcFontSet*)> sorted_{nullptr, &FcFontSetDestroy};
  std::map<int, Face> faces_;
};

void append_letter(GlyphBitmap& glyph, const stbtt_fontinfo& font, int letter, float em) {
  const float scale = stbtt_ScaleForMappingEmToPixels(&font, em);
  int width = 0, height = 0, left = 0, top = 0, advance = 0;
  unsigned char* pixels = stbtt_GetCodepointBitmap(&font, scale, scale, letter, &width, &height, &left, &top);
  left += static_cast<int>(std::lround(glyph.advance)) - glyph.left;
  top -= glyph.top;
  for (int y = std::max(0, -top); pixels && y < std::min(height, glyph.height - top); ++y)
    for (int x = std::max(0, -left); x < std::min(width, glyph.width - left); ++x) {
      unsigned char& alpha = glyph.alpha.begin()[(top + y) * glyph.width + left + x];
      alpha = std::max(alpha, pixels[y * width + x]);
    }
  stbtt_FreeBitmap(pixels, nullptr);
  stbtt_GetCodepointHMetrics(&font, letter, &advance, nullptr);
  glyph.advance += std::round(static_cast<float>(advance) * scale);
}

}  // namespace

GlyphBitmap paint_with_installed_fonts(std::string_view cluster, float em, bool bold) {
  static FontList regular("Inter,sans\\-serif");
  static FontList semibold("Inter,sans\\-serif:weight=180");
  std::u32string letters;
  for (CodePoint c; c.end < cluster.size(); letters += c.value) c = code_point_at(cluster, c.end);
  if (begins_right_to_left(cluster)) std::reverse(letters.begin(), letters.end());
  const auto pixels = [&](float ems) { return static_cast<int>(std::ceil(ems * em)); };
  GlyphBitmap glyph{pixels(static_cast<float>(letters.size()) + 0.4f), pixels(1.5f), -1, -pixels(1.1f), 0, {}};
  glyph.alpha.resize(static_cast<std::size_t>(glyph.width) * static_cast<std::size_t>(glyph.height));
  for (const char32_t letter : letters) {
    const stbtt_fontinfo* font = (bold ? semibold : regular).font_with(letter);
    if (!font) font = regular.font_with('?');  // It draws its sign for a missing glyph.
    if (font) append_letter(glyph, *font, static_cast<int>(letter), em);
  }
  return glyph;
}

}  // namespace netsplit
