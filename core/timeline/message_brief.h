#pragma once
#include <cstddef>
#include <string>

#include "core/timeline/description.h"

namespace netsplit {

/// The values and stamps that a message carries, as far as they fit into `longest` bytes: "put cart milk [db: 1]", "term 3".
/// Words stand alone, and a number has its name. Flags, and what only pairs a reply with its request, are left out.
std::string message_in_brief(const Value& message, const World& world, std::size_t longest);

}  // namespace netsplit
