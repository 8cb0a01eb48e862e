#include "core/text/credentials.h"

#include <algorithm>

#include "core/base/ascii.h"
#include "core/text/plain_text.h"
#include "core/text/words.h"

namespace netsplit {
namespace {

constexpr std::size_t kNotFound = std::string_view::npos;
constexpr std::string_view kSpacesAndQuotes = " \t\r\n\"'`";

bool is_word_character(char c) {
  return c == '_' || (c >= '0' && c <= '9') || (lower_case(c) >= 'a' && lower_case(c) <= 'z');
}

/// Where the name of a user or a parameter begins that ends at `end`.
std::size_t name_before(std::string_view text, std::size_t end) {
  while (end > 0 && (is_word_character(text[end - 1]) || std::string_view(".%-").find(text[end - 1]) != kNotFound))
    --end;
  return end;
}

/// The value after the operator that begins at `mark`, without quotation marks. Empty if there is none.
std::string_view value_after(std::string_view text, std::size_t mark) {
  const std::string_view two = text.substr(mark, 2);
  const bool compares = two == "=~" || two == "!=" || two == "!~";
  if (!compares && text[mark] != '=') return {};
  const std::string_view rest = text.substr(mark + (compares ? 2 : 1));
  // Within a string of a query or of JSON, a backslash comes before each quotation mark.
  const std::size_t open = rest.find_first_not_of(" \t\\");
  if (open == kNotFound) return {};
  if (const char quote = rest[open]; quote == '"' || quote == '\'' || quote == '`') {
    const bool has_escapes = quote != '`' && (open == 0 || rest[open - 1] != '\\');
    std::size_t end = open + 1;
    while (end < rest.size() && rest[end] != quote) end += has_escapes && rest[end] == '\\' ? 2U : 1U;
    return rest.substr(open + 1, end - open - 1);
  }
  if (compares || rest[0] == '=' || rest[0] == '(') return {};
  return rest.substr(0, rest.find_first_of(" \t\r\n\"'`;&"));
}

std::string without_named_values(std::string_view text) {
  std::string kept;
  std::size_t copied = 0;
  for (std::size_t mark = text.find_first_of("=!"); mark != kNotFound; mark = text.find_first_of("=!", mark + 1)) {
    if (mark <= copied) continue;
    const std::size_t name_end = text.find_last_not_of(" \t", mark - 1) + 1;
    const std::size_t name = name_before(text, name_end);
    if (!names_credential(text.substr(name, name_end - name))) continue;
    const std::string_view value = value_after(text, mark);
    if (value.empty()) continue;
    const auto begin = static_cast<std::size_t>(value.data() - text.data());
    kept.append(text.substr(copied, begin - copied)).append(is_literal_value(value) ? kRedacted : value);
    copied = begin + value.size();
  }
  return kept.append(text.substr(copied));
}

/// Where the password begins in what comes before an @. Only a whole text may be in Oracle's form, `user/password@host`.
std::size_t password_in(std::string_view login, bool begins_text) {
  if (const std::size_t scheme = login.find("://"); scheme != kNotFound) {
    const std::size_t end = login.find_first_of(":/", scheme + 3);
    // A user without a password is often a token.
    return end == kNotFound ? scheme + 3 : login[end] == ':' ? end + 1 : kNotFound;
  }
  if (login.starts_with("arn:") || login.starts_with("mailto:")) return kNotFound;
  for (std::size_t end = login.find_first_of(":/"); end != kNotFound; end = login.find_first_of(":/", end + 1)) {
    const std::size_t user = name_before(login, end);
    const bool follows_mark = user > 0 && std::string_view("=|(,").find(login[user - 1]) != kNotFound;
    if (login[end] == ':' ? user == 0 || follows_mark : user == 0 && begins_text) return end + 1;
  }
  return kNotFound;
}

std::string without_logins(std::string_view text) {
  std::string kept;
  std::size_t copied = 0;
  for (const std::string_view word : words_in(text, kSpacesAndQuotes)) {
    // An image's digest follows an @, too.
    std::size_t host = word.substr(0, word.rfind("@sha256:")).rfind('@');
    // A message may have cut a URL short before its host.
    if (host == kNotFound && word.ends_with("...") && word.rfind(':') > word.find("://") && !contains_any(word, {"@"}))
      host = word.size() - 3;
    if (host == kNotFound) continue;
    const auto begin = static_cast<std::size_t>(word.data() - text.data());
    const std::size_t password = password_in(word.substr(0, host), begin == 0);
    if (password == kNotFound || std::none_of(word.data() + password, word.data() + host, is_word_character)) continue;
    kept.append(text.substr(copied, begin + password - copied)).append(kRedacted);
    copied = begin + host;
  }
  return kept.append(text.substr(copied));
}

}  // namespace

bool names_credential(std::string_view name) {
  const std::string lower = lower_case(name);
  const auto ends_with_any = [](std::string_view text, std::string_view endings) {
    const std::vector<std::string_view> all = words_in(endings);
    return std::any_of(all.begin(), all.end(), [&](std::string_view ending) { return text.ends_with(ending); });
  };
  std::string_view rest = lower;
  if (rest.ends_with("auth") || rest.ends_with("pass") || rest.ends_with("pw")) {
    rest.remove_suffix(rest.ends_with("pw") ? 2 : 4);
    return rest.empty() || rest.back() == '_' || !is_word_character(rest.back());
  }
  if (!rest.ends_with("key"))
    return ends_with_any(rest,
                         "password passwd passphrase pwd token secret authorization bearer credential credentials");
  rest.remove_suffix(3);
  if (rest.ends_with('_') || rest.ends_with('.') || rest.ends_with('-')) rest.remove_suffix(1);
  return ends_with_any(rest, "api access account secret private routing service");
}

bool is_literal_value(std::string_view value) {
  const std::string_view start = value.substr(0, value.find('$'));
  return std::any_of(start.begin(), start.end(), is_word_character);
}

bool has_generated_key(std::string_view text, std::size_t shortest) {
  constexpr std::size_t kUuidDigits = 32;
  std::size_t length = 0, digits = 0, hex_digits = 0;
  for (const char written : text) {
    const char c = lower_case(written);
    const bool is_digit = c >= '0' && c <= '9';
    const bool goes_on = is_digit || (c >= 'a' && c <= 'z');
    length = goes_on ? length + 1 : 0;
    digits = goes_on ? digits + (is_digit ? 1 : 0) : 0;
    if (c != '-') hex_digits = goes_on && c <= 'f' ? hex_digits + 1 : 0;
    if ((length >= shortest && digits > 0) || hex_digits == kUuidDigits) return true;
  }
  return false;
}

std::string without_credentials(std::string_view text) {
  if (text.find_first_of("=!@") == kNotFound && !contains_any(text, {"..."})) return std::string(text);
  return without_named_values(without_logins(text));
}

std::string quoted_value_of_file(std::string_view value) { return in_quotes(without_credentials(value)); }

}  // namespace netsplit
