#pragma once
#include <span>

#include "core/protocols/facts.h"

namespace netsplit::abd {

/// The values that a server holds.
std::span<const FactSource> fact_sources();

}  // namespace netsplit::abd
