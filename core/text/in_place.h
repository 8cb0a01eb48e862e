#pragma once
#include <optional>
#include <string>
#include <string_view>

namespace netsplit {

/// Returns the text with another value at this JSON pointer. Everything else, including line breaks, stays as it was written. A
/// missing field is added, with the objects that lead to it. Returns nothing if the path leads through anything else.
/// REQUIRES: `text` and `value` are valid JSON.
std::optional<std::string> with_value_at(std::string_view text, std::string_view pointer, std::string_view value);

}  // namespace netsplit
