#pragma once
#include <cstddef>
#include <string_view>

namespace netsplit {

/// The most likely cause of a JSON syntax error, with its fix: "JSON has no comments: leave it out". Empty if no common mistake
/// fits. `position` is the number of bytes that the parser had read when it failed.
std::string_view json_mistake(std::string_view text, std::size_t position);

}  // namespace netsplit
