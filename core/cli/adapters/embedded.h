#pragma once
#include <span>

// The adapters for virtual time, as the build wrote them into the program.
namespace netsplit::cli::embedded {

/// The shared library made of preload/. Defined only on 64-bit Linux with glibc.
std::span<const unsigned char> preload_library();
/// wasi_host.mjs
std::span<const unsigned char> wasi_host();

}  // namespace netsplit::cli::embedded
