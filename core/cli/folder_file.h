#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "core/link/unsupported_file.h"
#include "core/protocols/importer.h"

// What every command does with a file that was not named itself, but lies in a folder.
namespace netsplit::cli {

struct FolderFile {
  bool is_read = false;                          ///< Otherwise it is another tool's, and is left out.
  const Importer* importer = nullptr;            ///< Null for a scenario.
  const UnsupportedFile* unsupported = nullptr;  ///< What it is, if it is left out and well known.
  bool is_damaged = false;  ///< An object that no importer recognises. It is read, to get its error.
};

/// The error is for a file without which the system would be another one.
Expected<FolderFile> sort_folder_file(const std::string& path, std::string_view text);

/// An error if this YAML or JSON file of a folder is empty, unreadable or an error message, as after a failed `helm template >`.
/// To skip it like another tool's file would let the rest of the system pass without it.
std::optional<InputError> failed_render(const std::string& path, std::string_view text);

}  // namespace netsplit::cli
