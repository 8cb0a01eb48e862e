#include <fmt/format.h>

#include <fstream>

#include "tests/bench/bench.h"

#ifdef __EMSCRIPTEN__
#include <emscripten.h>
#else
#include <unistd.h>

#include <ctime>
#include <thread>
#endif
#ifdef __GLIBC__
#include <malloc.h>
#endif
#ifdef NETSPLIT_MIMALLOC
#include <mimalloc.h>
#endif

// What the benchmark asks the operating system: processor time, memory, and which machine this is.
namespace netsplit::bench {

double cpu_seconds() {
#ifdef __EMSCRIPTEN__
  return EM_ASM_DOUBLE({
    const usage = process.cpuUsage();
    return (usage.user + usage.system) / 1e6;
  });
#else
  return static_cast<double>(std::clock()) / static_cast<double>(CLOCKS_PER_SEC);
#endif
}

double resident_mib() {
#ifdef NETSPLIT_MIMALLOC
  mi_collect(true);
#endif
#ifdef __GLIBC__
  malloc_trim(0);  // Otherwise memory that has been freed would count.
#endif
#ifdef __linux__
  std::ifstream file("/proc/self/statm");
  long total = 0;
  long resident = 0;
  file >> total >> resident;
  return static_cast<double>(resident) * static_cast<double>(sysconf(_SC_PAGESIZE)) / (1 << 20);
#else
  return 0;
#endif
}

std::string machine_and_build() {
#ifdef __EMSCRIPTEN__
  const std::string machine = "WebAssembly in node";
#else
  std::string processor = "an unknown processor";
  std::ifstream file("/proc/cpuinfo");
  for (std::string line; std::getline(file, line);)
    if (const std::size_t colon = line.find(": "); line.starts_with("model name") && colon != std::string::npos)
      processor = line.substr(colon + 2);
  const std::string machine = fmt::format("{}, {} cores", processor, std::thread::hardware_concurrency());
#endif
#ifdef __clang__
  const std::string compiler = fmt::format("clang {}.{}", __clang_major__, __clang_minor__);
#else
  const std::string compiler = fmt::format("g++ {}.{}", __GNUC__, __GNUC_MINOR__);
#endif
#ifdef NDEBUG
  const char* assertions = "off";
#else
  const char* assertions = "on";
#endif
  return fmt::format("{}; {}, assertions {}", machine, compiler, assertions);
}

}  // namespace netsplit::bench
