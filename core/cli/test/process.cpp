#include "core/cli/test/process.h"

#include <fmt/format.h>

#include <fcntl.h>
#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <system_error>
#include <utility>

#include "core/text/json_tree.h"

#ifdef __linux__
#include <sys/prctl.h>
#endif
#include <sys/wait.h>

namespace netsplit::cli {
namespace {

[[noreturn]] void throw_errno(int error) { throw std::system_error(error, std::generic_category()); }

void close_descriptor(int& descriptor) {
  if (descriptor >= 0) close(std::exchange(descriptor, -1));
}

struct Pipe {
  std::array<int, 2> ends{-1, -1};
  Pipe() {
    if (pipe(ends.data()) != 0) throw_errno(errno);
    for (const int end : ends) fcntl(end, F_SETFD, FD_CLOEXEC);
  }
  ~Pipe() {
    for (int& end : ends) close_descriptor(end);
  }
  Pipe(const Pipe&) = delete;
  Pipe& operator=(const Pipe&) = delete;
};

/// In the child. If the program cannot be started, errno goes into the fourth pipe.
[[noreturn]] void become(char* const* arguments, const std::array<Pipe, 4>& pipes) {
  setpgid(0, 0);
#ifdef __linux__
  prctl(PR_SET_PDEATHSIG, SIGKILL);
#endif
  static_cast<void>(std::signal(SIGPIPE, SIG_DFL));
  for (std::size_t i = 0; i < 3; ++i) dup2(pipes[i].ends[i == 0 ? 0 : 1], static_cast<int>(i));
  execvp(arguments[0], arguments);
  const int error = errno;
  _exit(::write(pipes[3].ends[1], &error, sizeof error) > 0 ? 127 : 126);
}

void read_into(std::string& text, int& descriptor) {
  std::array<char, 1 << 16> buffer;
  const ssize_t count = descriptor < 0 ? 0 : ::read(descriptor, buffer.data(), buffer.size());
  if (count > 0) text.append(buffer.data(), static_cast<std::size_t>(count));
  if (count == 0) close_descriptor(descriptor);
}

}  // namespace

Process::Process(const std::vector<std::string>& command) {
  std::vector<std::string> words = command;
  std::vector<char*> arguments(words.size() + 1);
  std::transform(words.begin(), words.end(), arguments.begin(), [](std::string& word) { return word.data(); });
  std::array<Pipe, 4> pipes;
  pid_ = fork();
  if (pid_ < 0) throw_errno(errno);
  if (pid_ == 0) become(arguments.data(), pipes);
  close_descriptor(pipes[3].ends[1]);
  if (int error = 0; ::read(pipes[3].ends[0], &error, sizeof error) > 0) {
    waitpid(pid_, nullptr, 0);
    throw_errno(error);
  }
  for (std::size_t i = 0; i < pipes_.size(); ++i) {
    pipes_[i] = std::exchange(pipes[i].ends[i == 0 ? 1 : 0], -1);
    fcntl(pipes_[i], F_SETFL, O_NONBLOCK);
  }
}

Process::~Process() {
  // It has not been reaped, so nobody else can have the number of its group.
  kill(-pid_, SIGKILL);
  kill(pid_, SIGKILL);
  while (waitpid(pid_, nullptr, 0) < 0 && errno == EINTR) {}
  for (int& descriptor : pipes_) close_descriptor(descriptor);
}

std::string Process::exchange() {
#ifndef __EMSCRIPTEN__
  siginfo_t end{};
  if (waitid(P_PID, static_cast<id_t>(pid_), &end, WEXITED | WNOHANG | WNOWAIT) == 0 && end.si_pid != 0)
    ending_ = end.si_code == CLD_EXITED
                  ? fmt::format("exited with status {}", end.si_status)
                  : fmt::format("was ended by signal {} ({})", end.si_status, strsignal(end.si_status));
#endif
  if (!unsent_.empty()) {
    const ssize_t count = ::write(pipes_[0], unsent_.data(), unsent_.size());
    if (count >= 0 || errno == EPIPE) unsent_.erase(0, count >= 0 ? static_cast<std::size_t>(count) : unsent_.size());
  }
  read_into(output_, pipes_[1]);
  std::string log;
  read_into(log, pipes_[2]);
  return log;
}

std::optional<std::string> Process::take_line() {
  const std::size_t end = std::min(output_.find('\n'), output_.size());
  if (output_.empty() || (end == output_.size() && end <= kLongestScenario && !ending_)) return std::nullopt;
  std::string line = output_.substr(0, end);
  output_.erase(0, end + 1);
  return line;
}

void Process::pause(bool paused) const { kill(-pid_, paused ? SIGSTOP : SIGCONT); }

void Process::add_descriptors(std::vector<pollfd>& descriptors) const {
  if (!unsent_.empty()) descriptors.push_back({pipes_[0], POLLOUT, 0});
  descriptors.push_back({pipes_[1], POLLIN, 0});
  descriptors.push_back({pipes_[2], POLLIN, 0});
}

}  // namespace netsplit::cli
