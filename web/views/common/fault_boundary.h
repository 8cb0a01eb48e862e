#pragma once
#include <functional>
#include <string_view>

#include "web/views/common/panel.h"

namespace netsplit {

/// Does what draws a part of the page. When that fails half-way, what it had begun is ended; false then.
bool run_guarded(const PanelContext& context, std::string_view part, const std::function<void()>& draw);

/// Draws a part of the page in its place. When that fails half-way, what it had begun is ended, and a sentence stands there
/// instead that says on what it failed. False then.
bool draw_guarded(const PanelContext& context, std::string_view part, Rect place, const std::function<void()>& draw);

/// A fault in the middle of this place, over whatever is there already.
void draw_fault(const PanelContext& context, ImVec2 min, ImVec2 max, std::string_view sentence);

}  // namespace netsplit
