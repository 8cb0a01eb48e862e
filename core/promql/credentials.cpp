#include "core/promql/credentials.h"

#include "core/base/ascii.h"
#include "core/promql/regex.h"

namespace netsplit::promql {

std::string without_credentials(std::string_view text) {
  if (text.find_first_of("=@") == std::string_view::npos) return std::string(text);
  const auto compile = [](const std::string& pattern) { return std::get<Regex>(Regex::compile_unanchored(pattern)); };
  static const std::string name =
      R"((?i:password|passwd|passphrase|pwd|token|secret|authorization|bearer|credentials?|(?:\b|_)(?:auth|pass)|)"
      "(?:api|access|account|secret|private|routing|service)[_.-]?key)";
  // An empty value, a wildcard and a dashboard's variable are no secrets, and decide what a query selects.
  static const Regex matcher = compile('(' + name +
                                       R"re(\s*(?:=~?|![=~])\s*)(?:"[^"$\w]*\w(?:\\.|[^"\\])*"|)re"
                                       R"re('[^'$\w]*\w(?:\\.|[^'\\])*'|`[^`$\w]*\w[^`]*`))re");
  static const Regex parameter = compile('(' + name + R"re(=)[^\s"'`\\;&=~$()][^\s"'`\\;&()]*)re");
  // Only at the start of a value, where it cannot be a recorded metric with the @ modifier.
  static const Regex user = compile(R"re(((?:^|[=~]\s*["'`]|\|)[\w.%-]*[:/])[^\s"'`\[]+@)re");
  const std::string kept = parameter.replace_all(matcher.replace_all(text, "${1}\"redacted\""), "${1}redacted");
  return user.replace_all(kept, "${1}redacted@");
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

bool is_secret_label(std::string_view name, std::string_view value) {
  // Slack's tokens have 24 characters, and PagerDuty's 32. An alert's name may be as long.
  constexpr std::size_t kShortestToken = 24;
  const std::string lower = lower_case(name);
  for (const std::string_view word : {"key", "token", "secret", "password", "webhook"})
    if (lower.find(word) != std::string::npos) return true;
  return names_credential(lower) || may_hold_credentials(value) ||
         (name != "alertname" && has_generated_key(value, kShortestToken));
}

}  // namespace netsplit::promql
