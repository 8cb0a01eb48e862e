#pragma once
#include <cstdint>

#include "core/aws/iam/policy.h"
#include "core/text/cursor.h"

namespace netsplit::aws {

/// The longest action, resource or value, in a policy or in a request.
inline constexpr std::size_t kLongestValue = 4096;

/// Whether the statements of a kind of policy have a Principal.
enum class Principals : std::uint8_t { forbidden, required, either };

/// The JSON of a policy that is given as a string, which may be URL-encoded.
std::string embedded_policy_text(std::string_view text);

/// Reads a document into `policy`: an object, or a string with its JSON, which may be URL-encoded. Statements get the ids after
/// `last_id`. Throws a FileError for what AWS would refuse, except that placeholders are kept.
void read_policy_document(const Cursor& document, Principals principals, std::uint32_t& last_id, Policy& policy);

}  // namespace netsplit::aws
