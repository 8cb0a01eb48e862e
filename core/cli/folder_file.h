#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "core/formats/input_kind.h"

// What every command does with a file that was not named itself, but lies in a folder.
namespace netsplit::cli {

enum class FolderFile : std::uint8_t {
  left_out,  ///< It is another tool's.
  read,
  damaged,  ///< An object that no importer recognises. It is read, to get its error.
};

/// The error is for a file without which the system would be another one.
Expected<FolderFile> sort_folder_file(const std::string& path, std::string_view text, const RecognisedFile& file);

/// An error if this YAML or JSON file of a folder is empty, unreadable or an error message, as after a failed `helm template >`.
/// To skip it like another tool's file would let the rest of the system pass without it.
std::optional<InputError> failed_render(const std::string& path, std::string_view text);

}  // namespace netsplit::cli
