#pragma once
#include <poll.h>
#include <unistd.h>
#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace netsplit::cli {

/// A child process with pipes that never block. It leads a process group, which is killed with it.
class Process {
 public:
  /// Throws std::system_error if it cannot be started.
  explicit Process(const std::vector<std::string>& command);
  ~Process();
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;

  void send_line(std::string_view line) { unsent_.append(line).push_back('\n'); }
  /// Writes and reads what the pipes allow. Returns what came on standard error.
  std::string exchange();
  /// The next line of standard output. One that is too long, or that the process left unfinished, comes as it is.
  std::optional<std::string> take_line();
  /// "exited with status 1"; nothing while it runs.
  const std::optional<std::string>& ending() const { return ending_; }
  void pause(bool paused) const;
  /// Adds what `exchange` waits for.
  void add_descriptors(std::vector<pollfd>& descriptors) const;

 private:
  pid_t pid_ = 0;
  std::array<int, 3> pipes_{-1, -1, -1};  ///< Our ends of its standard input, output and error.
  std::string unsent_;
  std::string output_;
  std::optional<std::string> ending_;
};

}  // namespace netsplit::cli
