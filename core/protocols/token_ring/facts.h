#pragma once
#include <span>

#include "core/protocols/facts.h"

namespace netsplit::token_ring {

/// Whether a member has the token, or is passing it on.
std::span<const FactSource> fact_sources();

}  // namespace netsplit::token_ring
