#pragma once
#include "core/base/describer.h"
#include "core/script/machine.h"

namespace netsplit::own_code {

/// One field for each variable, under its own name: that is how the inspector finds what to unfold.
void describe_variables(const script::Machine& machine, Describer& d);

}  // namespace netsplit::own_code
