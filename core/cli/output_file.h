#pragma once
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "core/cli/files.h"

// Every file that a command writes is opened here. None replaces an input or a file of another kind, and a write that fails
// leaves the old file whole. A device or a pipe, such as /dev/stdout, is written directly.
namespace netsplit::cli {

/// Which existing files an output may replace.
struct OutputKind {
  std::string_view name;  ///< as in "expected a new file or an earlier diff"
  /// Gets the first bytes of the file. Null: the file must be new.
  bool (*recognises)(std::string_view path, std::string_view start) = nullptr;
};
inline constexpr OutputKind kNewFile{};
/// For a caller that has read the file, or owns it.
inline constexpr OutputKind kKnownFile{"", [](std::string_view, std::string_view) { return true; }};

/// Why `write_output` would refuse this path, so that a command can say so before its work. Changes nothing.
std::optional<InputError> check_output(const std::string& path, const OutputKind& kind);

/// Lets `fill` write a temporary file, which takes the path once it is complete, and returns it open.
/// `fill` returns false on failure. Permissions and symbolic links stay.
Expected<File> write_output(const std::string& path, const OutputKind& kind,
                            const std::function<bool(std::FILE*)>& fill);
std::optional<InputError> write_output(const std::string& path, const OutputKind& kind, std::string_view bytes);

/// Opens or creates a file that grows line by line, without changing it. The caller reads it before appending.
Expected<File> open_journal(const std::string& path);

/// Creates a file that others can read while it grows. Null, with `errno` set, if it exists or cannot be made.
File create_log(const std::string& path);

}  // namespace netsplit::cli
