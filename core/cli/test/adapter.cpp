#include "core/cli/test/adapter.h"

#include <fmt/format.h>
#include <sys/mman.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <span>
#include <string_view>
#include <utility>

#include "core/cli/adapters/embedded.h"

namespace netsplit::cli {
namespace {

std::string first_bytes_of_program(const std::string& path) {
  std::error_code unknown;
  return std::filesystem::is_regular_file(path, unknown) ? peek_any_file(path, 8192).value_or("") : "";
}

/// Go's linker puts its build id near the start, in an ELF note of type 4 with the name "Go".
bool is_native_go(const std::string& path) {
  return first_bytes_of_program(path).find(std::string_view("\4\0\0\0Go\0\0", 8)) != std::string::npos;
}

}  // namespace

bool is_webassembly(const std::string& path) {
  return first_bytes_of_program(path).starts_with(std::string_view("\0asm", 4));
}

Adapter::Adapter(Launch program) : launch_(std::move(program)) {
  if (is_webassembly(launch_.command.front()))
    use_wasi_host();
  else if (is_native_go(launch_.command.front()))
    obstacle_ = "a native Go program calls the kernel directly. Build it with GOOS=wasip1 GOARCH=wasm";
  else
    use_preload_library();
}

void Adapter::use_wasi_host() {
  const std::span<const unsigned char> source = embedded::wasi_host();
  launch_.command.insert(launch_.command.begin(), {"node", "--no-warnings", "--input-type=module", "--eval",
                                                   std::string(source.begin(), source.end()), "--"});
  // The host opens no connection, and loading certificates would slow down each start.
  launch_.environment.emplace_back("NODE_EXTRA_CA_CERTS=");
}

void Adapter::use_preload_library() {
#if defined(__linux__) && defined(__GLIBC__) && defined(__LP64__)
  const std::span<const unsigned char> bytes = embedded::preload_library();
  const int descriptor = memfd_create("netsplit-preload", MFD_CLOEXEC);
  if (descriptor >= 0) library_.reset(fdopen(descriptor, "wb"));
  // Extra slashes give the path a fixed length, since the size of the environment moves addresses.
  const std::string path = fmt::format("/proc/{:/>7}/fd/{:/>4}", getpid(), descriptor);
  if (!library_ || std::fwrite(bytes.data(), bytes.size(), 1, library_.get()) != 1 ||
      std::fflush(library_.get()) != 0 || access(path.c_str(), R_OK) != 0)
    obstacle_ = fmt::format("the library to preload cannot be shared through /proc: {}", std::strerror(errno));
  const char* others = std::getenv("LD_PRELOAD");
  launch_.environment.push_back(fmt::format("LD_PRELOAD={} {}", path, others ? others : ""));
#else
  obstacle_ = "a native program needs 64-bit Linux with glibc";
#endif
}

}  // namespace netsplit::cli
