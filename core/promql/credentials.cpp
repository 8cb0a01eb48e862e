#include "core/promql/credentials.h"

#include "core/promql/regex.h"

namespace netsplit::promql {

std::string without_credentials(std::string_view text) {
  if (text.find_first_of("=@") == std::string_view::npos) return std::string(text);
  const auto compile = [](const std::string& pattern) { return std::get<Regex>(Regex::compile_unanchored(pattern)); };
  static const std::string name =
      R"((?i:password|passwd|passphrase|pwd|token|secret|authorization|credentials?|(?:\b|_)(?:auth|pass)|)"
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

}  // namespace netsplit::promql
