#pragma once
#include <cstdio>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/text/input_error.h"

// Reading the files and folders that are named on the command line, and those that they name. Nothing outside their projects
// (project.h) is read.
namespace netsplit::cli {

/// Stands for standard input wherever a file is read.
inline constexpr std::string_view kStandardInput = "-";

using File = std::unique_ptr<std::FILE, int (*)(std::FILE*)>;

/// Null if it can't be read. REQUIRES: it is not standard input.
File open_input(const std::string& path);
/// The file's bytes, or nothing when it can't be read. Stops one byte after `most`.
std::optional<std::string> read_file(const std::string& path, std::size_t most);
/// The same for a file that is only examined, and is no input of the command.
std::optional<std::string> peek_file(const std::string& path, std::size_t most);
/// The same wherever it is, for a path that no input has chosen: an output, a program that is run, or one of the system's.
std::optional<std::string> peek_any_file(const std::string& path, std::size_t most);
/// Whether `read_file` has read this file, under any name.
bool was_read(const std::string& path);
/// Why a file could not be read, as a clause.
std::string why_unreadable(const std::string& path);
/// The decoded text of a scenario, a saved link or a file to import. `stored`, if given, gets the bytes on disk.
Expected<std::string> read_user_file(const std::string& path, std::string* stored = nullptr);

/// What to do instead, if this is a well-known file that no command reads, or a folder of such files without any YAML or JSON.
std::optional<InputError> never_read(const std::string& path);

/// Whether there is a file, a folder or a pipe at this path, or it stands for standard input.
bool path_exists(const std::string& path);
bool is_folder(const std::string& path);

/// Paths, sorted, without the entries whose names begin with a dot.
struct FolderListing {
  std::vector<std::string> files;
  std::vector<std::string> folders;
};
/// The files with one of these endings, in any letter case, and the folders that are directly in this folder. A folder outside the
/// project is listed as its own only file, so that whoever reads on gets the error.
FolderListing list_folder(const std::string& folder, std::span<const std::string_view> endings);
/// Such files in all folders below this one, level by level. Links to folders and `node_modules` are not entered, and neither are
/// the folders that `skips` names. The error is for more than 5,000 files.
Expected<std::vector<std::string>> files_in_subfolders(const std::string& folder,
                                                       std::span<const std::string_view> endings,
                                                       bool (*skips)(const std::string& folder) = nullptr);
bool has_ending(std::string_view path, std::span<const std::string_view> endings);

}  // namespace netsplit::cli
