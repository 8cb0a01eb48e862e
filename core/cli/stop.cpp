#include "core/cli/stop.h"

#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdint>
#include <filesystem>

namespace netsplit::cli {
namespace {

std::atomic<bool> asked_to_stop = false;
static_assert(std::atomic<bool>::is_always_lock_free);
extern "C" void note_signal(int) { asked_to_stop = true; }

}  // namespace

const std::atomic<bool>& stop_when_asked() {
  std::signal(SIGINT, note_signal);
  std::signal(SIGTERM, note_signal);
  return asked_to_stop;
}

bool memory_is_short() {
#ifdef __EMSCRIPTEN__
  return false;
#else
  auto most = static_cast<std::uint64_t>(sysconf(_SC_PHYS_PAGES)) * static_cast<std::uint64_t>(sysconf(_SC_PAGE_SIZE));
  rlimit allowed{};
  // All of the program counts against this limit, also the code that is never read into memory.
  static const std::uint64_t program = [] {
    std::error_code unknown;
    const std::uintmax_t size = std::filesystem::file_size("/proc/self/exe", unknown);
    return unknown ? 0 : size;
  }();
  if (getrlimit(RLIMIT_AS, &allowed) == 0)
    most = std::min<std::uint64_t>(most, allowed.rlim_cur - std::min<std::uint64_t>(allowed.rlim_cur, program));
  rusage used{};
  return getrusage(RUSAGE_SELF, &used) == 0 && static_cast<std::uint64_t>(used.ru_maxrss) * 1024 > most / 2;
#endif
}

}  // namespace netsplit::cli
