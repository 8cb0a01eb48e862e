#pragma once
#include <string>

#include "core/script/program.h"
#include "core/text/input_error.h"

namespace netsplit::cli {

/// The script, and the files that it names by a relative path in `require` or `import`, and so on.
Expected<script::Program> read_script(const std::string& path);

}  // namespace netsplit::cli
