#pragma once
#include <optional>

#include "imgui.h"

namespace netsplit {

/// Fills a box of a draw list with an opaque colour, by clearing it. Without a graphics card that takes a tenth of the time of
/// two triangles, and panes cover most of the window.
void fill_ground(ImDrawList& list, ImVec2 min, ImVec2 max, ImU32 colour);

/// The colour that this command of a list fills its clipping rectangle with, if that is what it does.
std::optional<ImU32> ground_of(const ImDrawCmd& command);

/// Limits what is drawn next to the clipping rectangle of a command, which Dear ImGui does for commands of its own only. False:
/// nothing of it can be seen.
bool clip_to(const ImDrawCmd& command);

}  // namespace netsplit
