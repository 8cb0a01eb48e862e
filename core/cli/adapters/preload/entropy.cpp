// What would differ between runs or machines, besides time: random bytes, the process id and the number of cores.
#include <sched.h>
#include <sys/random.h>
#include <sys/sysinfo.h>
#include <unistd.h>

#include <csignal>

#include "core/cli/adapters/preload/interpose.h"
#include "core/cli/adapters/preload/scheduler.h"

using namespace netsplit::preload;

namespace {

/// Enough for a thread pool in which a few tasks block.
constexpr int kCores = 4;

/// Above all real ids, so that a signal to it can never reach another process.
pid_t virtual_pid() {
  constexpr std::uint64_t kPidLimit = 1 << 22;
  return static_cast<pid_t>(kPidLimit + process_seed() % kPidLimit);
}

}  // namespace

INTERPOSE ssize_t getrandom(void* buffer, size_t size, unsigned flags) {
  return is_scheduled() ? thread_random().fill(buffer, size) : REAL(getrandom)(buffer, size, flags);
}

INTERPOSE int getentropy(void* buffer, size_t size) { return getrandom(buffer, size, 0) < 0 ? -1 : 0; }

/// std::random_device of libstdc++, which would ask the processor.
INTERPOSE unsigned random_device_value(void*) asm("_ZNSt13random_device9_M_getvalEv");
unsigned random_device_value(void*) {
  unsigned value = 0;
  getentropy(&value, sizeof value);
  return value;
}

INTERPOSE pid_t getpid() noexcept { return is_scheduled() ? virtual_pid() : REAL(getpid)(); }

INTERPOSE int kill(pid_t pid, int signal) noexcept {
  return REAL(kill)(is_scheduled() && pid == virtual_pid() ? REAL(getpid)() : pid, signal);
}

INTERPOSE int sched_getaffinity(pid_t pid, size_t size, cpu_set_t* cores) noexcept {
  if (!is_scheduled()) return REAL(sched_getaffinity)(pid, size, cores);
  CPU_ZERO_S(size, cores);
  for (int core = 0; core < kCores; ++core) CPU_SET_S(core, size, cores);
  return 0;
}

INTERPOSE int get_nprocs() noexcept { return is_scheduled() ? kCores : REAL(get_nprocs)(); }

INTERPOSE long sysconf(int name) noexcept {
  return is_scheduled() && name == _SC_NPROCESSORS_ONLN ? kCores : REAL(sysconf)(name);
}
