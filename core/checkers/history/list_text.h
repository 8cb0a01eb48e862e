#pragma once
#include <span>
#include <string>
#include <string_view>
#include <vector>

// Several values as one text, "[1 2 3]": what a set or a log answers when all of it is read.
namespace netsplit::checkers {

/// Items as item_text writes them; `opening` is '[' or '{'.
std::string list_text(std::span<const std::string> items, char opening = '[');
/// A text as it stands in a list: in quotation marks when it would fall apart there.
std::string item_text(std::string text);

bool is_list(std::string_view text);
/// What list_text was given, without quotation marks. Empty for a text that is no list.
std::vector<std::string> items_of(std::string_view list);

}  // namespace netsplit::checkers
