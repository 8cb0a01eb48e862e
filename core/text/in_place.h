#pragma once
#include <optional>
#include <string>
#include <string_view>

namespace netsplit {

/// The same text with another value at this JSON pointer; everything else stays as its author wrote it, line breaks too. A
/// field that is not there is added, with the objects on the way to it. Nothing when the way leads through something else.
/// REQUIRES: `text` is valid JSON, and so is `value`.
std::optional<std::string> with_value_at(std::string_view text, std::string_view pointer, std::string_view value);

}  // namespace netsplit
