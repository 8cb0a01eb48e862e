#pragma once
#include <span>
#include <vector>

#include "web/views/scene/paint/paint.h"

namespace netsplit {

/// Removes the messages that the picture hides, and all that leads to a hidden node.
void leave_out_hidden(const LessonPicture& picture, const LivePicture& live, Frame& frame);

/// What stands below a node's name: the lesson's captions, or else its gauges.
std::vector<lesson::ShownText> captions_of(const Picture& picture, NodeId node);
Point size_of_captions(const Picture& picture, const diagram::Canvas& canvas,
                       std::span<const lesson::ShownText> captions);
/// `top` is the middle of the upper edge.
void paint_captions(const Picture& picture, diagram::Canvas& canvas, NodeId node,
                    std::span<const lesson::ShownText> captions, Point top);
/// The requests that wait at each node, as a pile beside it. It adds their room to `taken`.
void paint_piles(const Picture& picture, diagram::Canvas& canvas, std::vector<Box>& taken);

/// Timers, callouts and the content of messages. They avoid `taken`, and add to it.
void paint_annotations(const Picture& picture, std::vector<Box>& taken, diagram::Canvas& canvas);

/// The sum of the areas that `box` shares with each of `others`.
float covered_area(const Box& box, std::span<const Box> others);
/// A box of this size on whole pixels, as near to `centre` as the pane allows.
Box box_within(const Box& pane, Point centre, Point size);

/// A box in the colours of a tone. Trouble has a thick outline, so that colour is not the only sign.
void paint_toned_box(diagram::Canvas& canvas, const Box& box, Tone tone, float corner);

}  // namespace netsplit
