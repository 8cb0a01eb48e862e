#include "core/cli/test/log_folder.h"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>

#include "core/cli/output_file.h"
#include "core/text/plain_text.h"

namespace netsplit::cli {

void LogFile::append(std::string_view text) {
  constexpr std::size_t kMostBytes = std::size_t{16} << 20;
  if (!file) return;
  bytes += text.size();
  if (bytes > kMostBytes) text = "\nnetsplit: the rest of this log is left out, since it is too long.\n";
  const bool is_written =
      std::fwrite(text.data(), 1, text.size(), file.get()) == text.size() && std::fflush(file.get()) == 0;
  if (!is_written) folder.note_error({errno, std::generic_category()});
  if (!is_written || bytes > kMostBytes) file.reset();
}

LogFolder::LogFolder(const std::filesystem::path& parent) : parent_(parent) {
  if (parent.empty()) return;
  std::error_code error;
  has_made_parent_ = std::filesystem::create_directories(parent, error);
  for (unsigned number = 1; !error && path_.empty(); ++number) {
    const std::filesystem::path numbered = parent / std::to_string(number);
    if (std::filesystem::create_directory(numbered, error)) path_ = numbered;
    if (error == std::errc::file_exists) error.clear();
  }
  if (error) note_error(error);
}

LogFolder::~LogFolder() {
  std::error_code not_empty;
  std::filesystem::remove(path_, not_empty);
  if (has_made_parent_) std::filesystem::remove(parent_, not_empty);
}

LogFile LogFolder::open(const std::string& run, const std::string& node) {
  LogFile log{*this};
  if (path_.empty()) return log;
  std::string name = node + ".log";
  std::replace(name.begin(), name.end(), '/', '_');  // A scenario file names the nodes.
  std::error_code error;
  std::filesystem::create_directory(path_ / run, error);
  log.file = create_log((path_ / run / name).string());
  if (!log.file) note_error(error ? error : std::error_code(errno, std::generic_category()));
  return log;
}

void LogFolder::note_error(std::error_code error) {
  const std::lock_guard lock(error_mutex_);
  if (error_.empty())
    error_ = fmt::format("cannot write into {}: {}", one_line(parent_.string(), 200), error.message());
}

}  // namespace netsplit::cli
