#pragma once
#include <string>
#include <vector>

#include "core/base/time.h"

namespace netsplit {

/// How much time the scrubber spans: the smallest round duration that leaves room beyond the live edge and includes
/// `planned`, but never more than the scenario lasts. It grows with the run, so that a short run fills the scrubber
/// too.
Duration scrubber_span(Time furthest, Time planned, Time end);

/// The step between ticks that puts at most `most` ticks on the span: 1, 2, 5, 10 and so on, or a clock's units.
Duration tick_step(Duration span, int most);
/// A tick's label in the unit of the step: "200 ms", "1.5 s", "2 h 30 min".
std::string tick_label(Time at, Duration step);

}  // namespace netsplit
