#include "web/base/text/text_layer.h"

#include <cassert>
#include <cmath>
#include <utility>

#include "core/text/json_text.h"
#include "imgui_internal.h"

namespace netsplit {

TextLayer& text_layer() {
  static TextLayer layer;
  return layer;
}

void TextLayer::begin_frame() {
  on_ = true;
  blocks_.clear();
}

void TextLayer::begin_block() {
  if (on_) blocks_.push_back({ImGui::GetCurrentWindowRead()->ID, {}});
}

void TextLayer::add(std::string_view text, ImVec2 at, ImVec2 size, bool after_space) {
  if (!on_ || text.empty()) return;
  assert(!blocks_.empty());
  blocks_.back().spans.push_back({std::string(text), at, size, after_space});
}

std::string TextLayer::json(float unit) const {
  const ImGuiContext& g = *ImGui::GetCurrentContext();
  const ImGuiWindow* popup = g.OpenPopupStack.empty() ? nullptr : g.OpenPopupStack.back().Window;
  JsonText json;
  const auto pixels = [&](float units) { return static_cast<int>(std::lround(units * unit)); };
  const auto put_box = [&](ImVec2 at, ImVec2 size) {
    json.put("x", pixels(at.x)).put("y", pixels(at.y)).put("width", pixels(size.x)).put("height", pixels(size.y));
  };
  json.array();
  for (const ImGuiWindow* window : g.Windows) {
    if (!window->Active || window->Hidden || (window->Flags & ImGuiWindowFlags_Tooltip) ||
        (popup && window->RootWindow != popup))
      continue;
    const ImRect clip = window->InnerClipRect;
    json.object()
        .put("id", window->ID)
        .put("scroll", pixels(window->Scroll.y))
        .put("most", (window->Flags & ImGuiWindowFlags_NoScrollWithMouse) ? 0 : pixels(window->ScrollMax.y));
    put_box(clip.Min, clip.GetSize());
    json.array("blocks");
    for (const Block& block : blocks_) {
      if (block.window != window->ID || block.spans.empty()) continue;
      json.array();
      for (const Span& span : block.spans) {
        json.object().put("text", span.text).put("spaced", span.after_space);
        put_box({span.at.x - clip.Min.x, span.at.y - clip.Min.y + window->Scroll.y}, span.size);
        json.end();
      }
      json.end();
    }
    json.end().end();
  }
  return std::move(json.end()).take();
}

}  // namespace netsplit
