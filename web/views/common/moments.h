#pragma once
#include <string>
#include <string_view>

#include "web/views/common/panel.h"

namespace netsplit {

/// A sentence about a moment of the run, with its time before it; pressed, it leads there. `record`: what happened then, or
/// kNoRecord. `time_width`: of the widest time in the list.
void draw_moment(const PanelContext& context, const std::string& id, Time at, RecordId record, std::string_view words,
                 float time_width);

}  // namespace netsplit
