#pragma once
#include "core/base/assumption.h"
#include "core/text/json_text.h"

namespace netsplit {

/// An array of objects with id, level, text and arguments; and subject, file, line and stated, where there are any.
JsonText assumptions_json(std::span<const Assumption> assumed);

}  // namespace netsplit
