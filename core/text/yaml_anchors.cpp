#include "core/text/yaml_anchors.h"

#include <algorithm>
#include <set>

namespace netsplit {
namespace {

/// Made of the characters that libyaml allows in an anchor.
std::set<std::string_view> names_after(char mark, std::string_view text) {
  constexpr std::string_view kAllowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_";
  std::set<std::string_view> names;
  for (std::size_t at = text.find(mark); at != text.npos; at = text.find(mark, at + 1))
    names.insert(text.substr(at + 1, text.find_first_not_of(kAllowed, at + 1) - at - 1));
  names.erase("");
  return names;
}

}  // namespace

YamlDocumentText document_at_line(std::string_view file, std::size_t line) {
  YamlDocumentText found;
  while (!file.empty() && (found.text.empty() || found.next_line <= line)) {
    found.text = file.substr(0, std::min(file.find("\n---"), file.size() - 1) + 1);
    file.remove_prefix(found.text.size());
    found.first_line = found.next_line;
    found.next_line += static_cast<std::size_t>(std::count(found.text.begin(), found.text.end() - 1, '\n')) + 1;
  }
  return found;
}

bool may_share_values(std::string_view part, std::string_view whole) {
  const auto pairs = [&](char in_part, char in_whole) {
    const std::set<std::string_view> own = names_after(in_part, part);
    if (own.empty()) return false;
    const std::set<std::string_view> others = names_after(in_whole, whole);
    return std::any_of(own.begin(), own.end(), [&](std::string_view name) { return others.contains(name); });
  };
  return pairs('&', '*') || pairs('*', '&');
}

}  // namespace netsplit
