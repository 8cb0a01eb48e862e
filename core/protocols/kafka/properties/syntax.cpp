#include "core/protocols/kafka/properties/syntax.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <optional>
#include <utility>

#include "core/text/text_encoding.h"

namespace netsplit::kafka {
namespace {

constexpr std::string_view kPropertyBlanks = " \t\f";

std::string_view after_blanks(std::string_view text) {
  return text.substr(std::min(text.size(), text.find_first_not_of(kPropertyBlanks)));
}

/// Removes the first line from the text, and returns it without its leading blanks.
std::string_view next_property_line(std::string_view& text) {
  const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
  text.remove_prefix(line.size());
  text.remove_prefix(text.starts_with("\r\n") ? 2 : std::min<std::size_t>(1, text.size()));
  return after_blanks(line);
}

bool is_continued(std::string_view line) { return (line.size() - (line.find_last_not_of('\\') + 1)) % 2 == 1; }

/// The UTF-16 code unit of an escape such as "\u00e9" at the start of the text.
std::optional<std::uint32_t> escaped_unit(std::string_view text) {
  if (text.size() < 6 || !text.starts_with("\\u")) return std::nullopt;
  std::uint32_t unit = 0;
  const char* const end = text.data() + 6;
  return std::from_chars(text.data() + 2, end, unit, 16).ptr == end ? std::optional(unit) : std::nullopt;
}

std::optional<std::string> without_escapes(std::string_view text) {
  constexpr std::string_view kLetters = "tnrf";
  constexpr std::string_view kMeant = "\t\n\r\f";
  std::string plain;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '\\' || i + 1 == text.size()) {
      plain += text[i];
    } else if (text[i + 1] != 'u') {
      const std::size_t letter = kLetters.find(text[++i]);
      plain += letter == std::string_view::npos ? text[i] : kMeant[letter];
    } else {
      const auto unit = escaped_unit(text.substr(i));
      if (!unit) return std::nullopt;
      const std::uint32_t next = escaped_unit(text.substr(i + 6)).value_or(0);
      const bool pair = (*unit & 0xfc00) == 0xd800 && (next & 0xfc00) == 0xdc00;
      const std::uint32_t alone = (*unit & 0xf800) == 0xd800 ? 0xfffd : *unit;
      append_utf8(plain, pair ? 0x10000 + ((*unit & 0x3ff) << 10) + (next & 0x3ff) : alone);
      i += pair ? 11 : 5;
    }
  }
  return plain;
}

std::optional<Property> property_in(std::string_view line, std::size_t number) {
  constexpr std::string_view kEnds = "=: \t\f";
  std::size_t end = 0;
  while (end < line.size() && kEnds.find(line[end]) == std::string_view::npos) end += line[end] == '\\' ? 2 : 1;
  end = std::min(end, line.size());
  const std::string_view rest = after_blanks(line.substr(end));
  const bool assigns = rest.starts_with('=') || rest.starts_with(':');
  auto key = without_escapes(line.substr(0, end));
  auto value = without_escapes(rest.substr(assigns ? 1 : 0));
  if (!key || !value) return std::nullopt;
  constexpr std::string_view kTrimmed = " \t\f\r\n";
  value->erase(value->find_last_not_of(kTrimmed) + 1);
  value->erase(0, value->find_first_not_of(kTrimmed));
  return Property{std::move(*key), std::move(*value), number, assigns};
}

}  // namespace

Expected<std::vector<Property>> parse_properties(std::string_view text) {
  std::vector<Property> all;
  for (std::size_t lines = 0; !text.empty();) {
    std::string_view part = next_property_line(text);
    const std::size_t first = ++lines;
    if (part.empty() || part.starts_with('#') || part.starts_with('!')) continue;
    std::string line;
    for (; is_continued(part); part = next_property_line(text), ++lines) line += part.substr(0, part.size() - 1);
    line += part;
    if (line.empty()) continue;
    auto property = property_in(line, first);
    if (!property)
      return InputError{fmt::format("line {}", first),
                        R"(found \u without four hexadecimal digits, expected them; write a backslash as \\)"};
    std::erase_if(all, [&](const Property& earlier) { return earlier.key == property->key; });
    if (all.size() == kMostProperties)
      return InputError{fmt::format("line {}", first),
                        fmt::format("found more than {} settings, expected fewer", kMostProperties)};
    all.push_back(std::move(*property));
  }
  return all;
}

}  // namespace netsplit::kafka
