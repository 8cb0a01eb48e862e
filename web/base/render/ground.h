#pragma once
#include <optional>

#include "imgui.h"

namespace netsplit {

/// Fills a box of a draw list with an opaque colour, by clearing it. Without a graphics card that takes a tenth of the time of
/// two triangles, and panes cover most of the window.
void fill_ground(ImDrawList& list, ImVec2 min, ImVec2 max, ImU32 colour);

/// The colour with which this draw command fills its clipping rectangle, if it is such a command.
std::optional<ImU32> ground_of(const ImDrawCmd& command);

/// Applies a command's clipping rectangle, which Dear ImGui does only for its own commands. False when nothing of it is
/// visible.
bool clip_to(const ImDrawCmd& command);

}  // namespace netsplit
