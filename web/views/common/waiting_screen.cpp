#include "web/views/common/waiting_screen.h"

#include <algorithm>

namespace netsplit {

void draw_waiting_screen(const Ui& ui, std::string_view sentence) {
  const ImVec2 size = ImGui::GetIO().DisplaySize;
  if (begin_pane(ui, "waiting", {0, 0}, size, ui.theme.colours.background, {0, 0}, false)) {
    ImFont* font = ui.theme.fonts.regular17;
    const float width = std::min(size.x - 32, text_width(font, sentence) + 1);
    draw_wrapped(ImGui::GetWindowDrawList(), font, {(size.x - width) / 2, size.y * 0.45f}, width, ui.theme.colours.text,
                 sentence);
  }
  end_pane();
}

}  // namespace netsplit
