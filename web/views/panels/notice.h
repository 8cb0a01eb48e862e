#pragma once
#include <span>

#include "web/base/geometry.h"
#include "web/model/run/notifier.h"
#include "web/views/common/panel.h"

namespace netsplit {

/// How large it is when it may be so wide.
ImVec2 notice_size(const PanelContext& context, const Notice& notice, float most_width);
/// Where a notice of this size lies: in a part of the stage where nothing is, otherwise at the foot of another pane, over as
/// little as can be of what the view in the lower one has drawn (View::taken). In an embed it may reach into the stage,
/// which has to end above it then.
Rect place_notice(ImVec2 size, const Panes& panes, std::span<const Box> on_stage, std::span<const Box> in_view = {});
void draw_notice(const PanelContext& context, const Notice& notice, Rect place);

}  // namespace netsplit
