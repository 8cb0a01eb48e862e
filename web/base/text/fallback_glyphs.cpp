#include "web/base/text/fallback_glyphs.h"

#include <algorithm>
#include <cassert>
#include <cmath>

#include "imgui_internal.h"
#include "web/base/render/gl.h"
#include "web/base/text/scripts.h"

namespace netsplit {
namespace {

constexpr int kAtlasWidth = 2048;
constexpr int kRoomWidth = kAtlasWidth - 2;
constexpr int kLeastRoomHeight = 256;
constexpr int kMostRoomHeight = 2048;
constexpr int kMostGlyphsOfFont = 20'000;
constexpr ImWchar kFirstPrivateCode = 0xe000;
constexpr std::size_t kPrivateCodes = 0x1900;
constexpr float kEmOfLine = 0.83f;  ///< Dear ImGui sizes a font by its line.

}  // namespace

FallbackGlyphs& fallback_glyphs() {
  static FallbackGlyphs glyphs;
  return glyphs;
}

void FallbackGlyphs::reserve(ImFontAtlas& atlas) {
  if (std::exchange(full_, false)) height_ = std::clamp(2 * height_, kLeastRoomHeight, kMostRoomHeight);
  bold_.clear();
  private_codes_.clear();
  x_ = y_ = row_end_ = 0;
  changed_ = false;
  reserved_in_frame_ = ImGui::GetFrameCount();
  if (height_ == 0) return;
  atlas.TexDesiredWidth = kAtlasWidth;
  rect_ = atlas.AddCustomRectRegular(kRoomWidth, height_);
}

bool FallbackGlyphs::needs_room() const {
  // One screen may need more than the largest room, and must not rebuild the atlas in every frame.
  constexpr int kFramesBetweenRebuilds = 300;
  return full_ && (height_ < kMostRoomHeight || ImGui::GetFrameCount() > reserved_in_frame_ + kFramesBetweenRebuilds);
}

bool FallbackGlyphs::add_glyph(ImFont& font, ImWchar code, std::string_view cluster) {
  if (height_ == 0 || font.Glyphs.Size >= kMostGlyphsOfFont) return false;
  const GlyphBitmap glyph = painter_(cluster, font.FontSize * kEmOfLine, bold_.at(&font));
  assert(std::ssize(glyph.alpha) == std::ptrdiff_t{glyph.width} * glyph.height);
  const int width = std::min(glyph.width, kRoomWidth);
  if (x_ + width > kRoomWidth) {
    x_ = 0;
    y_ = row_end_;
  }
  if (y_ + glyph.height > height_) return false;
  ImFontAtlas& atlas = *font.ContainerAtlas;
  const ImFontAtlasCustomRect& room = *atlas.GetCustomRectByIndex(rect_);
  assert(room.IsPacked());
  auto source = glyph.alpha.begin();
  for (int y = 0; y < glyph.height; ++y, source += glyph.width)
    for (int x = 0; x < width; ++x) {
      const int texel = (room.Y + y_ + y) * atlas.TexWidth + room.X + x_ + x;
      atlas.TexPixelsAlpha8[texel] = source[x];
      if (atlas.TexPixelsRGBA32) atlas.TexPixelsRGBA32[texel] = IM_COL32(255, 255, 255, source[x]);
    }
  const ImVec2 size{static_cast<float>(width), static_cast<float>(glyph.height)};
  const ImVec2 at{static_cast<float>(glyph.left), std::round(font.Ascent) + static_cast<float>(glyph.top)};
  const ImVec2 texel{static_cast<float>(room.X + x_), static_cast<float>(room.Y + y_)};
  const ImVec2 uv = atlas.TexUvScale;
  font.AddGlyph(nullptr, code, at.x, at.y, at.x + size.x, at.y + size.y, texel.x * uv.x, texel.y * uv.y,
                (texel.x + size.x) * uv.x, (texel.y + size.y) * uv.y, glyph.advance);
  // BuildLookupTable would go through all code points for each new glyph.
  const auto index = static_cast<int>(code);
  font.IndexAdvanceX.resize(std::max(index + 1, font.IndexAdvanceX.Size), font.FallbackAdvanceX);
  font.IndexLookup.resize(font.IndexAdvanceX.Size, static_cast<ImWchar>(-1));
  font.IndexAdvanceX[index] = glyph.advance;
  font.IndexLookup[index] = static_cast<ImWchar>(font.Glyphs.Size - 1);
  font.FallbackGlyph = font.FindGlyphNoFallback(font.FallbackChar);
  x_ += width + 1;
  row_end_ = std::max(row_end_, y_ + glyph.height + 1);
  changed_ = true;
  return true;
}

ImWchar FallbackGlyphs::code_of(ImFont& font, std::string_view cluster) {
  const CodePoint first = code_point_at(cluster, 0);
  ImWchar code = first.value;
  const bool is_private = code >= kFirstPrivateCode && code < kFirstPrivateCode + kPrivateCodes;
  // Dear ImGui's tables are as long as the highest code.
  if (first.end < cluster.size() || code > 0xffff || is_private) {
    auto known = private_codes_.find(cluster);
    if (known == private_codes_.end()) {
      full_ = full_ || private_codes_.size() == kPrivateCodes;
      if (full_) return '?';
      known = private_codes_.emplace(cluster, static_cast<ImWchar>(kFirstPrivateCode + private_codes_.size())).first;
    }
    code = known->second;
  }
  if (code >= 0x80 && !full_ && !font.FindGlyphNoFallback(code)) full_ = !add_glyph(font, code, cluster);
  return code;
}

std::string_view FallbackGlyphs::prepared(const ImFont* font, std::string_view text) {
  if (!painter_ || is_ascii(text) || !bold_.contains(font)) return text;
  ImFont& own = *font->ConfigData->DstFont;
  std::vector<ImWchar> codes;
  std::ptrdiff_t run = -1;  // where the current run of right-to-left words begins; -1 outside one
  std::ptrdiff_t run_end = 0;
  const auto end_run = [&] {
    if (run >= 0) std::reverse(codes.begin() + std::exchange(run, -1), codes.begin() + run_end);
  };
  for (std::size_t at = 0, end = 0; at < text.size(); at = end) {
    end = end_of_cluster(text, at);
    codes.push_back(code_of(own, text.substr(at, end - at)));
    if (is_right_to_left(code_point_at(text, at).value)) {
      right_to_left_ = true;
      run_end = std::ssize(codes);
      if (run < 0) run = run_end - 1;
    } else if (std::string_view(" ,.:-").find(text[at]) == std::string_view::npos) {
      end_run();
    }
  }
  end_run();
  prepared_.clear();
  char bytes[5];
  for (const ImWchar code : codes) prepared_ += ImTextCharToUtf8(bytes, code);
  return prepared_;
}

void FallbackGlyphs::upload() {
  if (!std::exchange(changed_, false)) return;
  ImFontAtlas& atlas = *ImGui::GetIO().Fonts;
  const int top = atlas.GetCustomRectByIndex(rect_)->Y;
  glBindTexture(GL_TEXTURE_2D, static_cast<GLuint>(reinterpret_cast<std::uintptr_t>(atlas.TexID)));
  glTexSubImage2D(GL_TEXTURE_2D, 0, 0, top, atlas.TexWidth, std::min(row_end_, height_), GL_RGBA, GL_UNSIGNED_BYTE,
                  atlas.TexPixelsRGBA32 + std::ptrdiff_t{top} * atlas.TexWidth);
}

}  // namespace netsplit
