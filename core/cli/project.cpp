#include "core/cli/project.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <set>

#ifdef __EMSCRIPTEN__
extern "C" int node_is_home(const char* path);  // web/toolchain/node_library.js
#endif

namespace netsplit::cli {
namespace {

namespace fs = std::filesystem;

// Kept for the whole process, so that no reader can forget to ask.
std::set<fs::path> project_folders;   // without symbolic links
std::set<std::string> typed_streams;  // such as /dev/fd/63, which is a link to a pipe

bool is_home(const fs::path& folder) {
#ifdef __EMSCRIPTEN__
  return node_is_home(folder.c_str()) != 0;
#else
  const char* const home = std::getenv("HOME");
  std::error_code unknown;
  return home && fs::weakly_canonical(home, unknown) == folder;
#endif
}

bool holds_everything(const fs::path& folder) { return folder == folder.root_path() || is_home(folder); }

/// The repository or the working directory that the path lies in; empty if there is neither.
fs::path enclosing_project(const fs::path& folder) {
  std::error_code unknown;
  const fs::path working = fs::current_path(unknown);
  fs::path found, at;
  for (const fs::path& part : folder) {
    at /= part;
    // A link in a project is one of its files, and so cannot open another project.
    if (part.empty() || (!found.empty() && fs::is_symlink(at, unknown))) break;
    if ((fs::exists(at / ".git", unknown) || (found.empty() && at == working)) && !holds_everything(at)) found = at;
  }
  return found.empty() ? found : fs::canonical(found, unknown);
}

fs::path named_folder(const fs::path& typed) {
  std::error_code unknown;
  const fs::path whole = (fs::current_path(unknown) / typed).lexically_normal();
  return fs::is_directory(whole, unknown) ? whole : whole.parent_path();
}

fs::path project_of(const fs::path& typed) {
  const fs::path folder = named_folder(typed), enclosing = enclosing_project(folder);
  std::error_code unknown;
  return enclosing.empty() ? fs::canonical(folder, unknown) : enclosing;
}

/// With all symbolic links followed; empty if that fails.
fs::path real_path(const fs::path& path) {
  std::error_code error;
  fs::path real = fs::weakly_canonical(fs::current_path(error) / path, error);
  return error ? fs::path() : real;
}

bool is_within(const fs::path& project, const fs::path& real) {
  const auto [unmatched, rest] = std::mismatch(project.begin(), project.end(), real.begin(), real.end());
  return unmatched == project.end() && std::find(rest, real.end(), ".git") == real.end();
}

}  // namespace

void open_project_of(const std::string& typed) {
  if (typed == "/dev/stdin" || typed.starts_with("/dev/fd/") || typed.starts_with("/proc/self/fd/"))
    typed_streams.insert(typed);
  else if (fs::path project = project_of(typed); !project.empty())
    project_folders.insert(std::move(project));
}

bool is_outside_project(const std::string& path) {
  if (typed_streams.contains(path)) return false;
  const fs::path real = real_path(path);
  return std::none_of(project_folders.begin(), project_folders.end(),
                      [&](const fs::path& project) { return is_within(project, real); });
}

bool leaves_own_project(const std::string& output, const std::string& target) {
  const fs::path project = enclosing_project(named_folder(output));
  return !project.empty() && !is_within(project, real_path(target));
}

}  // namespace netsplit::cli
