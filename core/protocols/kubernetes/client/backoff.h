#pragma once
#include <algorithm>
#include <cstdint>

#include "core/base/time.h"

namespace netsplit::kubernetes {

/// `first`, doubled `times` times, but at most `cap`.
constexpr Duration exponential_backoff(Duration first, std::int64_t times, Duration cap) {
  for (; times > 0 && first < cap; --times) first *= 2;
  return std::min(first, cap);
}

}  // namespace netsplit::kubernetes
