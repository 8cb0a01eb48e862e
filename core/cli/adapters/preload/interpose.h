#pragma once
#include <dlfcn.h>

#include <atomic>
#include <cerrno>

/// Marks a function that replaces the C library's function of the same name.
#define INTERPOSE extern "C" [[gnu::visibility("default")]]
/// The function that `name` replaces. It is looked up at its first use, which may come before this library's constructor.
#define REAL(name) reinterpret_cast<decltype(&::name)>(::netsplit::preload::next_symbol<&::name>(#name))

namespace netsplit::preload {

template <auto Replacement>
[[gnu::visibility("hidden")]] void* next_symbol(const char* name) {
  static std::atomic<void*> symbol = nullptr;
  if (!symbol) symbol = dlsym(RTLD_NEXT, name);
  return symbol;
}

/// Turns an error number, or 0, into the result of a system call.
inline int with_errno(int error) {
  if (error == 0) return 0;
  errno = error;
  return -1;
}

}  // namespace netsplit::preload
