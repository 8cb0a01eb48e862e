#pragma once
#include <functional>
#include <string_view>

#include "web/views/common/panel.h"

namespace netsplit {

/// Runs drawing code. If that fails halfway, this closes what it left open in Dear ImGui and returns false.
bool run_guarded(const PanelContext& context, std::string_view part, const std::function<void()>& draw);

/// The same for a part of the page with a place of its own. After a failure, a sentence with the reason is drawn there.
bool draw_guarded(const PanelContext& context, std::string_view part, Rect place, const std::function<void()>& draw);

/// Draws a fault's sentence in the middle of this rectangle, over whatever is there.
void draw_fault(const PanelContext& context, ImVec2 min, ImVec2 max, std::string_view sentence);

}  // namespace netsplit
