#pragma once
#include <cstdint>

#include "core/sim/outbox.h"

namespace netsplit::kubernetes {

/// A random id for one run of a process, never 0. Its low 32 bits are 0, so that request ids can count up from it.
inline std::uint64_t new_incarnation_id(Outbox& out) { return (1 + out.pick(std::uint64_t{1} << 30)) << 32; }

}  // namespace netsplit::kubernetes
