#pragma once
#include <cstddef>
#include <string>
#include <string_view>

// Passwords and tokens in any text of a user's file. Each format's parser asks here, so that all of them leave out the same.
namespace netsplit {

/// Stands in the place of a value that may be a secret.
inline constexpr std::string_view kRedacted = "redacted";

/// Whether a label, a parameter or a variable is named like `api_key`.
bool names_credential(std::string_view name);
/// False for an empty value, a wildcard and a variable such as `$name`, which are no secrets under any name.
bool is_literal_value(std::string_view value);
/// Whether it has a UUID, or a run of at least `shortest` letters and digits with a digit among them.
bool has_generated_key(std::string_view text, std::size_t shortest);

/// The text with kRedacted for the password of `user:password@host`, and for the value of `password=...` and `api_key=~"..."`.
/// A second call changes nothing.
std::string without_credentials(std::string_view text);
/// in_quotes for a value of a file that an error repeats.
std::string quoted_value_of_file(std::string_view value);

}  // namespace netsplit
