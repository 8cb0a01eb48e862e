#pragma once
#include <span>
#include <string>
#include <string_view>

#include "core/edit/draft.h"

namespace netsplit {

/// A name, or a range for several, that no node has: "db", "db2", "db4..db6".
std::string free_name(std::span<const DraftPart> parts, std::string_view stem, int count);

/// Takes out whatever refers to something that is gone, until the scenario can run or is empty: a fault of a node that was
/// removed, a call of it, a claim about it.
Expected<std::string> settled(std::string text);

}  // namespace netsplit
