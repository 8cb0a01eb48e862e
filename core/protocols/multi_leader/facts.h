#pragma once
#include <span>

#include "core/protocols/facts.h"

namespace netsplit::multi_leader {

/// The values that a server holds.
std::span<const FactSource> fact_sources();

}  // namespace netsplit::multi_leader
