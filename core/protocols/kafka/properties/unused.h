#pragma once
#include <string_view>

#include "core/protocols/importer.h"

namespace netsplit::kafka {

/// The lines in a scenario's "properties" that have no effect on the run. Possible mistakes come first, one to a line; then one line for
/// all that an entry of nodes does not model.
IgnoredInput unused_settings(std::string_view scenario);

}  // namespace netsplit::kafka
