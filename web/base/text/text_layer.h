#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "imgui.h"

namespace netsplit {

/// Where the running text of a frame stands. The page lays transparent copies over it, which can be selected and found.
class TextLayer {
 public:
  /// Nothing is recorded until this is first called.
  void begin_frame();
  /// Begins a paragraph in the current window.
  void begin_block();
  /// A word or a line of the last block. `after_space`: a space parts it from the one before.
  void add(std::string_view text, ImVec2 at, ImVec2 size, bool after_space);
  /// For web/page/text.js, in pixels of which `unit` make one of ours. Text below a sheet or a menu is left out.
  std::string json(float unit) const;

 private:
  struct Span {
    std::string text;
    ImVec2 at;
    ImVec2 size;
    bool after_space = false;
  };
  struct Block {
    ImGuiID window = 0;
    std::vector<Span> spans;
  };
  std::vector<Block> blocks_;
  bool on_ = false;
};

TextLayer& text_layer();

}  // namespace netsplit
