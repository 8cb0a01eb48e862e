#pragma once
#include <string>
#include <string_view>
#include <vector>

// Changes of a JSON text that leave all else as its author wrote it: line breaks, the order of fields, how a number is written.
// Places are JSON pointers (RFC 6901). REQUIRES of every text here: JsonTree::parse takes it.
namespace netsplit {

/// The value there, as it is written; empty where there is none.
std::string_view json_at(std::string_view text, std::string_view place);
/// How many values are in the list or object there; 0 where there is none.
std::size_t json_size(std::string_view text, std::string_view place);

/// With this JSON there. A field that is missing is added at the end of its object, and "-" stands for the place after the
/// last entry of a list. Unchanged when there is nothing that could hold it.
std::string with_json(std::string_view text, std::string_view place, std::string_view value);
/// Without the field or entry there.
std::string without_json(std::string_view text, std::string_view place);
/// The list there in its line, or, if that would be longer than this, with its entries on lines of their own.
std::string with_rows(std::string_view text, std::string_view place, std::size_t width);

/// The steps of a place: {"nodes", "2", "role"}.
std::vector<std::string> steps_to(std::string_view place);

}  // namespace netsplit
