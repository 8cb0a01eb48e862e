#pragma once
#include <algorithm>
#include <cstdlib>
#include <string>
#include <string_view>

namespace netsplit {

/// The whole number that a text begins with, 0 when there is none. Beyond a billion it is a billion, so that it is the same on every
/// platform and one can count on from it.
inline int leading_number(std::string_view text) {
  constexpr long long kMost = 1'000'000'000;
  return static_cast<int>(std::clamp(std::strtoll(std::string(text).c_str(), nullptr, 10), -kMost, kMost));
}

}  // namespace netsplit
