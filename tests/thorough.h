#pragma once
#include <catch2/catch_test_macros.hpp>
#include <cstdlib>

namespace netsplit {

/// How much a test that tries many cases takes on: `many` in the long pass (NETSPLIT_THOROUGH=1, which `tests/run long` sets), and
/// `few` of the same sequence everywhere else.
template <class T>
T thorough(T many, T few) {
  static const bool is_long = std::getenv("NETSPLIT_THOROUGH") != nullptr || std::getenv("NETSPLIT_RECORD") != nullptr;
  return is_long ? many : few;
}

/// Skips the test except in the long pass. For figures and tables that need many or long runs.
inline void long_pass_only(const char* why) {
  if (!thorough(true, false)) SKIP(why);
}

}  // namespace netsplit
