#pragma once
#include "core/link/source.h"

namespace netsplit::lesson {

/// Plays the moves of a link to a figure or to an attempt at an incident. The scenario becomes the one that was run, the link gets
/// the commands that the moves gave, and its `at` is where the loop or the attempt ends. Any other source comes back as it is,
/// except that its link no longer names such a view.
Expected<Source> with_moves_played(Source source);

}  // namespace netsplit::lesson
