#include "core/text/json_mistake.h"

#include <algorithm>
#include <string>

namespace netsplit {
namespace {

constexpr std::string_view kJsonSpaces = " \t\r\n";

/// The last character before `end` that is no space; 0 when there is none.
char last_before(std::string_view text, std::size_t end) {
  const auto at = end == 0 ? std::string_view::npos : text.find_last_not_of(kJsonSpaces, end - 1);
  return at == std::string_view::npos ? '\0' : text[at];
}

/// Quotation marks as word processors and chats put them in place of straight ones: U+2018 to U+201F, U+00AB and U+00BB.
bool is_typographic_quote(std::string_view text) {
  return (text.starts_with("\xe2\x80") && text.size() > 2 && static_cast<unsigned char>(text[2]) >= 0x98 &&
          static_cast<unsigned char>(text[2]) <= 0x9f) ||
         text.starts_with("\xc2\xab") || text.starts_with("\xc2\xbb");
}

/// The innermost bracket that is open at the end of the text; 0 if there is none.
char open_bracket(std::string_view text) {
  std::string open;
  bool in_string = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (in_string && c == '\\') ++i;
    if (c == '"') in_string = !in_string;
    if (in_string) continue;
    if (c == '{' || c == '[') open += c;
    if ((c == '}' || c == ']') && !open.empty()) open.pop_back();
  }
  return open.empty() ? '\0' : open.back();
}

/// Whether the text before `end` ends in a field's name, so that a value comes next.
bool follows_name(std::string_view text, std::size_t end) {
  const std::size_t close = end == 0 ? std::string_view::npos : text.find_last_not_of(kJsonSpaces, end - 1);
  if (close == std::string_view::npos || close == 0 || text[close] != '"') return false;
  const std::size_t open = text.rfind('"', close - 1);
  if (open == std::string_view::npos) return false;
  const char before = last_before(text, open);
  return (before == '{' || before == ',') && open_bracket(text.substr(0, open)) == '{';
}

/// Whether the text before `end` ends in "true", "false" or "null".
bool ends_in_word(std::string_view text, std::size_t end) {
  const std::size_t last = end == 0 ? std::string_view::npos : text.find_last_not_of(kJsonSpaces, end - 1);
  if (last == std::string_view::npos) return false;
  const std::string_view before = text.substr(0, last + 1);
  return before.ends_with("true") || before.ends_with("false") || before.ends_with("null");
}

bool is_of_word(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; }

/// The word that contains this position.
std::string_view word_around(std::string_view text, std::size_t at) {
  const auto inside = [&](std::size_t i) {
    return is_of_word(text[i]) || (text[i] >= '0' && text[i] <= '9') || text[i] == '.' || text[i] == '-';
  };
  std::size_t begin = at;
  while (begin > 0 && inside(begin - 1)) --begin;
  std::size_t end = at;
  while (end < text.size() && inside(end)) ++end;
  return text.substr(begin, end - begin);
}

/// Advice for a word that lacks quotation marks, or that is spelled as in another language.
std::string_view unquoted(std::string_view text, std::size_t at) {
  const std::string_view word = at < text.size() ? word_around(text, at) : std::string_view();
  if (word.empty()) return {};
  if (word == "True" || word == "False" || word == "None" || word == "undefined" || word == "NaN")
    return "write true, false or null, in small letters";
  const std::size_t end = static_cast<std::size_t>(word.data() - text.data()) + word.size();
  const std::size_t next = std::min(text.find_first_not_of(kJsonSpaces, end), text.size());
  if (text.substr(next).starts_with(':')) return "write the field's name in quotation marks";
  const bool number = word[0] >= '0' && word[0] <= '9';
  if (number && is_of_word(word.back())) return "write a value with a unit in quotation marks, such as \"60s\"";
  return is_of_word(word[0]) ? "write words in quotation marks" : "";
}

/// Whether a value or a name begins where a comma is expected.
bool lacks_comma(std::string_view text, std::size_t begin) {
  const char before = last_before(text, begin);
  const bool number = before >= '0' && before <= '9';
  const bool ended = before == '}' || before == ']' || before == '"' || number || ends_in_word(text, begin);
  return ended && begin < text.size() && std::string_view("\"{[").find(text[begin]) != std::string_view::npos;
}

}  // namespace

std::string_view json_mistake(std::string_view text, std::size_t position) {
  const std::size_t first = std::min(text.find_first_not_of(kJsonSpaces), text.size());
  const std::string_view beginning = text.substr(first);
  if (beginning.empty()) return "there is nothing in it";
  if (beginning.starts_with("```")) return "leave out the lines with ```, which are Markdown's";
  if (beginning.starts_with("<")) return "this is a web page or XML";
  // The parser's position is one past the last character that it read.
  const std::size_t at = position == 0 ? 0 : std::min(position, text.size()) - 1;
  const std::string_view here = text.substr(std::min(at, text.size()));
  if (is_typographic_quote(here)) return "write straight quotation marks (\") in place of curly ones";
  if (here.starts_with('\'')) return "write double quotation marks (\") in place of single ones";
  if (here.starts_with("//") || here.starts_with("/*") || here.starts_with('#'))
    return "JSON has no comments: leave it out";
  if ((here.starts_with('}') || here.starts_with(']')) && last_before(text, at) == ',')
    return "there is a comma too many before it";
  if (here.starts_with("```")) return "leave out the lines with ```, which are Markdown's";
  if (here.starts_with('=')) return "write a colon (:) in place of the equals sign";
  if (here.starts_with('\n')) return "is a quotation mark missing at the end of this line?";
  if (here.starts_with('}') || here.starts_with(']')) {
    const char open = open_bracket(text.substr(0, at));
    if (open == '\0') return "there is a closing bracket too many";
    if ((open == '{') != here.starts_with('}')) return "a bracket of another kind is to be closed first";
  }
  if (position > text.size()) return "it ends too early: was it cut off, or is a bracket missing?";
  // The parser reports an unexpected string only after reading all of it.
  const std::size_t quote = here.starts_with('"') && at > 0 ? text.rfind('"', at - 1) : at;
  if (quote != std::string_view::npos && follows_name(text, quote)) return "is a colon missing before it?";
  if (quote != std::string_view::npos && lacks_comma(text, quote)) return "is a comma missing before it?";
  return unquoted(text, at);
}

}  // namespace netsplit
