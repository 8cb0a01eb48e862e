#pragma once
#include "core/scenario/teaching/lesson_picture.h"
#include "web/views/scene/paint/frame.h"

namespace netsplit {

/// The layout for a stage of this size. Where the usual one would be drawn small, it takes the shape that is drawn largest.
Layout lay_out_to_fit(const World& world, const Scenario& scenario, Point stage,
                      const LessonPicture* picture = nullptr);

}  // namespace netsplit
