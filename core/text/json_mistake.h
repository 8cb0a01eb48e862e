#pragma once
#include <cstddef>
#include <string_view>

namespace netsplit {

/// What people most often did when a text is no JSON, and what to do about it: "JSON has no comments: leave it out". Empty when
/// nothing of that kind stands there. `position`: how many bytes the parser had read when it gave up.
std::string_view json_mistake(std::string_view text, std::size_t position);

}  // namespace netsplit
