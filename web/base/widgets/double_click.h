#pragma once
#include "imgui.h"

namespace netsplit {

/// Whether the press that ends in this frame is the second half of a double click. A button that takes another one's place under the
/// pointer ignores it.
inline bool ends_double_click() {
  return ImGui::IsMouseReleased(ImGuiMouseButton_Left) &&
         ImGui::GetIO().MouseClickedLastCount[ImGuiMouseButton_Left] == 2;
}

}  // namespace netsplit
