#pragma once
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "web/model/view_report.h"
#include "web/views/common/panel.h"

namespace netsplit {

// Sheets lie over everything. Each function clears `open` when its sheet is closed.

/// `views`: what an embed can show.
void draw_share(const PanelContext& context, const SharedRun& shared, std::span<const std::string> warnings,
                std::span<const ViewName> views, bool& open);
void draw_source(const PanelContext& context, bool& open);
void draw_about(const PanelContext& context, bool& open);

/// One line at the foot of the stage: what somebody who has just come can do first.
void draw_first_steps(const PanelContext& context, Rect stage, std::string_view words);

}  // namespace netsplit
