#pragma once
#include <string>
#include <string_view>

// Secrets in queries and in the values of labels. core/text/credentials.h has what all formats share.
namespace netsplit::promql {

/// What a parser does with them. Only two callers keep them: one that loads a scenario, whose run must not change, and one that
/// runs the user's tests, which compare the values.
enum class Secrets : bool { removed, kept };

/// A query without its comments. It need not be valid.
std::string without_comments(std::string_view query);

/// The same with "redacted" for the secrets in each of its strings: credentials, what follows the host of a URL unless it is a short
/// word, and the whole value of a label such as `api_key`. A valid query stays valid, and strings that differed still differ.
std::string query_without_secrets(std::string_view query);

/// A series or an alert as a report of tests shows it: `up{api_key="redacted"} 1`. The words of its URLs stay, since tests compare them.
std::string series_without_secrets(std::string_view series);

/// Whether it has a credential or a URL.
bool may_hold_credentials(std::string_view text);

/// Whether a parser must drop this value of a label. Rules, routes and jobs ask alike, so that they still match.
bool is_secret_label(std::string_view name, std::string_view value);

}  // namespace netsplit::promql
