#include "core/cli/test/orphan_reaper.h"

#include <sys/wait.h>

#include <csignal>
#include <filesystem>

#include "core/cli/stop.h"
#include "core/text/plain_text.h"
#include "core/text/words.h"

#ifdef __linux__
#include <sys/prctl.h>
#endif

namespace netsplit::cli {
namespace {

std::set<pid_t> child_processes() {
  std::set<pid_t> children;
#ifdef __linux__
  std::error_code unknown;
  for (const auto& entry : std::filesystem::directory_iterator("/proc", unknown)) {
    const auto pid = parse_integer(entry.path().filename().string());
    // Only a parent can wait for a process.
    if (siginfo_t state{}; pid && waitid(P_PID, static_cast<id_t>(*pid), &state, WEXITED | WNOHANG | WNOWAIT) == 0)
      children.insert(static_cast<pid_t>(*pid));
  }
#endif
  return children;
}

}  // namespace

OrphanReaper::OrphanReaper() : inherited_(child_processes()) {
  stop_when_asked();
  for (const int other : {SIGHUP, SIGQUIT})
    static_cast<void>(std::signal(other, [](int) { static_cast<void>(std::raise(SIGTERM)); }));
  static_cast<void>(std::signal(SIGPIPE, SIG_IGN));
#ifdef __linux__
  prctl(PR_SET_CHILD_SUBREAPER, 1);
#endif
}

OrphanReaper::~OrphanReaper() {
  // Killing an orphan makes its children ours.
  for (bool has_killed = true; has_killed;) {
    has_killed = false;
    for (const pid_t child : child_processes()) {
      if (inherited_.contains(child) || kill(child, SIGKILL) != 0) continue;
      waitpid(child, nullptr, 0);
      has_killed = true;
    }
  }
}

}  // namespace netsplit::cli
