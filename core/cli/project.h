#pragma once
#include <string>
#include <string_view>

// Which files a command may read. A stranger's file can name any path, and a symbolic link can lead anywhere, so each path that the
// user has typed opens only its own project. That is the first of these:
//
// 1. the Git repository that the path lies in;
// 2. the working directory, if the path lies in it;
// 3. the folder that the path names, or that its file lies in.
//
// The home folder and the root of the file system count only under 3. Git's own files, which may hold a token, are in no project.
namespace netsplit::cli {

/// Lets this process read the project of a path that the user has typed. REQUIRES: no other thread reads files yet.
void open_project_of(const std::string& typed);

/// Whether the path, with all symbolic links followed, is in no open project. The path need not exist.
bool is_outside_project(const std::string& path);

/// Whether an output lies in a repository or the working directory by its name, and outside it by `target`, where its links end.
bool leaves_own_project(const std::string& output, const std::string& target);

/// Why a path outside the project is not read, as a clause.
inline constexpr std::string_view kOutsideProject =
    "it leads out of the project, which is the Git repository or else the working directory, so it is not read; "
    "copy it in, name its real path, or without Git run netsplit in a folder above it";

}  // namespace netsplit::cli
