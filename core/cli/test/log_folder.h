#pragma once
#include <filesystem>
#include <mutex>
#include <string>
#include <string_view>
#include <system_error>

#include "core/cli/files.h"

namespace netsplit::cli {

class LogFolder;

/// One node's standard error in one run.
struct LogFile {
  LogFolder& folder;
  File file{nullptr, &std::fclose};  ///< Null once nothing more is kept.
  std::size_t bytes = 0;

  void append(std::string_view text);
};

/// The logs of one test, as PARENT/NUMBER/RUN/NODE.log. The numbered folder is new, so no file is ever replaced.
/// Threads may share it.
class LogFolder {
 public:
  /// With an empty parent, nothing is kept.
  explicit LogFolder(const std::filesystem::path& parent);
  /// Removes the folders that it made, if they are empty.
  ~LogFolder();
  LogFolder(const LogFolder&) = delete;
  LogFolder& operator=(const LogFolder&) = delete;

  LogFile open(const std::string& run, const std::string& node);
  std::string path() const { return path_.string(); }
  /// The first failure; usually empty. REQUIRES: no run is under way.
  const std::string& error() const { return error_; }
  void note_error(std::error_code error);

 private:
  std::filesystem::path parent_;
  std::filesystem::path path_;
  bool has_made_parent_ = false;
  std::mutex error_mutex_;
  std::string error_;
};

}  // namespace netsplit::cli
