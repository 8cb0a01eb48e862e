#pragma once
#include <cstddef>
#include <string_view>
#include <vector>

#include "core/base/time.h"

namespace netsplit {

/// Where one command of the script was written.
struct ScriptPlace {
  std::size_t line = 0;   ///< index into "faults"
  std::size_t place = 0;  ///< among the commands that this line stands for
  std::size_t of = 1;     ///< how many these are
  Time at{};
};
/// The place of each command, in the order of WorldSpec::script. Empty for a text that can't be read.
std::vector<ScriptPlace> script_places(std::string_view text);

}  // namespace netsplit
