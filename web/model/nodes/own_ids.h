#pragma once
#include <string>
#include <string_view>

namespace netsplit::aws_view {

/// A sentence that warns of the account ids and ARNs in the strings of this JSON that no built-in scenario has. Empty without any.
std::string warning_of_ids(std::string_view json);

}  // namespace netsplit::aws_view
