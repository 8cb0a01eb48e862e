#pragma once
#include <string>
#include <string_view>

namespace netsplit::promql {

/// A query, a matcher or a label's value, with "redacted" for each credential in it: `user:password@` in a connection string,
/// `password=...` within a string, and what a label such as `api_key` is compared with. A query stays valid.
std::string without_credentials(std::string_view text);

/// Whether it has any of those, or a URL.
inline bool may_hold_credentials(std::string_view text) {
  return text.find("://") != std::string_view::npos || without_credentials(text) != text;
}

/// Whether a label or a variable is named like `api_key`.
inline bool names_credential(const std::string& name) { return may_hold_credentials(name + "=x"); }

/// Whether it has a UUID, or a run of at least `shortest` letters and digits with a digit among them.
bool has_generated_key(std::string_view text, std::size_t shortest);

/// Whether an importer must drop this value of an alert's label. Rules and routes ask alike, so that they still match.
bool is_secret_label(std::string_view name, std::string_view value);

}  // namespace netsplit::promql
