#pragma once
#include <string>

#include "core/base/file_location.h"
#include "core/text/input_error.h"

namespace netsplit {

/// Why a file is refused. Readers throw it, and the function that opened the file returns it.
struct FileError {
  explicit FileError(std::string why, FileLocation at = {}, std::string in_field = {});
  /// The path is the line and the field, as far as they are known.
  InputError input_error() const;
  /// The same, but an error about the file as a whole is shown at its first line.
  InputError with_line() const { return where.line > 0 ? input_error() : InputError{"line 1", message}; }

  FileLocation where;
  std::string field;
  std::string reason;   ///< "found ..., expected ..."
  std::string message;  ///< For people only: "line 7: found ..., expected ..."
  std::string feature;  ///< Set if the file was refused only because it uses this experimental feature.
};

}  // namespace netsplit
