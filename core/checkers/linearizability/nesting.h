#pragma once
#include <cstdint>
#include <vector>

#include "core/checkers/history/history.h"

namespace netsplit::checkers {

/// A value in a container: it came after `in_from` and by `in_to`, and went after `out_from` and by `out_to`, if it went.
struct Stay {
  Moment in_from = 0;
  Moment in_to = kNever;
  Moment out_from = kNever;
  Moment out_to = kNever;
  /// From `in_to` to `out_from`. One that needn't ever have been there for a while can come and go at once.
  bool surely_there() const { return in_to < out_from; }
};

/// Whether a stack can have held these values: whoever came later went earlier.
bool can_be_nested(std::vector<Stay> stays);

}  // namespace netsplit::checkers
