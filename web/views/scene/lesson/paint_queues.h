#pragma once
#include <vector>

#include "web/model/lesson/live_picture.h"
#include "web/views/scene/paint/paint.h"

namespace netsplit {

/// Draws a pile beside each node that has a queue in the picture, and adds its room to `taken`.
void paint_queues(const StageContext& context, const LivePicture& picture, const Frame& frame, const Box& pane,
                  std::vector<Box>& taken);

}  // namespace netsplit
