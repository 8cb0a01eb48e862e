#pragma once

namespace netsplit {

/// Asks for memory that will be needed soon. Null is allowed.
[[gnu::always_inline]] inline void prefetch(const void* memory) {
#ifdef __wasm__
  // WebAssembly knows no prefetch; a load that nobody waits for does as well on a processor that runs ahead.
  if (memory) static_cast<void>(*static_cast<const volatile char*>(memory));
#else
  __builtin_prefetch(memory);
  // GCC takes a function that only prefetches for one without any effect, and leaves its calls out.
  asm volatile("");
#endif
}

}  // namespace netsplit
