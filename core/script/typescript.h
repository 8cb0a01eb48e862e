#pragma once
#include <memory>
#include <string>

#include "core/script/program.h"

/// strip_types.mjs, bundled with Sucrase; null if it cannot be had. The build embeds it, but the page has a definition of its own,
/// which downloads it when first asked.
extern "C" const char* netsplit_type_stripper();

namespace netsplit::script {

/// The program without its types, with the same names and lines; the program itself if it has no TypeScript. A file that cannot be
/// translated says why when it is loaded. Recent results are kept, so all nodes, seeds and threads share one translation.
///
/// A file is TypeScript if its name says so, or if it ends with `//# language=TypeScript`.
std::shared_ptr<const Program> as_javascript(std::shared_ptr<const Program> program);

/// The text, with that last line if the file has a name of TypeScript. For homework, which holds no names.
std::string text_with_language(const SourceFile& file);

}  // namespace netsplit::script
