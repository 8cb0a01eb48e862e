#pragma once
#include <functional>
#include <span>

#include "core/protocols/parts/advice/remedies.h"

namespace netsplit::parts {

/// The rows for `lock` steps in the table of each lock service.
std::span<const advice::Rule> lock_step_rules();
/// Sets the `lease` of every `lock` step to what `change` makes of it.
void change_leases(advice::Remedies& r, const std::function<Duration(Duration)>& change);

}  // namespace netsplit::parts
