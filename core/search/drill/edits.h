#pragma once
#include <span>
#include <vector>

#include "core/search/drill/systems.h"

namespace netsplit::drill {

/// Adds the edits that are new. Adds none and returns false if they clash with earlier ones, in their lines or in their effect.
bool add_edits(const Sources& sources, std::span<const FileEdit> edits, std::vector<FileEdit>& all);

Sources with_file_edits(Sources sources, std::vector<FileEdit> edits);

}  // namespace netsplit::drill
