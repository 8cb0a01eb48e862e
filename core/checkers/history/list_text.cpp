#include "core/checkers/history/list_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace netsplit::checkers {
namespace {

constexpr std::string_view kOpening = "[{";
constexpr std::string_view kClosing = "]}";

bool opens(char c) { return kOpening.find(c) != std::string_view::npos; }
bool closes(char c) { return kClosing.find(c) != std::string_view::npos; }

/// The length of the quoted text that `rest` begins with.
std::size_t quoted_length(std::string_view rest) {
  std::size_t i = 1;
  while (i < rest.size() && rest[i] != '"') i += rest[i] == '\\' ? 2 : 1;
  return std::min(i + 1, rest.size());
}

std::string unquoted(std::string_view item) {
  if (item.size() < 2 || item[0] != '"') return std::string(item);
  std::string text;
  for (std::size_t i = 1; i + 1 < item.size(); ++i) {
    if (item[i] == '\\') ++i;
    text.push_back(item[i]);
  }
  return text;
}

}  // namespace

std::string item_text(std::string text) {
  if (!text.empty() && (text.find_first_of(" \"[]{}") == std::string::npos || is_list(text))) return text;
  std::string quoted = "\"";
  for (const char c : text) {
    if (c == '"' || c == '\\') quoted.push_back('\\');
    quoted.push_back(c);
  }
  return quoted + '"';
}

std::string list_text(std::span<const std::string> items, char opening) {
  return fmt::format("{}{}{}", opening, fmt::join(items, " "), opening == '[' ? ']' : '}');
}

bool is_list(std::string_view text) {
  return text.size() >= 2 && opens(text.front()) && text.back() == kClosing[kOpening.find(text.front())];
}

std::vector<std::string> items_of(std::string_view list) {
  std::vector<std::string> items;
  if (!is_list(list)) return items;
  std::string_view rest = list.substr(1, list.size() - 2);
  while (!rest.empty()) {
    if (rest.front() == ' ') {
      rest.remove_prefix(1);
      continue;
    }
    std::size_t length = 0;
    for (int depth = 0; length < rest.size() && (depth > 0 || rest[length] != ' ');) {
      depth += opens(rest[length]) - closes(rest[length]);
      length += rest[length] == '"' ? quoted_length(rest.substr(length)) : 1;
    }
    items.push_back(unquoted(rest.substr(0, length)));
    rest.remove_prefix(length);
  }
  return items;
}

}  // namespace netsplit::checkers
