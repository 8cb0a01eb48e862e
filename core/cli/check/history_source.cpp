#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "core/cli/check/check.h"
#include "core/cli/project.h"
#include "core/formats/history_folder.h"
#include "core/text/plain_text.h"

namespace netsplit::cli {
namespace {

namespace fs = std::filesystem;

constexpr std::size_t kLongestHistory = std::size_t{1} << 30;
/// Of a folder no more is looked at: a history lies in the folder itself or right inside one in it.
constexpr std::size_t kMostPaths = 20'000;

void list_files(const fs::path& folder, const std::string& prefix, std::vector<std::string>& paths) {
  std::error_code error;
  for (fs::directory_iterator entry(folder, error), end; !error && entry != end && paths.size() < kMostPaths;
       entry.increment(error)) {
    const std::string name = prefix + entry->path().filename().string();
    std::error_code unknown;
    if (entry->is_regular_file(unknown))
      paths.push_back(name);
    else if (prefix.empty() && entry->is_directory(unknown) && !is_outside_project(entry->path().string()))
      list_files(entry->path(), name + '/', paths);
  }
}

Expected<std::string> read_part(const std::string& path, std::size_t most) {
  auto bytes = read_file(path, most);
  if (!bytes) return InputError{"", why_unreadable(path)};
  if (bytes->size() > most) return InputError{"", "a history may be at most 1 GiB long"};
  return std::move(*bytes);
}

Expected<HistorySource> open_folder(const std::string& folder) {
  std::vector<std::string> paths;
  list_files(folder, "", paths);
  std::sort(paths.begin(), paths.end());
  std::string known;
  for (const HistoryFolder& kind : history_folders()) {
    known += fmt::format("{}{} ({})", known.empty() ? "" : ", ", kind.files, kind.name);
    const std::vector<std::string> chosen = kind.choose(paths);
    if (chosen.empty()) continue;
    std::vector<HistoryFile> files;
    std::size_t left = kLongestHistory;
    for (const std::string& path : chosen) {
      auto bytes = read_part((fs::path(folder) / path).string(), left);
      if (auto* error = std::get_if<InputError>(&bytes)) return InputError{one_line(path, 80), error->message};
      left -= std::get<std::string>(bytes).size();
      files.push_back({path, std::move(std::get<std::string>(bytes))});
    }
    auto read = kind.read(files);
    if (auto* error = std::get_if<InputError>(&read)) return std::move(*error);
    // Maelstrom leaves the results of the last polls out of history.edn, and keeps them in history.txt.
    const auto* sends = std::get_if<checkers::streams::StreamHistory>(&std::get<ReadHistory>(read).history);
    const std::string fuller = fs::path(chosen[0]).replace_extension(".txt").generic_string();
    if (sends && sends->lacks_results && fuller != chosen[0] &&
        std::binary_search(paths.begin(), paths.end(), fuller)) {
      read = ReadHistory{};
      return open_history((fs::path(folder) / fuller).string());
    }
    const std::string others = files.size() == 1 ? "" : fmt::format(" and {} more", files.size() - 1);
    return HistorySource{(fs::path(folder) / files[0].name).string() + others, std::move(std::get<ReadHistory>(read))};
  }
  return InputError{
      "", fmt::format("this folder has no history, or several; name the file, or a folder with one of: {}", known)};
}

}  // namespace

Expected<HistorySource> open_history(const std::string& path) {
  std::error_code unknown;
  if (fs::is_directory(path, unknown) && !is_outside_project(path)) return open_folder(path);
  auto bytes = read_part(path, kLongestHistory);
  if (auto* error = std::get_if<InputError>(&bytes)) return std::move(*error);
  auto read = read_history_file({fs::path(path).filename().string(), std::move(std::get<std::string>(bytes))});
  if (auto* error = std::get_if<InputError>(&read)) return std::move(*error);
  return HistorySource{path, std::move(std::get<ReadHistory>(read))};
}

}  // namespace netsplit::cli
